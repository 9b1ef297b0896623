"""Leads `threading` and `time.sleep` to the node's scheduler."""

import _thread
import concurrent.futures
import contextvars
import functools
import logging
import os
import queue
import select
import selectors
import signal
import sys
import threading
import time
from collections.abc import Callable
from types import ModuleType
from typing import TYPE_CHECKING, Any

from .. import stacks
from ..errors import described, foreign_frames_of, is_of_adapter
from . import (
    blocking_sockets,
    busy_loops,
    carriers,
    locks,
    pools,
    running,
    scheduler,
    selecting,
    thread_loop,
)
from .running import program, replace
from .scheduler import MAIN_IDENT, blocking_strand, never, wait, wait_until

if TYPE_CHECKING:
    from .program import Program

# So many sleeps in one instant are a loop, which needs time to pass.
SKIPPED_SLEEPS_MAX = 1000
DEFAULT_HOOK = threading.excepthook
POOL_LOG = logging.getLogger("concurrent.futures")
RealLocal = threading.local


def sleep(seconds: float) -> Any:
    if not carriers.is_in_node():
        return NotImplemented
    if not seconds >= 0:
        raise ValueError("sleep length must be non-negative")
    threads = program().loop.threads
    is_skipped = threads.is_in_start() or not scheduler.lets_time_pass() or not scheduler.active
    if is_skipped and threads.skipped_sleeps < SKIPPED_SLEEPS_MAX:
        threads.skipped_sleeps += 1
        if threads.is_threaded and scheduler.active:
            wait_until(never, threads.loop.now)  # The other threads go on until they wait.
    elif seconds:
        if (asked := round(seconds, 6)) not in threads.loop.delays:
            threads.loop.slowness.note_sleep(threads.loop.now, asked)
        wait(never, seconds)
    else:
        blocking_strand().step_aside()
        busy_loops.note_round()


def start(thread: Any) -> None:
    if not thread._initialized:
        raise RuntimeError("thread.__init__() not called")
    if thread._started.is_set():
        raise RuntimeError("threads can only be started once")
    strand = program().loop.threads.start(functools.partial(run, thread))
    adopt(thread, strand)
    if scheduler.active:
        locks.maybe_switch(scheduler.active, 2)


def adopt(thread: Any, strand: scheduler.Strand) -> None:
    strand.thread, thread._strand = thread, strand
    thread._ident = thread._native_id = strand.ident
    thread._started._flag = True


def run(thread: Any) -> None:
    """As in a real process, an exception ends only its thread, and is printed."""
    try:
        context = thread._context
        context.run(thread.run) if isinstance(context, contextvars.Context) else thread.run()
    except SystemExit:
        pass
    except BaseException as error:
        if program().loop.error or is_of_adapter([error], stacks.adapter_files):
            raise
        if threading.excepthook is DEFAULT_HOOK:
            print("thread: unhandled", described(error, foreign_frames_of(error)), file=sys.stderr)
        else:
            threading.excepthook(threading.ExceptHookArgs([*sys.exc_info(), thread]))


def start_bare(function: Callable[..., Any], args: Any, kwargs: Any = None) -> int | None:
    thread = threading.Thread(target=function, args=args, kwargs=kwargs, daemon=True)
    thread.start()
    return thread.ident


def strand_of(thread: Any) -> scheduler.Strand | None:
    if thread is threading.main_thread():
        return program().loop.main.strand or program().loop.threads.of_loop
    return getattr(thread, "_strand", None)


def join(thread: Any, timeout: float | None = None) -> Any:
    if (strand := strand_of(thread)) is None:
        return NotImplemented
    if strand is scheduler.active:
        raise RuntimeError("cannot join current thread")
    wait(lambda: strand.is_done, timeout, strand.joiners)


def is_alive(thread: Any) -> bool:
    strand = getattr(thread, "_strand", None)
    return not strand.is_done if strand else thread.ident is not None


def get_ident() -> Any:
    if not carriers.is_in_node():
        return NotImplemented
    return scheduler.active.ident if scheduler.active else MAIN_IDENT


