"""The library's own journal and serializer, with Whitewater's disk in the place of their files.

A write is reported wherever the library changes what a restart would find: when it moves the end of
the journal, and when it renames the file of the term and vote or that of a dump.
"""

import base64
from typing import Any

from kit.blocking import Host, StorageError
from kit.messages import Entry, Snapshot, StartCall, Write

# isort: split
from pysyncobj import journal
from pysyncobj.serializer import Serializer

from dump_file import DumpFile
from entries import FIRST_RECORD, Record, to_entry, to_record, voters_after


class MemoryFile:
    """In the place of the journal's mapped file."""

    def __init__(self, _: str, defaultContent: bytes) -> None:
        self.content = bytearray(defaultContent)
        # The library closes the mapping before it extends the file, and after an error it stays so.
        self.is_closed = False

    def need_open(self) -> None:
        if self.is_closed:
            raise StorageError("the journal could not grow, and is closed")

    def write(self, offset: int, values: bytes) -> None:
        self.need_open()
        self.content[offset : offset + len(values)] = values

    def read(self, offset: int, size: int) -> bytearray:
        self.need_open()
        return self.content[offset : offset + size]

    def _destroy(self) -> None:
        """Every write is durable already."""


class Disk:
    """The files of one node. To the journal, it is the file of the term, vote and commit index."""

    def __init__(self, host: Host, call: StartCall) -> None:
        self.host = host
        # `follows_dump`: the journal begins with the dump's two entries. At a start, the library
        # keeps no other journal beside a dump.
        commit, follows_dump = map(int, call.get("state", "1 0").split())
        vote = None if call["vote"] < 0 else str(call["vote"])
        self.meta = {"currentTerm": call["term"], "votedForNodeId": vote, "raftCommitIndex": commit}
        # The library's term, even if it could not be stored.
        self.term = call["term"]
        # The last two entries of the dump in the file.
        self.dumped = [FIRST_RECORD]
        # The same, and the voters after them, except for a leader's dump that could not be loaded.
        self.covered = self.dumped
        self.voters = call["members"]["voters"]
        self.dumps = Dumps(self)
        if "snapshot" in call:
            self.dumps.file.content = base64.b64decode(call["snapshot"]["extra"])
            self.read_dump()
        records = [to_record(entry) for entry in call["entries"]]
        # Where the dump of this start ends, until the library has loaded one.
        self.unloaded_index = self.covered[-1][1]
        # Without its dump, the library uses the journal, so that must have no gap.
        keeps_journal = "snapshot" in call and "load" in host.failing
        if follows_dump or (keeps_journal and not records):
            records = self.covered + [one for one in records if one[1] > self.covered[-1][1]]
        elif not keeps_journal or records[0][1] == FIRST_RECORD[1] + 1:
            records.insert(0, FIRST_RECORD)
        self.journal = Journal(self, records)

    def store(self, write: Write) -> None:
        write["state"] = f"{self.meta['raftCommitIndex']} {self.follows_dump():d}"
        self.host.store(write)

    def follows_dump(self) -> bool:
        return len(self.dumped) == 2 and bool(self.journal[:2] == self.dumped)

    def read_dump(self, is_loaded: bool = True) -> Snapshot:
        """The dump with the library's index and members, whatever Whitewater offered."""
        state, last, before, cluster = self.dumps.read()
        self.dumped = [before, last]
        if is_loaded:
            self.covered = self.dumped
            self.voters = state["snapshot"]["members"]["voters"]
        return {
            "index": last[1] - 1,
            "term": last[2],
            "members": {"voters": sorted(int(node.id) for node in cluster)},
            "data": state["snapshot"]["data"],
            "extra": base64.b64encode(self.dumps.file.content or b"").decode(),
        }

    def entry_of(self, record: Record) -> Entry:
        entry = to_entry(record)
        if entry.get("kind") == "configuration":
            entry["members"] = {"voters": sorted(self.voters_at(record[1]))}
        return entry

    def voters_at(self, index: int) -> set[int]:
        records = (one for one in self.journal[:] if self.covered[-1][1] < one[1] <= index)
        return voters_after(self.voters, records)

    def getMeta(self) -> dict[str, Any]:
        return dict(self.meta)

    def storeMeta(self, meta: dict[str, Any]) -> None:
        self.term = meta["currentTerm"]
        self.host.access("write")
        self.meta = dict(meta)
        self.store({"term": meta["currentTerm"], "vote": int(meta["votedForNodeId"] or -1)})


