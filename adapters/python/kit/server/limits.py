"""Stops a node from reaching the real machine in a way that the kit does not simulate."""

from __future__ import annotations

import _thread
import os
import select
import selectors
import sys
import threading
from typing import Any

from . import running
from .disk import WRITES
from .running import FILES, SOCKETS, THREADS, refuse, replace

# Python's audit events. The simulated functions raise none.
EVENTS = {
    f"{module}.{name}": limit
    for module, names, limit in [
        ("socket", "__new__ bind connect sendto sendmsg", SOCKETS),
        ("socket", "getaddrinfo gethostbyname gethostbyaddr getnameinfo", SOCKETS),
        ("subprocess", "Popen", THREADS),
        ("os", "system fork forkpty exec spawn posix_spawn kill killpg startfile", THREADS),
        ("_winapi", "CreateProcess", THREADS),
        ("os", "chdir link symlink mkdir remove rename rmdir truncate", FILES),
        ("os", "chmod chown utime setxattr removexattr", FILES),
        ("mmap", "__new__", FILES),
    ]
    for name in names.split()
}
# Packages fall back to plain Python without these native modules.
HIDDEN = ("uvloop", "zuvloop", "aiodns")


def audit(event: str, values: tuple[Any, ...]) -> None:
    if running.current is None:
        return
    if event in EVENTS:
        refuse(f"`{event}`", EVENTS[event])
    if event == "open" and values[2] & WRITES and values[0] not in (1, 2, os.devnull):
        refuse("a write that bypasses `open`", FILES)


def forbid(owner: object, name: str, what: str, limit: str) -> None:
    replace(owner, name, lambda *values, **named: refuse(what, limit))


def install() -> None:
    forbid(threading.Thread, "start", "a thread", THREADS)
    forbid(_thread, "start_new_thread", "a thread", THREADS)
    # multiprocessing starts its processes without an audit event.
    forbid(sys.modules.get("_posixsubprocess"), "fork_exec", "a child process", THREADS)
    forbid(select, "select", "`select`", SOCKETS)
    forbid(os, "mkfifo", "a pipe", FILES)
    forbid(os, "mknod", "a device", FILES)
    for name in ("PollSelector", "EpollSelector", "KqueueSelector"):
        forbid(getattr(selectors, name, None), "register", "a selector", SOCKETS)
    hidden: dict[str, Any] = dict.fromkeys(HIDDEN)
    sys.modules.update(hidden)
    sys.addaudithook(audit)
