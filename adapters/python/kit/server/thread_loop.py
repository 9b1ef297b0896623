"""Decides which event loop a thread gets: the main thread the node's, and any other its own."""

import asyncio
import selectors
from asyncio.selector_events import BaseSelectorEventLoop
from typing import Any

from . import scheduler
from .loop import ServerLoop, Task
from .running import ignore, program, replace
from .scheduler import MAIN_IDENT, Strand, wake
from .selecting import wait_for_sockets


class ThreadLoop(ServerLoop):
    """An ordinary loop, which blocks its thread while it waits."""

    def __init__(self, of_node: ServerLoop) -> None:
        selector = type(vars(of_node)["_selector"])(self, of_node.threads.readable)
        BaseSelectorEventLoop.__init__(self, selector)
        self.of_node = of_node
        self.waiters: list[Strand] = []
        self.set_task_factory(lambda loop, coro, **named: Task(coro, loop=loop, **named))
        del self.now, self.end

    def __getattr__(self, name: str) -> Any:
        """The clock and the settings are the node's."""
        return getattr(vars(self).get("of_node"), name)

    def select(self, timeout: float | None) -> list[Any]:
        if timeout == 0:
            scheduler.blocking_strand().step_aside()
            return []
        keys = vars(self)["_selector"].get_map().values()
        reads = [key.fd for key in keys if key.events & selectors.EVENT_READ]
        dials = [key.fd for key in keys if key.events & selectors.EVENT_WRITE]
        at = None if timeout is None else self.now + timeout
        wait_for_sockets(reads, dials, lambda: True, at, self.waiters)
        return []

    def _write_to_self(self) -> None:
        wake(self.waiters)

    def fail(self, error: BaseException) -> None:
        self.of_node.fail(error)

    def idle(self) -> asyncio.Future[None]:
        return self.of_node.idle()

    run_forever = asyncio.BaseEventLoop.run_forever
    run_until_complete = asyncio.BaseEventLoop.run_until_complete
    run_in_executor: Any = asyncio.BaseEventLoop.run_in_executor
    stop = asyncio.BaseEventLoop.stop
    close: Any = asyncio.BaseEventLoop.close
    __del__ = ignore


def needs_own_loop() -> bool:
    strand, runner = scheduler.active, program().loop.main.runner
    if strand is None or asyncio._get_running_loop() is program().loop:
        return False
    return strand.ident != MAIN_IDENT or runner is not None


def new_event_loop() -> ServerLoop:
    return ThreadLoop(program().loop) if needs_own_loop() else program().loop


def get_event_loop() -> Any:
    chosen = scheduler.active and scheduler.active.event_loop
    return asyncio._get_running_loop() or chosen or program().loop


def set_event_loop(loop: Any) -> Any:
    if scheduler.active:
        scheduler.active.event_loop = loop
    return NotImplemented


def run(main: Any, **named: Any) -> Any:
    return NotImplemented if needs_own_loop() else program().loop.run_until_complete(main)


def close_runner(runner: Any) -> Any:
    """On the node's loop, it would cancel the adapter's tasks too."""
    return NotImplemented if isinstance(runner._loop, ThreadLoop) else None


def install() -> None:
    replace(asyncio.Runner, "close", close_runner)
    replace(asyncio, "run", run)
    for module in (asyncio, asyncio.events):
        for function in (new_event_loop, get_event_loop, set_event_loop):
            replace(module, function.__name__, function)
