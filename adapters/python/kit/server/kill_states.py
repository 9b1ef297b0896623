"""The files between two calls, as `kill -9` leaves them.

With power cuts, no write has them, so Whitewater gets them as `killStates`, and starts a copy of the
node from each.
"""

from collections import Counter
from typing import Literal

Verb = Literal["creating", "truncating", "writing to", "removing", "renaming"]

# A copy is slow to start. So after this many writes to one file, ever fewer are tried.
WRITES_TRIED = 16


class KillStates:
    def __init__(self) -> None:
        # By path, the writes since a truncation.
        self.writes: dict[str, int] = {}
        # By path, how often a file was renamed from it.
        self.renames: Counter[str] = Counter()

    def is_due(self, verb: Verb, key: str) -> bool:
        """Whether to try the files after a change. A temporary file is, until its second rename."""
        if verb == "renaming":
            self.renames[key] += 1
        if verb in ("renaming", "removing"):
            return True
        if self.renames[key] >= 2:
            return False
        count = self.writes[key] = self.writes.get(key, 0) + 1 if verb == "writing to" else 0
        return count <= WRITES_TRIED or count & (count - 1) == 0
