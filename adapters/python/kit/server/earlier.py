"""Tells the data of an earlier run from a configuration: the server both reads and changes it."""

import os

from ..host import Host
from . import running

ADVICE = "move that file away, because a node must not start with the state of an earlier run"

# The real files that were read outside a node, by absolute path, each with the line.
read_outside: dict[str, str] = {}
# Real content that a server has appended to or renamed, by its path in the node, with its real
# path. That is harmless for a diagnostic log, so it fails only if it is read, even after a restart.
inherited: dict[str, tuple[str, bytes]] = {}


class EarlierData:
    def __init__(self, host: Host) -> None:
        self.host = host
        self.read: set[str] = set()
        for path, place in read_outside.items():
            host.log(f"({place} has read {os.path.basename(path)} from the real disk)")

    def note_read(self, key: str) -> None:
        if key not in self.read:
            self.read.add(key)
            self.host.log(f"(reads {key} from the real disk)")

    def note_change(self, key: str) -> None:
        """The adapter may rewrite a configuration, which is then the node's own."""
        if key in self.read or (read_outside and os.path.abspath(key) in read_outside):
            if not running.is_in_adapter():
                why = f"changes {key}, which it has read from the real disk"
                running.fail(f"{running.place()} {why}: {ADVICE}")
            self.read.discard(key)

    def inherit(self, key: str, real_key: str, data: bytes) -> None:
        if data and not running.is_in_adapter():
            inherited[key] = real_key, data

    def refuse_inherited(self, key: str, data: bytes) -> None:
        if key in inherited and data.startswith(inherited[key][1]):
            why = f"reads {key}, which has the content of the real {inherited[key][0]}"
            running.fail(f"{running.place()} {why}: {ADVICE}")
