"""`shelve` and `dbm` fall back to `dbm.dumb`, because their native stores would write real files.

That store loses updates in a crash, which SQLite and GDBM keep. So where the server would really
have one of those, each update is one durable write.
"""

from __future__ import annotations

import dbm.dumb
import sys
from collections.abc import Callable
from importlib.machinery import PathFinder
from typing import Any

from .running import program, replace


def atomic(method: Callable[..., None], commit: Callable[[Any], None]) -> Callable[..., Any]:
    def call(self: Any, *values: Any, **named: Any) -> None:
        with program().disk.transaction():
            method(self, *values, **named)
            commit(self)

    return call


def install() -> None:
    if sys.version_info >= (3, 13) or any(map(PathFinder.find_spec, ("_gdbm", "_dbm"))):
        store = vars(dbm.dumb)["_Database"]
        for name in ("__init__", "__setitem__", "__delitem__", "sync", "close", "__del__"):
            replace(store, name, atomic(getattr(store, name), store._commit))
