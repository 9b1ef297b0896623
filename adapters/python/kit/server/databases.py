"""SQLite opens its files in native code. It may use memory, but no real file."""

import contextlib
import functools
import os
import re
import sqlite3
import sys
from typing import Any
from urllib.parse import unquote

from ..errors import Misuse
from . import outside, running, scratch

ADVICE = 'it would write real files, so give the server ":memory:" or a store that uses `open`'
IN_MEMORY = re.compile(r"|:memory:|file::memory:(\?.*)?|file:[^?]*\?(.*&)?mode=memory(&.*)?")
WRITES = (sqlite3.SQLITE_INSERT, sqlite3.SQLITE_UPDATE, sqlite3.SQLITE_DELETE)


def audit(event: str, values: tuple[Any, ...]) -> None:
    if event != "sqlite3.connect" or (name := os.fsdecode(values[0])) == ":memory:":
        return
    # Nodes would share a database in memory that has a name.
    if running.current or not (is_harmless(name) or outside.trusted_caller() in outside.TOOLS):
        running.refuse("SQLite", ADVICE)


def is_harmless(name: str) -> bool:
    return bool(IN_MEMORY.fullmatch(name)) or scratch.is_below(name, scratch.root)


def copy_of(name: str) -> str:
    """Outside a node, a package may read its own tables, or the adapter a configuration."""
    if name.startswith("file:"):
        name = re.sub(r"^/+(?=/|\w:)", "", unquote(name[5:].partition("?")[0]))
    path = os.path.abspath(name)
    if scratch.mode_of(path):
        outside.note_read(path)
    scratch.prepare_stand_in(f"{path}-wal", True)
    return scratch.prepare_stand_in(path, True)


def authorize(copied_at: str | None, action: int, first: str | None, *rest: Any) -> int:
    """SQLite asks as it compiles a statement. `VACUUM INTO` counts as an `ATTACH`."""
    with contextlib.suppress(Misuse):
        if action == sqlite3.SQLITE_ATTACH and (first is None or not IN_MEMORY.fullmatch(first)):
            running.refuse("a file in SQLite's `ATTACH` or `VACUUM INTO`", ADVICE)
        if copied_at and running.current and action in WRITES:
            running.refuse(f"a write to the SQLite file that {copied_at} has opened", ADVICE)
        return sqlite3.SQLITE_OK
    return sqlite3.SQLITE_DENY


def install() -> None:
    real: Any = sqlite3.connect

    @functools.wraps(real)
    def connect(database: Any, *values: Any, **named: Any) -> Any:
        name, copied_at = os.fsdecode(database), None
        if not running.current and outside.trusted_caller() in outside.TOOLS:
            return real(database, *values, **named)
        if not running.current and not is_harmless(name):
            database, copied_at = copy_of(name), running.place()
        if len(values) < 4:
            # The node's main thread is several real threads, and `report` reads from yet another.
            named["check_same_thread"] = False
        connection = real(database, *values, **named)
        connection.set_authorizer(functools.partial(authorize, copied_at))
        return connection

    for module in (sqlite3, sqlite3.dbapi2):
        vars(module)["connect"] = running.Builtin(connect)
    sys.addaudithook(audit)
