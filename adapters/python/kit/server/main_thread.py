"""Runs a server's main file, which blocks in a call such as `asyncio.run` or `serve_forever`."""

import asyncio
from collections.abc import Callable
from typing import Any

from ..errors import Misuse
from . import scheduler
from .scheduler import MAIN_IDENT, Scheduler, Strand


class MainThread:
    def __init__(self, threads: Scheduler) -> None:
        self.threads = threads
        self.strand: Strand | None = None
        self.has_run_loop = False
        # The thread that is in `run_forever` or `run_until_complete` of the node's loop.
        self.runner: Strand | None = None

    def start(self, execute: Callable[[], None]) -> None:
        if self.strand and not self.strand.is_done:
            raise Misuse("this node already runs a program: call `run` only once")
        self.strand = Strand(self.threads, lambda: self.run(execute), MAIN_IDENT)
        self.threads.loop.call_soon(self.strand.enter)

    def run(self, execute: Callable[[], None]) -> None:
        """A file that ends at once may only define what the adapter starts."""
        asyncio.set_event_loop(self.threads.loop)
        started_at = self.threads.loop.now
        try:
            execute()
        except SystemExit as ended:
            if ended.code or not self.is_survived():
                raise
        if (self.has_run_loop or self.threads.loop.now > started_at) and not self.is_survived():
            raise RuntimeError("the server has reached the end of its main file")

    def is_survived(self) -> bool:
        """A process lasts as long as any thread that is no daemon."""
        return any(one.thread and not one.thread.daemon for one in self.threads.strands)

    def wait_for(self, future: asyncio.Future[Any]) -> Any:
        strand = scheduler.active
        if strand is None or self.threads.is_in_loop():
            raise RuntimeError("the event loop is already running: start a main file with `run`")
        self.has_run_loop |= strand is self.strand
        self.runner = strand
        future.add_done_callback(strand.enter)
        strand.rounds, strand.watch = 0, None
        strand.park()
        self.runner = None
        return future.result()
