"""asyncio's own loop for sockets, on the simulated sockets and clock of one node."""

import asyncio
import itertools
import math
import selectors
import socket
import sys
from asyncio.selector_events import BaseSelectorEventLoop
from collections.abc import Collection, Mapping
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from .. import stacks
from ..errors import described, foreign_frames_of, is_of_adapter
from ..loop import Loop
from .interleaving import run_job
from .main_thread import MainThread
from .network import Network
from .running import SOCKETS, THREADS, ignore, program, refuse
from .scheduler import Scheduler, lets_time_pass
from .slowness import Slowness

END_OF_SLEEP = vars(asyncio.futures)["_set_result_unless_cancelled"]


def stable_hash(self: Any) -> int:
    """A set of tasks, as from `asyncio.wait`, must not be ordered by their addresses."""
    number: int = getattr(self, "_hash", 0)
    if not number:
        number = self._hash = next(self._loop.numbers)
    return number


class Task(asyncio.Task[Any]):
    __hash__ = stable_hash


class Future(asyncio.Future[Any]):
    __hash__ = stable_hash


class Selector(selectors.SelectSelector):
    def __init__(self, loop: ServerLoop, readable: Collection[int]) -> None:
        super().__init__()
        self.loop = loop
        self.readable = readable
        self.writers: dict[int, selectors.SelectorKey] = {}

    def register(self, fileobj: Any, events: int, data: Any = None) -> selectors.SelectorKey:
        key = super().register(fileobj, events, data)
        if events & selectors.EVENT_WRITE:
            self.writers[key.fd] = key
        return key

    def unregister(self, fileobj: Any) -> selectors.SelectorKey:
        key = super().unregister(fileobj)
        self.writers.pop(key.fd, None)
        return key

    def select(self, timeout: float | None = None) -> list[tuple[selectors.SelectorKey, int]]:
        """Buffers have no limit, so a connected socket can always be written."""
        ready = []
        for number in self.readable:
            if key := self.get_map().get(number):
                ready.append((key, selectors.EVENT_READ))
        for number in self.writers:
            if number not in self.loop.dialing:
                ready.append((self.get_key(number), selectors.EVENT_WRITE))
        self.loop.select(0 if ready else timeout)
        return ready


class ServerLoop(BaseSelectorEventLoop, Loop):
    def __init__(self, network: Network, delays: Mapping[float, float]) -> None:
        super().__init__(Selector(self, network.readable))
        self.dialing = network.dialing
        self.delays = delays
        self.slowness = Slowness(network)
        self.numbers = itertools.count(1)
        self.threads = Scheduler(self, network)
        self.main = MainThread(self.threads)
        self.stopped = self.create_future()
        self.idlers: list[asyncio.Future[None]] = []
        self.set_task_factory(lambda loop, coro, **named: Task(coro, loop=loop, **named))

    def next_work_at(self) -> float:
        """When a task, socket or timer has work. In most ticks of a follower, none has."""
        inner: Any = self
        selector, timers = inner._selector, inner._scheduled
        if inner._ready or (selector.writers and selector.writers.keys() - self.dialing):
            return self.now
        for number in selector.readable:
            if number in selector._fd_to_key:
                return self.now
        return timers[0]._when if timers else math.inf

    def run(self, seconds: float = 0) -> None:
        self.end += seconds
        self.threads.run()
        try:
            if self.error:
                raise self.error
        except (SystemExit, KeyboardInterrupt, asyncio.CancelledError) as ended:
            error = RuntimeError(f"the server exits with {ended!r}")
            raise error.with_traceback(ended.__traceback__) from None

    def fail(self, error: BaseException) -> None:
        self.error = self.error or error

    def idle(self) -> asyncio.Future[None]:
        """Is done once all tasks wait for time or a peer."""
        self.idlers.append(self.create_future())
        return self.idlers[-1]

    def select(self, timeout: float | None) -> list[Any]:
        if self.error:
            raise self.error
        if self.threads.is_threaded:
            # The scheduler moves the clock, because a thread may have an earlier timer.
            self.threads.wake_for_sockets()
            if timeout != 0 or self.threads.ready:
                super().stop()
            timeout = 0
        elif self.idlers and timeout != 0:
            self.idlers.pop().set_result(None)
            timeout = 0
        return super().select(timeout)

    def ended(self, task: asyncio.Task[Any]) -> None:
        del self.tasks[task]
        if getattr(task, "_log_traceback", False):
            # A task that awaits this one needs a few rounds to take the exception.
            self.idle().add_done_callback(lambda _: self.note_unhandled(task))

    def note_unhandled(self, task: asyncio.Task[Any]) -> None:
        if getattr(task, "_log_traceback", False):
            self.call_exception_handler({"handle": task, "exception": task.exception()})

    def call_exception_handler(self, context: dict[str, Any]) -> None:
        """As in a real process, an exception ends only its task, and is printed."""
        error = context.get("exception")
        if error is None or "future" in context:
            return
        if is_of_adapter([error], stacks.adapter_files):
            self.fail(error)
        print("asyncio: unhandled", described(error, foreign_frames_of(error)), file=sys.stderr)

    # What the server calls.

    def run_until_complete(self, future: Any) -> Any:
        return self.main.wait_for(asyncio.ensure_future(future, loop=self))

    def run_forever(self) -> None:
        self.main.wait_for(self.stopped)
        self.stopped = self.create_future()

    def stop(self) -> None:
        if not self.stopped.done():
            self.stopped.set_result(None)

    def create_future(self) -> asyncio.Future[Any]:
        return Future(loop=self)

    def call_at(self, when: float, callback: Any, *args: Any, **named: Any) -> asyncio.TimerHandle:  # type: ignore[override]
        if (delay := round(when - self.now, 6)) in self.delays:
            when = self.now + self.delays[delay]
        else:
            self.slowness.note_timer(delay)
            if callback is END_OF_SLEEP:
                self.slowness.note_sleep(self.now, delay)
        return super().call_at(when, callback, *args, **named)

    def run_in_executor(self, executor: Any, func: Any, *args: Any) -> Any:  # type: ignore[override]
        if program().host.choices.get("interleavesIo"):
            func, args = run_job, (func, *args)
        if isinstance(executor, ThreadPoolExecutor) and lets_time_pass():
            return asyncio.wrap_future(executor.submit(func, *args), loop=self)
        return self.create_task(self.threads.call(func, *args))

    async def getaddrinfo(self, host: Any, port: Any, **named: Any) -> Any:
        return socket.getaddrinfo(host, port, **named)

    async def connect_read_pipe(self, protocol_factory: Any, pipe: Any) -> Any:
        if pipe is not sys.stdin:
            refuse("a pipe", SOCKETS)
        return asyncio.ReadTransport(), protocol_factory()

    async def create_unix_connection(self, *values: Any, **named: Any) -> Any:
        refuse("a Unix socket", SOCKETS)

    create_unix_server = create_unix_connection

    def _make_ssl_transport(self, *values: Any, **named: Any) -> Any:
        refuse("TLS", SOCKETS)

    def _make_subprocess_transport(self, *values: Any, **named: Any) -> Any:
        refuse("a child process", THREADS)

    def remove_signal_handler(self, sig: Any) -> bool:
        return True

    # No signal and no other thread ever wakes the loop, and it has nothing real to close.
    add_signal_handler: Any = ignore
    set_debug = close = __del__ = _make_self_pipe = _write_to_self = ignore
    _debug = False
