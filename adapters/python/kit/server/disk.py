"""A node's files, in memory. They cover the real files, which the node can only read."""

import contextlib
import errno
import functools
import io
import itertools
import os
import stat
import time
from collections.abc import Callable, Iterator
from typing import Any

from ..messages import Write
from ..turns import extend
from . import scratch
from .content import Change, Content, changed, decoded, encoded
from .earlier import EarlierData
from .host import Host
from .journal import Journal, Paths, recover
from .kill_states import KillStates, Verb
from .running import ignore, os_error

FOLDER, REMOVED = True, False
WRITES = os.O_WRONLY | os.O_RDWR | os.O_CREAT | os.O_TRUNC

# The durable files, and the unsynced changes.
Image = tuple[dict[str, Any], dict[str, Any]]


class Disk:
    def __init__(self, host: Host, power_cuts: bool) -> None:
        self.host = host
        self.power_cuts = power_cuts
        self.earlier = EarlierData(host)
        durable, unsynced = self.stored = decoded(host.start.get("state") or "{}\n")
        times = unsynced.pop("times", {})
        self.paths: Paths = {
            path: Content(one.encode("latin-1")) if isinstance(one, str) else one
            for path, one in durable.items()
        }
        # A twin shows what is certain to survive, or else all of an unfinished sync.
        is_twin = host.start.get("twin")
        if unsynced and ("torn" in unsynced or not is_twin):
            random = None if is_twin else host.random
            for path, loss in recover(self.paths, unsynced, random).items():
                host.log(f"(in a power cut, {path} has lost {loss})")
        for path, one in self.paths.items():
            if isinstance(one, Content):
                one.modified_ns = times.get(path, one.modified_ns)
        self.journal = Journal(self.paths) if power_cuts else None
        # What has survived one power cut must survive the next.
        self.is_dirty = bool(unsynced) and not is_twin
        self.transactions = self.changes = 0
        self.before_write: Callable[[Write], None] = ignore
        # Set for a node with a view. It gets a state, and the change that has led to it.
        self.on_kill_state: Callable[[str, str], None] | None = None
        self.kills = KillStates() if power_cuts and not is_twin else None
        self.open_files: dict[int, OpenFile] = {}
        # Far above the descriptors of real files.
        self.numbers = itertools.count(1 << 28)
        # The paths that files were renamed from.
        self.temporary: set[str] = set()
        # The file that the last writes have changed, and their number.
        self.last: tuple[Content | None, int] = None, 0

    def skip_temporary(self, key: str) -> None:
        """Makes one write of filling a temporary file and renaming it, because writes are costly.

        A crash can still leave that file behind the first time, and always with `power_cuts`.
        """
        (file, count), host = self.last, self.host
        if key in self.temporary and file is self.find(key) and not self.power_cuts:
            for _ in range(min(count, len(host.held))):
                part = host.held.pop()
                del part["write"]
                extend(part, host.out)
                host.out = part
        self.temporary.add(key)

    def store(self, file: Content | None = None) -> None:
        """Follows each change. With a journal, only a sync or the end of the call makes a write."""
        self.changes += 1
        if self.journal:
            self.journal.note_names(self.paths)
            self.is_dirty = True
        elif self.write():
            self.last = file, (self.last[1] + 1 if file is self.last[0] else 1)

    def note_kill_state(self, verb: Verb, key: str) -> None:
        """Follows each change, and comes before its `store`."""
        report, kills = self.on_kill_state, self.kills
        if report and kills and not self.transactions and kills.is_due(verb, key):
            live = {
                path: one if isinstance(one, bool) else one.data.decode("latin-1")
                for path, one in self.paths.items()
            }
            report(self.state_of((live, {})), f"{verb} {key}")

    def flush(self) -> None:
        """Ends a call."""
        if self.is_dirty:
            for path, part in self.journal.at_risk().items() if self.journal else ():
                self.host.log(f"({path} is not durable until {part} is synced)")
            self.write()

    def sync(self, file: Content, key: str) -> None:
        """`file` is a blank for a folder."""
        self.host.maybe_fail("folder sync" if self.find(key) is FOLDER else "file sync", errno.EIO)
        journal = self.journal
        # Writes are costly, so a crash tears a temporary file only before its first rename.
        waits = journal and key in self.temporary and file not in journal.durable.values()
        before = self.unfinished(journal, file) if journal and not waits else None
        file.synced, file.changes = file.data, []
        if journal and self.find(key) is FOLDER:
            journal.sync_folder(key)
        if waits:
            self.is_dirty = True
        elif self.power_cuts:
            self.write(before)

    def unfinished(self, journal: Journal, file: Content) -> Image | None:
        """What a crash during a sync can leave: anything but its last change in full."""
        if file.changes:
            at, text = file.changes.pop()
            if text and len(text) > 1:
                file.changes.append((at, text[: self.host.random.randrange(1, len(text))]))
            durable, unsynced = self.image()
        elif journal.renames:
            last = journal.renames.pop()
            durable, unsynced = self.image()
            journal.renames.append(last)
        else:
            return None
        return durable, unsynced and {**unsynced, "torn": True}

    def sync_all(self) -> None:
        for file in self.paths.values():
            if isinstance(file, Content):
                file.synced, file.changes = file.data, []
        if self.journal:
            self.journal.write_back(len(self.journal.renames))
        self.write()

    @contextlib.contextmanager
    def transaction(self) -> Iterator[None]:
        """All changes within it become durable in one write."""
        self.transactions += 1
        try:
            yield
        finally:
            self.transactions -= 1
            self.sync_all()

    def write(self, partial: Image | None = None) -> bool:
        """Makes one blocking write, if what would survive a crash has changed."""
        self.is_dirty = False
        if self.transactions or (image := self.image()) == self.stored:
            return False
        self.stored = image
        write: Write = {"state": self.state_of(image)}
        if partial:
            write["partialState"] = self.state_of(partial)
        self.before_write(write)
        self.host.store_sync(write)
        return True

    def image(self) -> Image:
        durable = {
            path: one
            if isinstance(one, bool)
            else (one.synced if self.power_cuts else one.data).decode("latin-1")
            for path, one in (self.journal.durable if self.journal else self.paths).items()
        }
        return durable, self.journal.unsynced() if self.journal else {}

    def state_of(self, image: Image) -> str:
        times = {
            key: one.modified_ns for key, one in self.paths.items() if isinstance(one, Content)
        }
        return encoded(image[0], {**image[1], "times": times})

    def change(self, file: Content, change: Change) -> None:
        if self.journal and change != (len(file.data), None):
            self.journal.note_change(file, change)
        file.data, file.modified_ns = changed(file.data, change), time.time_ns()
        file.real_key = None

    def find(self, path: Any) -> Content | bool:
        key = key_of(path)
        if key in self.paths:
            return self.paths[key]
        if stat.S_ISREG(mode := real_mode(key)):
            with scratch.real.open(real_path(key), "rb") as file:
                data = file.read()
            return Content(data, key if data else None)
        return stat.S_ISDIR(mode)

    def get(self, path: Any) -> Content | bool:
        if not (found := self.find(path)):
            raise os_error(errno.ENOENT, os.fspath(path))
        return found

    def put(self, path: Any, value: Content | bool) -> None:
        key = key_of(path)
        if (folder := self.find(os.path.dirname(key))) is not FOLDER:
            raise os_error(errno.ENOTDIR if folder else errno.ENOENT, os.fspath(path))
        self.paths[key] = value

    def note_change(self, key: str) -> None:
        """Comes before a file is changed, replaced or removed."""
        if isinstance(found := self.find(key), Content) and found.real_key:
            self.earlier.note_change(found.real_key)

    def drop(self, key: str) -> None:
        self.note_change(key)
        self.paths[key] = REMOVED
        if not real_mode(key):
            del self.paths[key]

    def open(self, path: Any, flags: int) -> int:
        found = self.find(path) if flags & os.O_CREAT else self.get(path)
        if found and flags & os.O_EXCL and flags & os.O_CREAT:
            raise os_error(errno.EEXIST, os.fspath(path))
        content = found if isinstance(found, Content) else Content()
        if flags & WRITES:
            if found is FOLDER:
                raise os_error(errno.EISDIR, os.fspath(path))
            self.put(path, content)
            if flags & os.O_TRUNC or not found:
                self.note_change(key_of(path))
                self.change(content, (0, None))
                self.note_kill_state("truncating" if found else "creating", key_of(path))
            self.store(content)
        number = next(self.numbers)
        self.open_files[number] = OpenFile(self, number, key_of(path), content, flags)
        return number

    def mkdir(self, path: Any, mode: int = 0) -> None:
        if self.find(path):
            raise os_error(errno.EEXIST, os.fspath(path))
        self.put(path, FOLDER)
        self.note_kill_state("creating", key_of(path))
        self.store()

    def listdir(self, path: Any = ".") -> list[str]:
        if self.get(path) is not FOLDER:
            raise os_error(errno.ENOTDIR, os.fspath(path))
        key = key_of(path)
        names = dict.fromkeys(scratch.real.listdir(real_path(key)) if real_mode(key) else (), True)
        for other, value in self.paths.items():
            if key_of(os.path.dirname(other)) == key:
                names[os.path.basename(other)] = bool(value)
        return sorted(name for name in names if names[name])

    def remove(self, path: Any) -> None:
        if self.get(path) is FOLDER:
            raise os_error(errno.EISDIR, os.fspath(path))
        self.drop(key_of(path))
        self.note_kill_state("removing", key_of(path))
        self.store()

    def rmdir(self, path: Any) -> None:
        if self.listdir(path):
            raise os_error(errno.ENOTEMPTY, os.fspath(path))
        self.drop(key_of(path))
        self.note_kill_state("removing", key_of(path))
        self.store()

    def rename(self, src: Any, dst: Any) -> None:
        old, new = self.get(src), self.find(dst)
        if key_of(src) != key_of(dst):
            if new and (old is FOLDER) != (new is FOLDER):
                raise os_error(errno.EISDIR if new is FOLDER else errno.ENOTDIR, os.fspath(dst))
            if new is FOLDER and self.listdir(dst):
                raise os_error(errno.ENOTEMPTY, os.fspath(dst))
            self.host.maybe_fail("rename", errno.EIO)
            self.skip_temporary(key_of(src))
            self.move(key_of(src), key_of(dst))
            self.note_kill_state("renaming", key_of(src))
            self.store()

    def move(self, old: str, new: str) -> None:
        found = self.get(old)
        names = self.listdir(old) if found is FOLDER else []
        self.note_change(new)
        if isinstance(found, Content) and found.real_key:
            self.earlier.inherit(new, found.real_key, found.data)
        self.put(new, found)
        for name in names:
            self.move(f"{old}/{name}", f"{new}/{name}")
        self.drop(old)


