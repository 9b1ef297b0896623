"""What a power cut may keep or lose: content until its file is synced, and names until their folder is.

The stored state has both the durable files and the unsynced changes. A restart draws how many
changes of each file have survived, and how many changes of names. So after "write `new`, rename it
to `state`" without a sync, `state` may be old, empty, torn or new.
"""

import posixpath
from collections.abc import Mapping
from random import Random
from typing import Any

from .content import Change, Content, changed

# True is a folder, and False a real file that the node has removed.
Paths = dict[str, Content | bool]

# Older changes are written back unasked, or the state of a server that never syncs would grow.
UNSYNCED_MAX = 16


class Journal:
    def __init__(self, paths: Paths) -> None:
        self.durable = dict(paths)
        self.latest = dict(paths)
        # Oldest first, each atomic. None removes a name.
        self.renames: list[dict[str, Content | bool | None]] = []

    def note_change(self, file: Content, change: Change) -> None:
        file.changes.append(change)
        if len(file.changes) > UNSYNCED_MAX:
            file.synced = changed(file.synced, file.changes.pop(0))

    def note_names(self, paths: Paths) -> None:
        if paths != self.latest:
            names = {**self.latest, **paths}
            self.renames.append(
                {one: paths.get(one) for one in names if paths.get(one) is not self.latest.get(one)}
            )
            self.latest = dict(paths)
            self.write_back(len(self.renames) - UNSYNCED_MAX)

    def sync_folder(self, key: str) -> None:
        """As in a journaling file system, earlier changes in other folders become durable too."""
        counts = [
            count
            for count, names in enumerate(self.renames, 1)
            if any((posixpath.dirname(one) or ".") == key for one in names)
        ]
        self.write_back(max(counts, default=0))

    def write_back(self, count: int) -> None:
        for _ in range(count):
            rename(self.durable, self.renames.pop(0))

    def at_risk(self) -> dict[str, str]:
        """For each file that a power cut could change, what lacks a sync."""
        return {
            key: "it" if one.changes else "its folder"
            for key, one in self.latest.items()
            if isinstance(one, Content) and (one.changes or self.durable.get(key) is not one)
        }

    def unsynced(self) -> dict[str, Any]:
        """For `recover`. Files are numbered, first the durable ones and then those in `new`."""
        files = [one for one in self.durable.values() if isinstance(one, Content)]
        count = len(files)

        def number_of(one: Content | bool | None) -> int | None:
            if not isinstance(one, Content):
                return one
            if one not in files:
                files.append(one)
            return files.index(one)

        renames = [{key: number_of(one) for key, one in names.items()} for names in self.renames]
        changes = [list(one.changes) for one in files]
        new = [one.synced.decode("latin-1") for one in files[count:]]
        return (
            {"renames": renames, "changes": changes, "new": new} if renames or any(changes) else {}
        )


def recover(paths: Paths, unsynced: Mapping[str, Any], random: Random | None) -> dict[str, str]:
    """Adds to the durable files what survives by chance, or all. Returns what each path has lost."""
    damaged = []
    files = [one for one in paths.values() if isinstance(one, Content)]
    files += [Content(one.encode("latin-1")) for one in unsynced["new"]]
    for file, changes in zip(files, unsynced["changes"]):
        kept = some_of(changes, random)
        at, text = kept[-1] if kept else (0, None)
        if random and text and len(text) > 1 and random.random() < 0.5:
            kept[-1] = at, text[: random.randrange(1, len(text))]
        for change in kept:
            file.data = file.synced = changed(file.data, change)
        if kept != changes:
            damaged.append(file)
    renames = some_of(unsynced["renames"], random)
    for names in renames:
        rename(paths, {key: files[one] if type(one) is int else one for key, one in names.items()})
    losses = {key: "content that was not synced" for key, one in paths.items() if one in damaged}
    for names in unsynced["renames"][len(renames) :]:
        losses.update(dict.fromkeys(names, "a change, because its folder was not synced"))
    return losses


def some_of(changes: list[Any], random: Random | None) -> list[Any]:
    return changes[: random.randint(0, len(changes)) if random else None]


def rename(paths: Paths, names: Mapping[str, Content | bool | None]) -> None:
    for key, one in names.items():
        if one is None:
            del paths[key]
        else:
            paths[key] = one
