"""An event loop for one node, in which time passes only when Whitewater says so."""

import asyncio
import contextlib
from typing import Any

# Sums of seconds are not exact, so a timer that is due this much later counts as due.
ROUNDING = 1e-7
# Tasks that go on without any time passing would never let the node answer.
ROUNDS_MAX = 100_000


class Loop(asyncio.BaseEventLoop):
    def __init__(self) -> None:
        super().__init__()
        self.now = 0.0
        self.end = 0.0
        self.rounds = 0
        # The first error that nothing has handled.
        self.error: BaseException | None = None
        self.failed: list[asyncio.Task[Any]] = []
        # asyncio keeps no task alive, so one that waits for nothing would end at a random moment.
        self.tasks: dict[asyncio.Task[Any], None] = {}
        self._selector = self
        # asyncio runs timers early by the resolution of the real clock, which is 16 ms on Windows.
        self._clock_resolution = 1e-9

    def run(self, seconds: float = 0) -> None:
        """Lets time pass, and runs all tasks until they wait. Raises what they have not handled."""
        self.end, self.rounds = self.end + seconds, 0
        super().run_forever()
        for task in self.failed:
            # The flag says that no other task has asked for the result.
            if getattr(task, "_log_traceback", True):
                self.error = self.error or task.exception()
        self.failed = []
        if self.error:
            raise self.error

    def crash(self) -> None:
        """Ends all tasks now. Otherwise their `finally` would run while another node does."""
        for task in list(self.tasks):
            with contextlib.suppress(BaseException):
                coroutine: Any = task.get_coro()
                coroutine.close()
        self.close()

    def time(self) -> float:
        return self.now

    def select(self, timeout: float | None) -> list[Any]:
        """Where a real loop would wait for sockets, this one moves its clock or stops."""
        self.rounds += 1
        if self.rounds > ROUNDS_MAX:
            raise RuntimeError(
                "its tasks never all wait: look for a loop with `sleep(0)`; "
                "a Raft that polls in a busy loop cannot be simulated"
            )
        if timeout is not None and self.now + timeout <= self.end + ROUNDING:
            self.now += timeout
        else:
            self.now = max(self.now, self.end)
            super().stop()
        return []

    def create_task(self, coro: Any, **named: Any) -> asyncio.Task[Any]:
        task: asyncio.Task[Any] = super().create_task(coro, **named)
        self.tasks[task] = None
        task.add_done_callback(self.ended)
        return task

    def ended(self, task: asyncio.Task[Any]) -> None:
        del self.tasks[task]
        if getattr(task, "_log_traceback", False):
            self.failed.append(task)

    def call_exception_handler(self, context: dict[str, Any]) -> None:
        # What it says about tasks and futures comes from the collector, at a random moment.
        if "handle" in context:
            self.error = self.error or context.get("exception")

    def run_in_executor(self, executor: Any, func: Any, *args: Any) -> Any:  # type: ignore[override]
        """A thread would end at a random moment, so the function runs in the loop."""

        async def call() -> Any:
            return func(*args)

        return self.create_task(call())

    def _process_events(self, events: list[Any]) -> None:
        pass

    def _write_to_self(self) -> None:
        pass
