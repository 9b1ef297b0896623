"""Gives a server its node's event loop, calendar, entropy, standard input and log."""

import asyncio
import atexit
import datetime
import gc
import io
import logging
import os
import random
import signal
import sys
import time
from collections.abc import Iterable
from typing import Any

from . import running
from .loop import stable_hash
from .running import ignore, program, replace
from .scheduler import blocking_strand

RealDatetime = datetime.datetime


class SilentInput(io.TextIOBase):
    def read(self, size: int | None = -1) -> Any:
        if program().loop.threads.is_in_loop():
            advice = "nothing ever arrives there, so read it in a thread or with `to_thread`"
            running.refuse("a read of standard input in the event loop", advice)
        blocking_strand().park()

    readline = read

    def fileno(self) -> int:
        return 0


class LogFile(io.StringIO):
    """A log is no state of the Raft, so its lines go to the report."""

    def write(self, text: str) -> int:
        return sys.stderr.write(text)


class AnyDatetime(type):
    def __instancecheck__(cls, instance: object) -> bool:
        return type.__instancecheck__(RealDatetime if cls is Datetime else cls, instance)


class Datetime(RealDatetime, metaclass=AnyDatetime):
    __slots__ = ()

    @classmethod
    def now(cls, tz: datetime.tzinfo | None = None) -> Any:
        return cls.fromtimestamp(time.time(), tz)

    @classmethod
    def utcnow(cls) -> Any:
        return cls.now(datetime.UTC).replace(tzinfo=None)


def in_order(awaitables: Iterable[Any]) -> list[Any]:
    """asyncio would start coroutines in the order of their addresses."""
    return [asyncio.ensure_future(one) for one in dict.fromkeys(awaitables)]


def install() -> None:
    install_loop()
    install_calendar()
    seed = random.Random.seed
    replace(
        random.Random,
        "seed",
        lambda self, a=None, version=2: seed(self, os.urandom(8) if a is None else a, version),
    )
    replace(random, "_urandom", os.urandom)
    replace(os, "getpid", lambda: 1000 + program().host.id)
    replace(signal, "signal", ignore)
    replace(atexit, "register", lambda function, *values, **named: function)
    replace(logging.FileHandler, "_open", lambda self: LogFile())
    # `dictConfig` would close the handlers of all nodes.
    replace(logging, "shutdown", ignore)


def install_loop() -> None:
    as_completed = asyncio.as_completed
    replace(asyncio, "as_completed", lambda fs, **named: as_completed(in_order(fs), **named))
    replace(asyncio.StreamWriter, "__hash__", stable_hash)
    for module in (asyncio, asyncio.events):
        replace(module, "set_event_loop_policy", ignore)
    # uvicorn makes its loop from the class. The node's loop is no instance, so `__init__` is skipped.
    for name in ("SelectorEventLoop", "ProactorEventLoop"):
        if kind := getattr(asyncio, name, None):
            kind.__new__ = new_loop


def new_loop(kind: type, *values: Any, **named: Any) -> Any:
    return asyncio.new_event_loop() if running.current else object.__new__(kind)


def install_calendar() -> None:
    gmtime, strftime = time.gmtime, time.strftime
    os.environ["TZ"] = "UTC0"
    if sys.platform == "win32":
        import ctypes

        ctypes.CDLL("ucrtbase")._tzset()
    elif hasattr(time, "tzset"):
        time.tzset()
    for name in ("gmtime", "localtime"):
        replace(time, name, lambda at=None: gmtime(time.time() if at is None else at))
    replace(time, "strftime", lambda form, at=None: strftime(form, at or time.gmtime()))
    replace(time, "ctime", lambda at=None: time.asctime(time.gmtime(at)))
    vars(datetime)["datetime"] = Datetime
    replace_today()


def replace_today() -> None:
    """It does not ask `time.time`. A subclass in the place of `date` would break pickling."""
    (attributes,) = gc.get_referents(vars(datetime.date))
    attributes["today"] = classmethod(lambda kind: kind.fromtimestamp(time.time()))
    sys._clear_internal_caches()