def current_thread() -> Any:
    strand = scheduler.active
    if strand is None or strand.ident == MAIN_IDENT:
        return threading.main_thread()
    if strand.thread is None:
        adopt(threading.Thread(daemon=True), strand)
    return strand.thread


def all_threads() -> list[Any]:
    strands = program().loop.threads.strands
    return [threading.main_thread(), *(one.thread for one in strands if one.thread)]


def exit_process(status: int) -> None:
    ended = SystemExit(status)
    program().loop.fail(ended)
    raise ended


class Local:
    """`threading.local`. The native one goes by real threads, which all nodes use in turn."""

    __slots__ = ("__dict__", "__weakref__", "_local")

    def __new__(cls, /, *values: Any, **named: Any) -> Any:
        self = object.__new__(cls)
        outside = RealLocal()
        object.__setattr__(self, "_local", (outside, values, named))
        locals_of_thread(outside)[id(outside)] = {}, outside
        return self

    def __getattribute__(self, name: str) -> Any:
        return object.__getattribute__(with_own_attributes(self), name)

    def __setattr__(self, name: str, value: object) -> None:
        object.__setattr__(with_own_attributes(self), name, value)

    def __delattr__(self, name: str) -> None:
        object.__delattr__(with_own_attributes(self), name)


def locals_of_thread(outside: object) -> dict[Any, Any]:
    if running.current is None:
        return vars(outside)
    return (scheduler.active or running.current.loop.threads.of_loop).locals


def with_own_attributes(local: Local) -> Local:
    outside, values, named = object.__getattribute__(local, "_local")
    known = locals_of_thread(outside)
    is_new = id(outside) not in known
    object.__setattr__(local, "__dict__", known.setdefault(id(outside), ({}, outside))[0])
    if is_new:
        type(local).__init__(local, *values, **named)
    return local


def number_objects(kind: Any) -> None:
    """A set of threads or futures must not be ordered by their addresses."""
    init = kind.__init__

    @functools.wraps(init)
    def numbered(self: Any, /, *values: Any, **named: Any) -> None:
        if running.current:
            self._hash = next(running.current.loop.threads.numbers)
        init(self, *values, **named)

    kind.__init__ = numbered
    kind.__hash__ = lambda self: getattr(self, "_hash", 0) or object.__hash__(self)


def kill(node: Program) -> None:
    POOL_LOG.disabled = True  # Each worker would format a traceback.
    node.loop.threads.kill()
    POOL_LOG.disabled = False


def install() -> None:
    modules = (threading, time, queue, select, selectors)
    before = [dict(vars(module)) for module in modules]
    for part in (carriers, locks, busy_loops, blocking_sockets, selecting, thread_loop):
        part.install()
    install_threading()
    pools.install()
    # A package that the adapter has imported may have done `from time import sleep`.
    changes = {
        (name, id(old)): vars(module)[name]
        for module, variables in zip(modules, before)
        for name, old in variables.items()
        if vars(module)[name] is not old
    }
    for module in list(sys.modules.values()):
        file = vars(module).get("__file__") if type(module) is ModuleType else None
        if file and stacks.is_foreign(file):
            for (name, old), new in changes.items():
                if id(vars(module).get(name)) == old:
                    setattr(module, name, new)


def install_threading() -> None:
    replace(time, "sleep", sleep)
    replace(threading.Thread, "start", start)
    replace(threading.Thread, "join", join)
    replace(threading.Thread, "is_alive", is_alive)
    replace(_thread, "start_new_thread", start_bare)
    replace(threading, "get_ident", get_ident)
    replace(threading, "get_native_id", get_ident)
    replace(threading, "current_thread", current_thread)
    replace(threading, "enumerate", all_threads)
    replace(threading, "active_count", lambda: len(all_threads()))
    replace(threading, "_counter", lambda: next(program().loop.threads.names))
    vars(threading)["local"] = Local
    number_objects(threading.Thread)
    number_objects(concurrent.futures.Future)
    replace(os, "_exit", exit_process)
    for name in ("pause", "sigwait"):
        replace(signal, name, lambda *signals: wait(never, None))
