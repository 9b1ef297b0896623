"""A node's files, in memory. They cover the real files, which the node can only read."""

from __future__ import annotations

import errno
import functools
import io
import itertools
import json
import os
import stat
from typing import Any

from ..host import Host
from ..turns import extend
from . import scratch
from .earlier import EarlierData
from .running import os_error

FOLDER, REMOVED = True, False
WRITES = os.O_WRONLY | os.O_RDWR | os.O_CREAT | os.O_TRUNC


class Content:
    def __init__(self, data: bytes = b"", real_key: str | None = None) -> None:
        self.data = self.synced = data
        # The real file that has this content, until the node changes it.
        self.real_key = real_key


class Disk:
    def __init__(self, host: Host, power_cuts: bool) -> None:
        self.host = host
        self.power_cuts = power_cuts
        self.earlier = EarlierData(host)
        self.stored = decoded(host.start.get("state") or "{}\n")
        self.paths: dict[str, Content | bool] = {
            path: Content(one.encode("latin-1")) if isinstance(one, str) else one
            for path, one in self.stored.items()
        }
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
        """Makes one blocking write, if what would survive a crash has changed."""
        image = {
            path: one
            if isinstance(one, bool)
            else (one.synced if self.power_cuts else one.data).decode("latin-1")
            for path, one in self.paths.items()
        }
        if image != self.stored:
            self.stored = image
            state = encoded(image)
            self.host.store_sync({"state": state})
            self.last = file, (self.last[1] + 1 if file is self.last[0] else 1)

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
        if self.find(os.path.dirname(key)) is not FOLDER:
            raise os_error(errno.ENOENT, os.fspath(path))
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
            if flags & os.O_TRUNC:
                self.note_change(key_of(path))
                content.data = content.synced = b""
                content.real_key = None
            self.store(content)
        number = next(self.numbers)
        self.open_files[number] = OpenFile(self, number, key_of(path), content, flags)
        return number

    def mkdir(self, path: Any, mode: int = 0) -> None:
        if self.find(path):
            raise os_error(errno.EEXIST, os.fspath(path))
        self.put(path, FOLDER)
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
        self.store()

    def rmdir(self, path: Any) -> None:
        if self.listdir(path):
            raise os_error(errno.ENOTEMPTY, os.fspath(path))
        self.drop(key_of(path))
        self.store()

    def rename(self, src: Any, dst: Any) -> None:
        self.get(src)
        if key_of(src) != key_of(dst):
            if self.find(dst) is FOLDER and self.listdir(dst):
                raise os_error(errno.ENOTEMPTY, os.fspath(dst))
            self.skip_temporary(key_of(src))
            self.move(key_of(src), key_of(dst))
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
        self.disk.earlier.refuse_inherited(self.key, self.content.data)
        if self.content.real_key:
            self.disk.earlier.note_read(self.content.real_key)
        data = self.content.data[self.offset : self.offset + len(buffer)]
        buffer[: len(data)] = data
        self.offset += len(data)
        return len(data)

    def write(self, data: Any) -> int:
        old, added = self.content.data, bytes(data)
        start = len(old) if self.flags & os.O_APPEND else self.offset
        self.offset = start + len(added)
        self.change(old[:start].ljust(start, b"\0") + added + old[self.offset :])
        return len(added)

    def truncate(self, size: int | None = None) -> int:
        size = self.offset if size is None else size
        self.change(self.content.data[:size].ljust(size, b"\0"))
        return size

    def change(self, data: bytes) -> None:
        if not self.writable():
            raise os_error(errno.EBADF)
        if real_key := self.content.real_key:
            self.disk.earlier.note_change(real_key)
            self.disk.earlier.inherit(self.key, real_key, data[: len(self.content.data)])
            self.content.real_key = None
        self.content.data = data
        if self.flags & (getattr(os, "O_SYNC", 0) | getattr(os, "O_DSYNC", 0)):
            self.content.synced = data
        self.disk.store(self.content)

    def sync(self) -> None:
        self.content.synced = self.content.data
        if self.disk.power_cuts:
            self.disk.store()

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


def encoded(image: dict[str, Any]) -> str:
    """The first line lists each path with its size or its kind. The contents follow."""
    index = {path: one if isinstance(one, bool) else len(one) for path, one in image.items()}
    contents = [one for one in image.values() if isinstance(one, str)]
    return "".join([json.dumps(index), "\n", *contents])


def decoded(state: str) -> dict[str, Any]:
    end = state.index("\n") + 1
    return {
        path: size if isinstance(size, bool) else state[end : (end := end + size)]
        for path, size in json.loads(state[:end]).items()
    }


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
