"""Turns what a Raft asks of its storage into writes of the protocol.

It stores exactly what it is asked to, and in that order, so whatever the Raft forgets is missing
after a crash.
"""

import json
import math
from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

from .errors import Misuse
from .messages import Entry, MemoryChange, Snapshot, StartCall, Write
from .outbox import copied


class Stored(NamedTuple):
    term: int
    # -1 for nobody.
    vote: int
    # They follow the snapshot, if there is one.
    entries: list[Entry]
    snapshot: Snapshot | None


class Change(NamedTuple):
    """A write, which may have to wait for others, and what has changed in memory already."""

    write: Write
    memory: MemoryChange | None = None


class Storage:
    def __init__(self, start: StartCall, reports_writes: bool) -> None:
        self.start = start
        self.reports_writes = reports_writes
        # What the disk has once all writes are durable. Only a black box keeps its entries here.
        self.latest: Stored | None = None
        last = start.get("applied") or start.get("snapshot")
        # The last index that the state machine has.
        self.applied = last["index"] if last else 0

    def load(self) -> Stored:
        start = self.start
        if self.reports_writes or "state" not in start:
            parts = copied([start["term"], start["vote"], start["entries"], start.get("snapshot")])
        else:
            parts = json.loads(start["state"])
        term, vote, entries, snapshot = parts
        covered = snapshot["index"] if snapshot else 0
        return Stored(term, vote, [one for one in entries if one["index"] > covered], snapshot)

    def save_state(self, term: int, vote: int) -> Change:
        require_integers("`save_state` takes a term, and a vote or -1", term, vote)
        self.latest = self.disk._replace(term=term, vote=vote)
        return self.change({})

    def append(self, given: Iterable[Entry]) -> Change:
        entries = list(given)
        for entry in entries:
            require_position("`append` takes a list of dicts, each with `index` and `term`", entry)
        if not entries:
            return self.change({})
        entries = copied(entries)
        self.keep(0, entries[0]["index"], entries)
        return self.change({"entries": entries, "diskOnly": True}, {"entries": entries})

    def truncate(self, index: int) -> Change:
        require_integers("`truncate` takes the first index to remove", index)
        self.keep(0, index)
        return self.change({"truncate": index, "diskOnly": True}, {"truncate": index})

    def save_snapshot(self, given: Mapping[str, Any], keeps_log: bool) -> list[Change]:
        require_position("`save_snapshot` takes a dict with `index`, `term` and `data`", given)
        snapshot: Snapshot = copied({"members": self.start["members"], **given})
        index, earlier = snapshot["index"], self.disk.snapshot
        # Any other one changes the state machine, so it is a leader's.
        is_own = (earlier["index"] if earlier else 0) <= index <= self.applied
        drops_log = is_own and not keeps_log and self.reports_writes
        before = [self.truncate(index + 1)] if drops_log else []
        self.latest = self.disk._replace(snapshot=snapshot)
        self.keep(index, math.inf if keeps_log else 0)
        if is_own:
            return [*before, self.change({"taken": snapshot, "compact": index})]
        self.applied = index
        memory: Any = {"snapshot": snapshot}
        if keeps_log:
            memory.update(keepsLog=True, compact=index)
        write: Any = {**memory, "diskOnly": True}
        return [self.change(write, memory)]

    @property
    def disk(self) -> Stored:
        self.latest = self.latest or self.load()
        return self.latest

    def keep(self, after: int, before: float, added: Iterable[Entry] = ()) -> None:
        """Keeps the entries between two indexes, and adds others."""
        if not self.reports_writes:
            kept = [entry for entry in self.disk.entries if after < entry["index"] < before]
            self.latest = self.disk._replace(entries=[*kept, *added])

    def change(self, write: Write, memory: MemoryChange | None = None) -> Change:
        if not self.reports_writes:
            return Change({"state": json.dumps(self.disk)})
        # Otherwise Whitewater would store the term and the vote that the node has when the write
        # begins.
        return Change({"term": self.disk.term, "vote": self.disk.vote, **write}, memory)


def require_position(usage: str, value: object) -> None:
    if not isinstance(value, dict):
        raise Misuse(f"{usage}, but got {value!r}")
    require_integers(usage, value.get("index"), value.get("term"))


def require_integers(usage: str, *values: object) -> None:
    for value in values:
        if not isinstance(value, int):
            raise Misuse(f"{usage}, but got {value!r}")