class Journal(journal.FileJournal):
    """It compacts by calling its own `clear`, and then `add` for each entry that stays."""

    def __init__(self, disk: Disk, records: list[Record]) -> None:
        journal.ResizableFile, journal.MetaStorer = MemoryFile, lambda _: disk
        super().__init__("journal")
        self.file: MemoryFile = self._FileJournal__journalFile
        self.disk = disk
        for record in records:
            super().add(*record)
        # Whitewater has already replaced the log by a dump that the node has received.
        self.is_replaced = False

    def add(self, command: bytes, index: int, term: int) -> None:
        # A restart takes the entries that the dump covers from the dump.
        if index <= self.disk.covered[-1][1]:
            super().add(command, index, term)
            return
        try:
            self.disk.host.access("write")
        except StorageError:
            self.file.is_closed = True
        try:
            super().add(command, index, term)
        finally:
            self.report({"entries": [self.disk.entry_of((command, index, term))]})

    def deleteEntriesFrom(self, position: int) -> None:
        index = self[position][1]
        try:
            super().deleteEntriesFrom(position)
        finally:
            self.report({"truncate": index - 1})

    def report(self, change: Any) -> None:
        """The library changes its list of entries first, so an error stops only the write."""
        if self.file.is_closed:
            self.disk.host.out.setdefault("memory", []).append(change)
        else:
            self.disk.store(change)

    def clear(self) -> None:
        covered = self.disk.covered[-1][1]
        # The dump's last entry comes back, and a leader can send it instead of the dump.
        write: Write = {"compact": covered - 2} if covered > 2 else {}
        if self[-1][1] > covered:
            write["truncate"] = covered
        super().clear()
        if not self.is_replaced:
            self.disk.store(write)
        self.is_replaced = False


class Dumps(Serializer):
    """The library's serializer, without a forked process."""

    def __init__(self, disk: Disk) -> None:
        self.disk, self.file = disk, DumpFile(disk.host)
        super().__init__(self.file, 2**16, False, None, None, None)

    def serialize(self, data: Any, id: int) -> None:
        version = self.file.version
        super().serialize(data, id)
        if self.file.version != version:
            self.disk.store({"taken": self.disk.read_dump()})

    def deserialize(self) -> Any:
        self.disk.host.access("load")
        # The state machine is now that of the dump.
        self.disk.unloaded_index = 0
        return self.read()

    def read(self) -> Any:
        return super().deserialize()

    def setTransmissionData(self, data: Any) -> bool:
        if not super().setTransmissionData(data):
            return False
        is_loaded = "load" not in self.disk.host.failing
        # The node may just have applied or acknowledged entries beyond the dump. In one answer with
        # the dump, that would count as done after it. So the temporary file is a write of its own.
        _, last, _, _ = self.read()
        if is_loaded and any(index > last[1] for _, index, _ in self.disk.journal[-1:]):
            self.disk.store({})
        write: Write = {"snapshot": self.disk.read_dump(is_loaded)}
        if not is_loaded:
            write["diskOnly"] = write["keepsLog"] = True
        # The library clears the journal next. So would a restart, unless the journal fits the dump.
        elif self.disk.follows_dump():
            write["keepsLog"] = True
        else:
            self.disk.journal.is_replaced = True
        self.disk.store(write)
        return True
