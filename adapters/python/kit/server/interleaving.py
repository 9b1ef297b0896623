"""Lets other events in while a thread or an executor's job waits for the disk.

The simulated disk answers at once, so the thread waits for a tick at one of its file operations.
What follows in the same instant does not wait again, so a save of many steps takes one tick.
"""

import asyncio
from collections.abc import Callable
from typing import Any

from . import running, scheduler


class Interleaving:
    def __init__(self) -> None:
        # The number of threads that wait for the disk, and when the last such wait has ended.
        self.waiting = 0
        self.ended_at = -1.0


def run_job(function: Callable[..., Any], *values: Any) -> Any:
    disk, strand = running.program().disk, scheduler.active
    assert strand
    strand.is_job, changes = True, disk.changes
    result = function(*values)
    if disk.changes != changes:
        let_others_in(1)
    return result


def let_others_in(chance: float = 0.5) -> None:
    """Not for `write`, because Python's buffers call that with a real lock held."""
    program, strand = running.program(), scheduler.active
    host, loop, state = program.host, program.loop, program.interleaving
    if not (strand and host.choices.get("interleavesIo")) or loop.now == state.ended_at:
        return
    # The adapter's plain functions may call an asyncio server, whose own I/O blocks its loop.
    is_thread = strand.ident != scheduler.MAIN_IDENT and not asyncio._get_running_loop()
    can_wait = not (loop.threads.is_starting or program.disk.transactions)
    if (strand.is_job or is_thread) and can_wait and host.random.random() < chance:
        state.waiting += 1
        scheduler.wait_until(scheduler.never, loop.now + host.tick_seconds)
        state.waiting -= 1
        state.ended_at = loop.now
