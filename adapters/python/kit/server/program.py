"""What a real server would have to itself as a process."""

import logging
import os
import sys
import tempfile
import threading
import uuid
from collections.abc import Callable, Mapping
from types import ModuleType
from typing import Any, NamedTuple

from .addresses import Addresses
from .calls import Calls
from .disk import Disk
from .host import Host
from .interleaving import Interleaving
from .loop import ServerLoop
from .network import Network
from .rpc_network import RpcNetwork
from .runtime import SilentInput
from .streams import Decode

ADAPTER = sys.modules["__main__"]
PATH = sys.path
EXCEPTHOOK = threading.excepthook


class Settings(NamedTuple):
    adapter_folder: str
    election_seconds: float
    address: Callable[[int], str] | None
    delays: Mapping[float, float]
    power_cuts: bool
    # The field of `hello`. Empty unless the adapter has a view.
    server: Mapping[str, Any]
    decode: Decode | None = None


class Program:
    def __init__(self, host: Host, settings: Settings) -> None:
        timeout_ticks = host.start["options"]["electionTimeoutTicksMin"]
        host.tick_seconds = settings.election_seconds / timeout_ticks
        self.host = host
        self.settings = settings
        server = settings.server
        addresses = Addresses(host.start, settings.address, "change" in server.get("functions", ()))
        names = [rpc["name"] for rpc in server.get("rpcs", {}).values()]
        self.network = (
            RpcNetwork(host, addresses, timeout_ticks, names, settings.decode)
            if names
            else Network(host, addresses, timeout_ticks)
        )
        self.interleaving = Interleaving()
        self.loop = ServerLoop(self.network, settings.delays)
        self.calls = Calls(self.network, self.loop.threads)
        self.disk = Disk(host, settings.power_cuts)
        self.modules: dict[str, ModuleType] = {}
        self.anyio_pool: Any = None
        self.socket_timeout: float | None = None
        # Globals of Python, each with the value that is not in place.
        self.globals: list[list[Any]] = [
            [sys, "argv", ["server"]],
            [sys, "path", list(PATH)],
            [sys, "stdin", SilentInput()],
            [sys, "stdout", sys.stderr],
            [os, "environ", {}],
            [threading, "excepthook", EXCEPTHOOK],
            [tempfile, "_name_sequence", None],
            [uuid, "_last_timestamp_v7", None],
            [uuid, "_last_counter_v7", 0],
            [logging.root, "handlers", []],
            [logging.root, "level", logging.WARNING],
            [logging.root, "_cache", {}],
            [logging.root.manager, "loggerDict", {}],
        ]

    def enter(self) -> None:
        sys.modules.update(self.modules)
        self.swap_globals()

    def leave(self) -> None:
        self.modules = {name: sys.modules.pop(name) for name in self.modules if name in sys.modules}
        sys.modules["__main__"] = ADAPTER
        self.swap_globals()

    def swap_globals(self) -> None:
        for one in self.globals:
            owner, name, value = one
            one[2] = getattr(owner, name)
            setattr(owner, name, value)
