"""Loads the server's modules afresh for each node. Installed packages are loaded once."""

import builtins
import functools
import importlib.util
import os
import sys
import types
from collections.abc import Callable, Collection
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from types import CodeType, ModuleType
from typing import Any

from .. import surroundings
from ..errors import Misuse
from ..stacks import KIT, is_foreign
from . import anyio_pool, busy_loops, running
from .running import FILES, SOCKETS, importers

# Packages whose native code would reach the real machine unseen.
NATIVE_SOCKETS = ("zmq", "pynng")
NATIVE_STORES = ("lmdb", "plyvel", "leveldb", "rocksdb", "rocksdict", "speedict")
# Without these, `shelve` and `dbm` fall back to plain Python.
NATIVE_SHELVES = ("_dbm", "_gdbm", "dbm.sqlite3")

fresh_packages: set[str] = set()


class StoreFinder:
    """Unlike `Finder`, it also acts outside a node."""

    def find_spec(self, name: str, path: Any, target: object = None) -> None:
        if name in NATIVE_STORES and PathFinder.find_spec(name, path):
            running.refuse(f"the package `{name}`", FILES)


class Finder:
    def find_spec(self, name: str, path: Any, target: object = None) -> ModuleSpec | None:
        if not importers:
            return None
        if name in NATIVE_SOCKETS and PathFinder.find_spec(name, path):
            within(importers[-1], running.refuse, f"the package `{name}`", SOCKETS)
        others = (one.find_spec(name, path) for one in sys.meta_path if one is not self)
        spec = next(filter(None, others), None)
        if spec is None:
            return None
        if isinstance(spec.loader, SourceFileLoader) and is_fresh(name, spec.loader.path):
            spec.loader = Loader(name, spec.loader.path)
        elif spec.origin is None and any(
            is_fresh(name, one) for one in spec.submodule_search_locations or ()
        ):
            # A folder without `__init__.py`. The program takes the real module as it leaves.
            importers[-1][0].modules[name] = ModuleType(name)
        return spec


class Loader(SourceFileLoader):
    def exec_module(self, module: ModuleType) -> None:
        node = importers[-1] if importers else (running.program(), surroundings.current)
        node[0].modules[self.name] = module
        # The module may block as it loads, and other nodes must not wait for its real lock.
        vars(importlib)["_bootstrap"]._module_locks.pop(self.name, None)
        within(node, exec, code_of(self.path), vars(module))


@functools.cache
def code_of(path: str) -> CodeType:
    with open(path, "rb") as file:
        return busy_loops.compile_watched(file.read(), path)


def is_fresh(name: str, file: str) -> bool:
    is_own = is_foreign(file) and "-packages" + os.sep not in file
    return is_own or name.partition(".")[0] in fresh_packages


def within(node: Any, function: Callable[..., Any], /, *values: Any, **named: Any) -> Any:
    before = running.current, surroundings.current
    running.current, surroundings.current = node
    try:
        return function(*values, **named)
    finally:
        running.current, surroundings.current = before


def importing(function: Callable[..., Any], /, *values: Any, **named: Any) -> Any:
    """A shared module loads outside any node, or the first run would differ from the others."""
    importers.append((running.current, surroundings.current))
    try:
        module = within((None, None), function, *values, **named)
        if "anyio" in sys.modules and "anyio" not in fresh_packages:
            within((None, None), anyio_pool.install)
        return module
    finally:
        importers.pop()


def main_of(file: str, arguments: list[str]) -> tuple[ModuleType, Callable[[], None]]:
    """The node's `__main__`, and the function that runs its code."""
    program, module = running.program(), ModuleType("__main__")
    if file.endswith(".py") or "/" in file:
        path = os.path.normpath(os.path.join(program.settings.adapter_folder, file))
        if not os.path.isfile(path):
            raise Misuse(f"there is no file {path}: `run` takes a path relative to the adapter")
        sys.path.insert(0, os.path.dirname(path))
    else:
        spec = importing(importlib.util.find_spec, file)
        if spec and spec.submodule_search_locations is not None:
            spec = importing(importlib.util.find_spec, f"{file}.__main__")
        if spec is None:
            raise Misuse(f"there is no module `{file}` to run: add its folder to `sys.path`")
        path, module.__package__, module.__spec__ = spec.origin, spec.parent, spec
    module.__file__, sys.argv = path, [path, *arguments]
    sys.modules["__main__"] = program.modules["__main__"] = module
    return module, functools.partial(exec, code_of(path), vars(module))


@functools.cache
def refuse_shared(adapter: str) -> None:
    for value in list(vars(sys.modules[adapter]).values()):
        if type(value) is getattr(types, "LazyImportType", None):
            value = value.resolve()  # Otherwise the first node to use it would load it for all.
        name = value.__name__ if isinstance(value, ModuleType) else getattr(value, "__module__", "")
        file = getattr(sys.modules.get(name), "__file__", None)
        if name != adapter and file and is_fresh(name, file):
            raise Misuse(
                f"all nodes would share the variables of `{name}`: "
                "import it within the function that starts a node"
            )


def forbid_native_stores() -> None:
    hidden: dict[str, Any] = dict.fromkeys(NATIVE_SHELVES)
    sys.modules.update(hidden)
    for name in NATIVE_STORES:
        sys.modules.pop(name, None)  # The adapter may have imported it before the kit.
    sys.meta_path.insert(0, StoreFinder())


def install(adapter_folder: str, packages: Collection[str]) -> None:
    fresh_packages.update(packages)
    # The examples beside the kit, such as raft.py, must not hide the server's modules.
    examples = os.path.abspath(KIT + os.pardir), adapter_folder
    sys.path[:] = [os.getcwd(), *(one for one in sys.path if os.path.abspath(one) not in examples)]
    sys.meta_path.insert(0, Finder())
    # Native code, such as protobuf's, can import without `__import__`.
    machinery = vars(importlib)["_bootstrap"], "_find_and_load"
    for owner, name in ((builtins, "__import__"), (importlib, "import_module"), machinery):
        running.replace(owner, name, functools.partial(importing, getattr(owner, name)))
