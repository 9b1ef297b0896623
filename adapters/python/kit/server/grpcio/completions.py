"""The one thread on which grpcio ends a channel's futures and runs their done-callbacks.

While a callback runs or waits, no other future of its channel ends.
"""

import sys
import threading
from collections import deque
from collections.abc import Callable, Sequence

from ...errors import described, foreign_frames_of

Callbacks = Sequence[Callable[[], object]]


class Completions:
    def __init__(self) -> None:
        self.waiting: deque[Callable[[], Callbacks]] = deque()
        self.is_busy = False

    def add(self, complete: Callable[[], Callbacks]) -> None:
        """`complete` ends a future and returns its callbacks. Only those need the thread."""
        if self.is_busy:
            self.waiting.append(complete)
        elif callbacks := complete():
            self.is_busy = True
            threading.Thread(target=self.run, args=(callbacks,), daemon=True).start()

    def run(self, callbacks: Callbacks) -> None:
        run_each(callbacks)
        while self.waiting:
            run_each(self.waiting.popleft()())
        self.is_busy = False


def run_each(callbacks: Callbacks) -> None:
    for callback in callbacks:
        try:
            callback()
        except Exception as error:  # noqa: BLE001
            print("grpc: unhandled", described(error, foreign_frames_of(error)), file=sys.stderr)
