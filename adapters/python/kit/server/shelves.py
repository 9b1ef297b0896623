"""`shelve` and `dbm` fall back to `dbm.dumb`, because their native stores would write real files.

That store loses updates in a crash, which Python's default, SQLite, keeps. So each update is one
durable write.
"""

import dbm.dumb
from collections.abc import Callable
from typing import Any

from .running import program, replace


def atomic(method: Callable[..., None], commit: Callable[[Any], None]) -> Callable[..., Any]:
    def call(self: Any, *values: Any, **named: Any) -> None:
        with program().disk.transaction():
            method(self, *values, **named)
            commit(self)

    return call


def install() -> None:
    store = vars(dbm.dumb)["_Database"]
    for name in ("__init__", "__setitem__", "__delitem__", "sync", "close", "__del__"):
        replace(store, name, atomic(getattr(store, name), store._commit))
