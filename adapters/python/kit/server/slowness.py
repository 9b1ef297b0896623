"""Notices, by counts alone, the timers that make a server slow to simulate.

A short timer that polls makes each tick costly. A long sleep in each write makes runs long.
"""

from collections import Counter, deque
from typing import NamedTuple

from . import running
from .network import Network

# A length of timer polls once a node has set it so often, in all and in an average tick.
TIMERS_MIN, PER_TICK_MIN = 500, 5
# A sleep of so many election timeouts is reported once it has fitted so many writes.
SLEEP_TIMEOUTS_MIN, WRITES_MIN = 2, 2


class Sleep(NamedTuple):
    began: float
    seconds: float
    place: str


class Slowness:
    """Each `seconds` is the length that the server asks for, which is its key in `delays`."""

    def __init__(self, network: Network) -> None:
        self.network = network
        self.tick = network.host.tick_seconds
        self.timers: Counter[float] = Counter()
        self.sleeps: deque[Sleep] = deque(maxlen=50)
        self.slow_writes: Counter[str] = Counter()
        self.found: set[float] = set()
        # For the answers' `slow`.
        self.unsent: list[str] = []

    def note_timer(self, seconds: float) -> None:
        if not 0 < seconds <= self.tick or seconds in self.found:
            return
        self.timers[seconds] += 1
        if self.timers[seconds] > max(TIMERS_MIN, PER_TICK_MIN * self.network.ticks):
            cause = f"{running.place()} polls with a timer of {seconds:g} seconds"
            rate = f"more than {PER_TICK_MIN} times per tick and node"
            self.warn(f"{cause}, {rate}; lengthen", seconds, max(self.tick, PER_TICK_MIN * seconds))

    def note_sleep(self, now: float, seconds: float) -> None:
        if seconds >= SLEEP_TIMEOUTS_MIN * self.network.timeout_ticks * self.tick:
            self.sleeps.append(Sleep(now, seconds, running.place()))

    def note_write(self, began: float, ended: float) -> None:
        """A sleep fits a confirmed write if it lies within it, and they begin or end together."""
        for sleep in self.sleeps:
            gaps = sleep.began - began, ended - sleep.began - sleep.seconds
            if -1e-6 < min(gaps) < self.tick:
                self.sleeps.remove(sleep)
                self.slow_writes[sleep.place] += 1
                if self.slow_writes[sleep.place] == WRITES_MIN:
                    cause = f"writes last as long as the sleep of {sleep.seconds:g} seconds"
                    cost = f"which adds {sleep.seconds / self.tick:.0f} ticks to each"
                    self.warn(
                        f"{cause} at {sleep.place}, {cost}; shorten", sleep.seconds, self.tick
                    )
                return

    def warn(self, advice: str, seconds: float, better: float) -> None:
        self.found.add(seconds)
        setting = f"`delays={{{seconds}: {better:.3g}}}`"
        self.unsent.append(f"{advice} it with {setting} in the adapter's `connect`")
