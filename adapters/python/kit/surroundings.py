"""Gives each node its own `random` and its own `time`.

The functions are replaced on import, because libraries keep those that they find.
"""

import os
import random
import time
from collections.abc import Callable
from typing import Any

# The time at which every node starts: 1 January 2030.
START = 1_893_456_000
# What the other clocks show then. A library may take 0 for "long ago".
UPTIME = 1000
TICK_SECONDS = 0.1
WALL_CLOCKS = ("CLOCK_REALTIME", "CLOCK_TAI")


class Surroundings:
    def __init__(self, seed: int, tick_seconds: float = TICK_SECONDS) -> None:
        self.random = random.Random(seed)
        self.ticks = 0
        self.tick_seconds = tick_seconds
        # Returns the seconds since the node started, if they do not follow from its ticks.
        self.clock: Callable[[], float] | None = None

    def seconds(self) -> float:
        return self.clock() if self.clock else self.ticks * self.tick_seconds


# Of the node that is running.
current: Surroundings | None = None


def replace_random(module: object, name: str, method: str) -> None:
    real = getattr(module, name)

    def either(*values: Any, **named: Any) -> Any:
        return (getattr(current.random, method) if current else real)(*values, **named)

    setattr(module, name, either)


def replace_clock(name: str, start: int) -> None:
    """`clock_gettime` is told which clock to read, and the others take no argument."""
    seconds, nanoseconds = getattr(time, name), getattr(time, name + "_ns")
    walls = {(getattr(time, one),) for one in WALL_CLOCKS if hasattr(time, one)}

    def in_seconds(*clock: int) -> Any:
        if current is None:
            return seconds(*clock)
        # Libraries read the clock in every call, so `seconds` is written out here.
        passed = current.clock() if current.clock else current.ticks * current.tick_seconds
        return (START if clock in walls else start) + passed

    def in_nanoseconds(*clock: int) -> Any:
        if current:
            return (START if clock in walls else start) * 10**9 + round(current.seconds() * 1e9)
        return nanoseconds(*clock)

    setattr(time, name, in_seconds)
    setattr(time, name + "_ns", in_nanoseconds)


for function in random.__all__:
    if hasattr(random.Random, function):
        replace_random(random, function, function)
replace_random(os, "urandom", "randbytes")
replace_clock("time", START)
for function in ("monotonic", "perf_counter", "process_time", "thread_time", "clock_gettime"):
    if hasattr(time, function):
        replace_clock(function, UPTIME)