class OpenFile(io.RawIOBase):
    """Python's own buffers lie above it, so a crash loses what was not flushed."""

    name: Any
    mode: str

    def __init__(self, disk: Disk, number: int, key: str, content: Content, flags: int) -> None:
        self.key = key
        self.disk = disk
        self.number = number
        self.content = content
        self.flags = flags
        self.offset = len(content.data) if flags & os.O_APPEND else 0

    def readinto(self, buffer: Any) -> int:
        if not self.readable():
            raise os_error(errno.EBADF)
        self.disk.earlier.refuse_inherited(self.key, self.content.data)
        if self.content.real_key:
            self.disk.earlier.note_read(self.content.real_key)
        data = self.content.data[self.offset : self.offset + len(buffer)]
        buffer[: len(data)] = data
        self.offset += len(data)
        return len(data)

    def write(self, data: Any) -> int:
        if "write" in self.disk.host.failing:
            self.disk.host.failing.remove("write")
            raise os_error(errno.ENOSPC)
        text = bytes(data).decode("latin-1")
        start = len(self.content.data) if self.flags & os.O_APPEND else self.offset
        self.change((start, text))
        self.offset = start + len(text)
        return len(text)

    def truncate(self, size: int | None = None) -> int:
        size = self.offset if size is None else size
        if size < 0:
            raise os_error(errno.EINVAL)
        self.change((size, None))
        return size

    def change(self, change: Change) -> None:
        if not self.writable():
            raise os_error(errno.EBADF)
        disk, file = self.disk, self.content
        if file.real_key:
            disk.earlier.note_change(file.real_key)
            kept = changed(file.data, change)[: len(file.data)]
            disk.earlier.inherit(self.key, file.real_key, kept)
        disk.change(file, change)
        disk.note_kill_state("truncating" if change[1] is None else "writing to", self.key)
        disk.store(file)
        if self.flags & (getattr(os, "O_SYNC", 0) | getattr(os, "O_DSYNC", 0)):
            self.sync()

    def sync(self) -> None:
        self.disk.sync(self.content, self.key)

    def seek(self, offset: int, whence: int = 0) -> int:
        offset += (0, self.offset, len(self.content.data))[whence]
        if offset < 0:
            raise os_error(errno.EINVAL)
        self.offset = offset
        return offset

    def close(self) -> None:
        self.disk.open_files.pop(self.number, None)
        super().close()

    def fileno(self) -> int:
        return self.number

    def readable(self) -> bool:
        return not self.flags & os.O_WRONLY

    def writable(self) -> bool:
        return bool(self.flags & (os.O_WRONLY | os.O_RDWR))

    def seekable(self) -> bool:
        return True


def key_of(path: Any) -> str:
    return normalized(os.fsdecode(path))


@functools.lru_cache(1024)
def normalized(path: str) -> str:
    """Relative within the project, so that a run is the same wherever the project is."""
    whole, here = os.path.abspath(path), os.getcwd()
    return "." if whole == here else whole.removeprefix(here + os.sep).replace(os.sep, "/")


def real_path(key: str) -> str:
    return scratch.visible(os.path.abspath(key))


@functools.lru_cache(1024)
def real_mode(key: str) -> int:
    return scratch.mode_of(real_path(key))
