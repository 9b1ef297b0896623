"""The real threads, which lend their stacks to the threads of nodes. They are reused."""

import contextlib
import os
import sys
import threading
from _thread import LockType, allocate_lock, get_ident, start_new_thread
from collections.abc import Callable

from . import running

SPARE_MAX = 256

spare: list[Carrier] = []
# Those of the carriers, and of the kit's own thread.
idents = {get_ident()}


def is_in_node() -> bool:
    """Not in a real thread that a debugger or a shared package has started outside any node."""
    return running.current is not None and get_ident() in idents


def closed_gate() -> LockType:
    """A real thread waits at its gate until another one opens it, and then waits at its own."""
    gate = allocate_lock()
    gate.acquire()
    return gate


class Carrier:
    def __init__(self) -> None:
        self.gate = closed_gate()
        # Runs once the gate opens, and returns the gate that is next.
        self.job: Callable[[], LockType] | None = None
        start_new_thread(self.serve, ())

    def serve(self) -> None:
        # For tools such as coverage.py.
        sys.settrace(vars(threading)["_trace_hook"])
        sys.setprofile(vars(threading)["_profile_hook"])
        idents.add(get_ident())
        stays = True
        while stays:
            self.gate.acquire()
            assert self.job
            next_gate = self.job()
            self.job = None
            if stays := len(spare) < SPARE_MAX:
                spare.append(self)
            next_gate.release()
        idents.remove(get_ident())


def gate_to(job: Callable[[], LockType]) -> LockType:
    carrier = spare.pop() if spare else Carrier()
    carrier.job = job
    return carrier.gate


def install() -> None:
    """Linux would run a woken thread at once, only for it to find that the waker has the GIL."""
    if sys.platform == "linux":
        with contextlib.suppress(OSError):
            if os.sched_getscheduler(0) == os.SCHED_OTHER:
                os.sched_setscheduler(0, os.SCHED_BATCH, os.sched_param(0))
