"""`select` and `selectors`, on simulated sockets."""

import select
import selectors
import socketserver
import sys
import time
from collections.abc import Callable, Collection, Iterable
from typing import Any

from .running import SOCKETS, program, refuse, replace
from .scheduler import Strand, deadline_after, wait_until

FIRST_SOCKET = 1 << 24
STANDARD_INPUT = 0
POLLIN, POLLOUT = 1, 4


def wait_for_sockets(
    reads: Collection[int],
    dials: Collection[int],
    is_ready: Callable[[], object],
    at: float | None,
    *others: list[Strand],
) -> bool:
    """`is_ready()` must be true while one of `reads` has input, or one of `dials` has ended."""
    threads = program().loop.threads
    places = [(threads.readers, one) for one in reads] + [(threads.dialers, one) for one in dials]
    lists = [waiters.setdefault(number, []) for waiters, number in places]
    try:
        return wait_until(is_ready, at, *lists, *others)
    finally:
        for waiters, number in places:
            if not waiters.get(number, True):
                del waiters[number]


def number_of(file: Any) -> int:
    number: int = file if isinstance(file, int) else file.fileno()
    if number < 0:
        raise ValueError(f"file descriptor cannot be a negative integer ({number})")
    if STANDARD_INPUT < number < FIRST_SOCKET:
        refuse("`select` on a file or a pipe", SOCKETS)
    return number


def choose(
    reads: Iterable[Any], writes: Iterable[Any], errors: Iterable[Any], timeout: float | None = None
) -> tuple[list[Any], list[Any], list[Any]]:
    """Buffers have no limit, so a connected socket can always be written."""
    if timeout is not None and timeout < 0:
        raise ValueError("timeout must be non-negative")
    network = program().network
    readers = {number_of(one): one for one in reads}
    writers = {number_of(one): one for one in writes}

    def ready() -> tuple[list[Any], list[Any], list[Any]]:
        readable = [file for number, file in readers.items() if number in network.readable]
        writable = [file for number, file in writers.items() if number not in network.dialing]
        return readable, writable, []

    if timeout != 0 and not any(ready()):
        at = timeout and deadline_after(timeout)
        wait_for_sockets(readers, writers, lambda: any(ready()), at)
    return ready()


class Poll:
    def __init__(self) -> None:
        self.masks: dict[int, int] = {}

    def register(self, fd: Any, eventmask: int = POLLIN | POLLOUT) -> None:
        self.masks[number_of(fd)] = eventmask

    modify = register

    def unregister(self, fd: Any) -> None:
        del self.masks[number_of(fd)]

    def poll(self, timeout: float | None = None) -> list[tuple[int, int]]:
        reads, writes, _ = choose(
            [number for number, mask in self.masks.items() if mask & POLLIN],
            [number for number, mask in self.masks.items() if mask & POLLOUT],
            [],
            None if timeout is None or timeout < 0 else timeout / 1000,
        )
        masks = ((one, POLLIN * (one in reads) | POLLOUT * (one in writes)) for one in self.masks)
        return [(number, mask) for number, mask in masks if mask]


def install() -> None:
    replace(select, "select", choose)
    replace(select, "poll", Poll)
    plain: Any = selectors.SelectSelector
    if sys.platform != "win32":
        plain._select = select.select
    for kind in ("Default", "Poll", "Epoll", "Devpoll", "Kqueue"):
        if hasattr(selectors, f"{kind}Selector"):
            setattr(selectors, f"{kind}Selector", plain)
    vars(socketserver).update(_ServerSelector=plain, time=time.monotonic)
