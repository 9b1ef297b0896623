"""Python's pools of threads run as they are, but for what depends on the machine or the process."""

import concurrent.futures.thread
import multiprocessing.pool
import os
import queue
import threading
from typing import Any

from .running import ignore, replace

# For the default size of a pool.
CPUS = 4


class Forgetful(dict[Any, Any]):
    __setitem__ = ignore


def avoid_pipe(pool: Any) -> Any:
    """A `ThreadPool` wakes its manager through `_ctx.SimpleQueue()`, which is a real pipe."""
    pool._ctx = queue
    return NotImplemented


def install() -> None:
    for name in ("cpu_count", "process_cpu_count"):
        replace(os, name, lambda: CPUS)
    executor: Any = concurrent.futures.ThreadPoolExecutor
    executor._counter = staticmethod(vars(threading)["_counter"])
    # Python would join the workers as it exits.
    vars(concurrent.futures.thread)["_threads_queues"] = Forgetful()
    multiprocessing.get_all_start_methods()  # Its first call writes a file.
    pool = multiprocessing.pool.ThreadPool
    replace(pool, "_setup_queues", avoid_pipe)
    replace(pool, "_get_sentinels", lambda self: [])
    replace(
        multiprocessing.pool.Pool, "_wait_for_updates", lambda sentinels, changes: changes.get()
    )
    # A node is one process, so these can only be meant for its threads.
    for name in ("Lock", "RLock", "Event", "Condition", "Semaphore", "BoundedSemaphore", "Barrier"):
        replace(multiprocessing, name, getattr(threading, name))
    for name in ("Queue", "JoinableQueue", "SimpleQueue"):
        replace(multiprocessing, name, queue.Queue)
