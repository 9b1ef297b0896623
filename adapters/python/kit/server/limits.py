"""Stops a node from reaching the real machine in a way that the kit does not simulate."""

import _interpreters
import os
import select
import signal
import stat
import sys
from typing import Any

from . import running, scheduler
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


def read(number: int, size: int) -> Any:
    if scheduler.active and (number == 0 or stat.S_ISFIFO(os.fstat(number).st_mode)):
        refuse("`os.read` of a pipe or of standard input", "use a queue or `socket.socketpair`")
    return NotImplemented


def install() -> None:
    # multiprocessing starts its processes without an audit event.
    forbid(sys.modules.get("_posixsubprocess"), "fork_exec", "a child process", THREADS)
    forbid(_interpreters, "create", "a subinterpreter", "a node is one interpreter, so use threads")
    for name in ("epoll", "kqueue", "devpoll"):
        forbid(
            select, name, f"`select.{name}`", "use `selectors`, `select.select` or `select.poll`"
        )
    for name in ("alarm", "setitimer", "pthread_kill", "raise_signal"):
        forbid(signal, name, f"`signal.{name}`", "a node gets no signals")
    forbid(getattr(sys.modules.get("ssl"), "SSLContext", None), "wrap_socket", "TLS", SOCKETS)
    replace(os, "read", read)
    forbid(os, "statx", "`os.statx`", "use `os.stat`")
    forbid(os, "mkfifo", "a pipe", FILES)
    forbid(os, "mknod", "a device", FILES)
    hidden: dict[str, Any] = dict.fromkeys(HIDDEN)
    sys.modules.update(hidden)
    sys.addaudithook(audit)
