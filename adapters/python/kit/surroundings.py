"""Gives each node its own `random` and, if it has a clock, its own `time`.

The functions are replaced on import, because libraries keep those that they find.
"""

from __future__ import annotations

import os
import random
import time
from collections.abc import Callable
from typing import Any

# The time at which every node starts: 1 January 2030.
START = 1_893_456_000


class Surroundings:
    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)
        # Returns the seconds since the node started.
        self.clock: Callable[[], float] | None = None


# Of the node that is running.
current: Surroundings | None = None


def replace_random(module: object, name: str, method: str) -> None:
    real = getattr(module, name)

    def either(*values: Any, **named: Any) -> Any:
        return (getattr(current.random, method) if current else real)(*values, **named)

    setattr(module, name, either)


def replace_clock(name: str, start: int) -> None:
    seconds, nanoseconds = getattr(time, name), getattr(time, name + "_ns")

    def in_seconds() -> Any:
        return start + current.clock() if current and current.clock else seconds()

    def in_nanoseconds() -> Any:
        if current and current.clock:
            return start * 10**9 + round(current.clock() * 1e9)
        return nanoseconds()

    setattr(time, name, in_seconds)
    setattr(time, name + "_ns", in_nanoseconds)


for function in random.__all__:
    if hasattr(random.Random, function):
        replace_random(random, function, function)
replace_random(os, "urandom", "randbytes")
replace_clock("time", START)
replace_clock("monotonic", 1000)
replace_clock("perf_counter", 1000)
