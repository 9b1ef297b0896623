"""What a server has applied, and what it has promised its clients."""

import functools
from collections.abc import Callable, Collection, Iterable, Mapping
from random import Random
from typing import Any

from .. import host
from ..errors import Misuse
from ..messages import Entry, StartCall
from .running import os_error


class Host(host.Host):
    def __init__(self, start: StartCall, reports: Collection[str]) -> None:
        super().__init__(start, reports)
        # The numbers of all nodes, including this one.
        self.voters = list(start["members"]["voters"])
        self.choices: Mapping[str, object] = start.get("choices") or {}
        self.last_reported: int | None = 0
        self.has_lost_entry = False
        self.applied: set[str] = set()
        # The new commands since the last message from a peer. None of them can be committed.
        self.unreplicated: set[str] = set()

    @functools.cached_property
    def random(self) -> Random:
        """For the kit's draws, which must not change the server's."""
        return Random(self.start["seed"] + (1 << 31))

    def maybe_fail(self, call: str, code: int) -> None:
        """Raises the error that a test has injected into such a system call, if any."""
        if call in self.failing:
            self.failing.remove(call)
            self.out.setdefault("raised", []).append({"access": "write"})
            raise os_error(code)

    def apply_up_to(
        self, last_applied: int, entry_at: Callable[[int], Any], command_of: Callable[[Any], Any]
    ) -> None:
        """Reports the commands up to the server's last applied index, each once.

        Indexes count from 1. If `entry_at` returns None or raises a LookupError, the server has
        lost the entry, which fails the test. `command_of` returns None for a no-op or a read.
        """
        if self.last_reported is None:
            raise Misuse("with `apply_up_to`, give `restore` the last index of the snapshot")
        while self.last_reported < last_applied and not self.has_lost_entry:
            self.last_reported += 1
            try:
                entry = entry_at(self.last_reported)
            except LookupError:
                entry = None
            if entry is None:
                self.has_lost_entry = True
                self.violate(
                    "applied-entry-lost",
                    f"the server has applied up to index {last_applied}, "
                    f"but its log has no entry {self.last_reported}",
                )
            elif command := command_of(entry):
                if not isinstance(command, str):
                    raise Misuse(f"`apply_up_to` needs the proposed string, but got {command!r}")
                self.apply(command)

    def apply(self, entry: Entry | str) -> None:
        self.applied.add(entry if isinstance(entry, str) else entry.get("data", ""))
        super().apply(entry)

    def restore(self, commands: Iterable[str], last_index: int | None = None) -> None:
        """The server has loaded a snapshot. `apply_up_to` goes on after `last_index`."""
        restored = list(commands)
        self.applied = set(restored)
        self.last_reported = last_index
        super().restore(restored)

    def confirm_write(self, command: str) -> None:
        """The server has told its client that the command is committed."""
        self.out.setdefault("confirmed", []).append(command)
        if command in self.unreplicated:
            self.violate(
                "success-before-commit",
                "the server reported success for a write, "
                "but has heard from no peer since the write began",
            )

    def note_proposal(self, command: str) -> None:
        # A server may recognize a retry, and answer it at once.
        if command in self.applied:
            self.unreplicated.discard(command)
        elif len(self.voters) > 1:
            self.unreplicated.add(command)
