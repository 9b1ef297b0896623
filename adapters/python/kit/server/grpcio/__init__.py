"""Takes the place of grpcio's native channels and servers.

The rest of the package is the real one: status codes, errors, futures, interceptors and stubs. It
is changed as it loads, so the kit needs grpcio only if the server does.
"""

import functools
import sys
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from types import ModuleType
from typing import Any

from ..running import SOCKETS, refuse


class Finder:
    def find_spec(self, name: str, path: Any, target: object = None) -> ModuleSpec | None:
        spec = PathFinder.find_spec(name, path) if name == "grpc" else None
        if spec is None or spec.origin is None:
            return None
        spec.loader = Loader(name, spec.origin)
        return spec


class Loader(SourceFileLoader):
    def exec_module(self, module: ModuleType) -> None:
        super().exec_module(module)
        replace_native_parts()


def refuse_native(name: str, *values: Any, **named: Any) -> None:
    refuse(f"grpcio's native `{name}`", SOCKETS)


def replace_native_parts() -> None:
    native = sys.modules.get("grpc._cython.cygrpc")
    if native is None:  # A module of the server's has that name.
        return
    from . import aio_client, client, server

    # Whatever another version of grpcio does, it cannot reach the real network.
    for name in ("Channel", "Server"):
        refusing = type(
            name, (), {"__init__": staticmethod(functools.partial(refuse_native, name))}
        )
        setattr(native, name, refusing)
    client.install()
    aio_client.install()
    server.install()


def install() -> None:
    sys.meta_path.insert(0, Finder())
    replace_native_parts()  # The adapter may have imported it before the kit.
