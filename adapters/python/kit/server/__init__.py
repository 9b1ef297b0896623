"""The kit for a whole server, which has its own tasks or threads, sockets and files.

Each node gets a fresh copy of the server's modules, files of its own, and TCP and UDP over
Whitewater's network. It is no sandbox: native code can still reach the real machine.
"""

import contextlib
import functools
import gc
import os
import sys
from collections.abc import Callable, Collection, Mapping
from typing import Any, cast

from .. import plain
from ..errors import Misuse, Refusal, file_that_defines
from ..messages import About, StartCall
from ..turns import Turns
from . import (
    files,
    garbage,
    grpcio,
    limits,
    modules,
    outside,
    running,
    runtime,
    scratch,
    shelves,
    sockets,
    threads,
)
from .declarations import with_server
from .host import Host
from .node import ServerNode
from .program import Program, Settings
from .streams import Decode, Stream
from .viewed_node import ViewedNode, ViewedTurns

__all__ = ["Host", "Refusal", "Stream", "connect", "current_host", "instance_of", "run"]

# With so many ticks in an election timeout, a message is fast enough for a server's fixed times.
ELECTION_TICKS = 10


@functools.cache
def guard_real_files() -> None:
    running.adapter_files.update(running.calling_files())
    outside.install()
    modules.forbid_native_stores()
    grpcio.install()
    with contextlib.suppress(ImportError):  # Python can be built without SQLite.
        from . import databases

        databases.install()


# An adapter's next import may be the server. But `unittest discover` imports this package too, and
# the project's own tests must keep their files.
MAIN_FILE = getattr(sys.modules["__main__"], "__file__", None)
if "WHITEWATER_PRINTED" in os.environ or running.calling_files()[:1] == [MAIN_FILE]:
    guard_real_files()


def connect(
    about: Mapping[str, Any],
    start: Callable[[Host, StartCall], Any],
    *,
    election_seconds: float,
    heartbeat_seconds: float,
    address: Callable[[int], str] | None = None,
    delays: Mapping[float, float] | None = None,
    power_cuts: bool = True,
    fresh_packages: Collection[str] = (),
    decode: Decode | None = None,
) -> None:
    """Answers calls until the input ends. The kit's README explains the settings.

    `about` has `name`, the server's declarations, and any other fields of `hello`. `start` starts
    one node, and returns the adapter's functions as a dict, a tuple or an object.
    """
    if not 0 < heartbeat_seconds < election_seconds:
        got = f"{election_seconds} and {heartbeat_seconds}"
        raise Misuse(f"election_seconds must be greater than heartbeat_seconds (got {got})")
    adapter_files = file_that_defines(start)
    folder = os.path.dirname(os.path.abspath(adapter_files[0]))
    about = with_server(about, address)
    server = about.get("server", {})
    if server.get("inMemory") or os.environ.get("WHITEWATER_POWER_CUTS") == "off":
        power_cuts = False
    if decode and not server.get("rpcs"):
        raise Misuse("`connect` has `decode`, so `about` needs the names of the messages in `rpcs`")
    settings = Settings(folder, election_seconds, address, delays or {}, power_cuts, server, decode)
    hello = hello_of(about, settings, heartbeat_seconds)

    def start_node(call: StartCall) -> Turns:
        modules.refuse_shared(start.__module__)
        program = Program(Host(call, hello["reports"]), settings)
        if server:
            return ViewedTurns(ViewedNode(start, program))
        return Turns(program.host, ServerNode(start, program))

    if "PYTHONHASHSEED" not in os.environ:
        scratch.remove()
        plain.restart_with_fixed_hashes()
    running.adapter_files.update(adapter_files)
    guard_real_files()
    scratch.enter()
    runtime.install()
    sockets.install()
    threads.install()
    files.install()
    shelves.install()
    limits.install()
    modules.install(folder, fresh_packages)
    gc.disable()  # See garbage.py.
    try:
        plain.serve(hello, start_node, adapter_files=adapter_files)
    finally:
        running.switch_to(None)
        gc.freeze()  # No `finally` of a node may run on the real disk as Python exits.


async def run(file: str, *arguments: object) -> Any:
    """Runs `python FILE ARGUMENTS…` until it waits for time or a peer, and returns its module.

    The file is relative to the adapter. A name without `.py` is a module, as for `python -m`.
    """
    program = running.program()
    module, execute = modules.main_of(file, [str(one) for one in arguments])
    program.loop.main.start(execute)
    await program.loop.idle()
    return module


def instance_of(kind: type) -> Any:
    """This node's newest object of one of the server's classes, even in a local variable."""
    if kind.__module__ not in running.program().modules:
        raise Misuse(f"all nodes share `{kind.__name__}`: list its package in `fresh_packages`")
    if (found := garbage.newest(kind)) is not None:
        return found
    raise Misuse(
        f"the server has made no `{kind.__name__}` yet: "
        "if it sleeps first, skip that sleep, as with `delays={5: 0}`"
    )


def current_host() -> Host:
    """The host of the node that is running. Its `id` is the node."""
    return running.program().host


def hello_of(about: Mapping[str, Any], settings: Settings, heartbeat_seconds: float) -> About:
    heartbeats = max(2, int(round(settings.election_seconds / heartbeat_seconds, 6)))
    model = about.get("model", {})
    hello: Any = {
        "protocol": 5,
        "version": "server",
        "reports": ["status"],
        "options": [],
        "wantsChoices": True,
        "threads": True,
        **({} if settings.power_cuts else {"unseenSyncs": "the node's own files"}),
        **about,
        "can": sorted({*about.get("can", []), "lost-messages"}),
        "contract": {"heartbeatsPerTimeout": heartbeats, **about.get("contract", {})},
        "model": {
            "electionTimeoutTicksMin": ELECTION_TICKS,
            **model,
            # The server ignores the options, so different ones would only make its clocks drift.
            "excludes": sorted({*model.get("excludes", []), "mixed-options"}),
        },
    }
    return cast(About, hello)
