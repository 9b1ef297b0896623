"""Leads `open` and the functions of `os` to the node's disk. pathlib and shutil build on them."""

import builtins
import errno
import genericpath
import glob
import io
import os
import pathlib
import shutil
import stat
import sys
import tempfile
import time
from collections.abc import Callable
from typing import Any

from ..surroundings import START
from .content import Content
from .disk import FOLDER, WRITES, Disk, OpenFile, key_of
from .interleaving import let_others_in
from .running import FILES, ignore, os_error, program, refuse, replace

MODES = {
    "r": 0,
    "w": os.O_CREAT | os.O_TRUNC,
    "a": os.O_CREAT | os.O_APPEND,
    "x": os.O_CREAT | os.O_EXCL,
}


def open_file(
    file: Any,
    mode: str = "r",
    buffering: int = -1,
    encoding: str | None = None,
    errors: str | None = None,
    newline: str | None = None,
    closefd: bool = True,
    opener: Callable[[Any, int], int] | None = None,
) -> Any:
    disk, kind = program().disk, mode.strip("bt+")
    if kind not in MODES or file == os.devnull:
        return NotImplemented
    flags = MODES[kind] | (os.O_RDWR if "+" in mode else 0 if kind == "r" else os.O_WRONLY)
    if isinstance(file, int):
        number = file
    elif opener or flags & WRITES or key_of(file) in disk.paths:
        let_others_in()
        number = (opener or disk.open)(file, flags)
        let_others_in()
    else:
        return NotImplemented
    if (raw := disk.open_files.get(number)) is None:
        return NotImplemented
    if disk.paths.get(raw.key) is FOLDER:
        raise os_error(errno.EISDIR, file)
    if not closefd:
        refuse("`closefd=False`", FILES)
    raw.name, raw.mode = file if isinstance(file, int) else os.fspath(file), mode
    if buffering == 0:
        return raw
    buffer: Any = (
        io.BufferedRandom
        if "+" in mode
        else io.BufferedReader
        if kind == "r"
        else io.BufferedWriter
    )
    buffered = buffer(raw, buffering if buffering > 1 else 8192)
    if "b" in mode:
        return buffered
    if sys.platform == "win32" and newline is None and raw.writable():
        newline = "\n"  # A node stores the same bytes on every system.
    text = io.TextIOWrapper(buffered, encoding or "utf-8", errors, newline, buffering == 1)
    vars(text)["mode"] = mode
    return text


def status_of(found: Content | bool) -> os.stat_result:
    kind, size = (stat.S_IFDIR, 0) if isinstance(found, bool) else (stat.S_IFREG, len(found.data))
    at = START * 10**9 if isinstance(found, bool) else found.modified_ns
    more: dict[str, float] = {}
    if sys.platform != "win32":
        more.update(st_blksize=4096, st_blocks=-(-size // 512))
    for one in "amc":
        more.update({f"st_{one}time_ns": at, f"st_{one}time": at / 10**9})
    return os.stat_result((kind | 0o755, id(found), 0, 1, 0, 0, size, *[at // 10**9] * 3), more)


def set_times(disk: Disk, path: Any, times: Any = None, *, ns: Any = None, **named: Any) -> None:
    found = disk.open_files[path].content if path in disk.open_files else disk.get(path)
    if isinstance(found, Content):
        found.modified_ns = ns[1] if ns else round(times[1] * 10**9) if times else time.time_ns()


def require_file(disk: Disk, path: Any, *values: Any, **named: Any) -> None:
    if not isinstance(path, int):
        disk.get(path)


def at_offset(function: Callable[..., Any]) -> Callable[..., Any]:
    def call(file: OpenFile, value: Any, offset: int) -> Any:
        before = file.offset
        file.seek(offset)
        try:
            return function(file, value)
        finally:
            file.offset = before

    return call


def slow(function: Callable[..., Any]) -> Callable[..., Any]:
    def call(*values: Any, **named: Any) -> Any:
        let_others_in()
        return function(*values, **named)

    return call


def write_all(file: OpenFile, buffers: Any) -> int:
    return file.write(b"".join(buffers))


def allocate(file: OpenFile, offset: int, size: int) -> None:
    file.truncate(max(len(file.content.data), offset + size))


def stat_path(disk: Disk, path: Any, follow_symlinks: bool = True) -> Any:
    if isinstance(path, int):
        return os.fstat(path)
    return status_of(disk.get(path)) if key_of(path) in disk.paths else NotImplemented


def truncate(disk: Disk, path: Any, length: int) -> None:
    with open(path, "r+b") as file:
        file.truncate(length)


class FolderEntry:
    def __init__(self, folder: Any, name: str) -> None:
        self.name = name
        self.path: str = os.path.join(folder, name)

    def __fspath__(self) -> str:
        return self.path

    def stat(self, follow_symlinks: bool = True) -> os.stat_result:
        return os.stat(self.path)

    def is_dir(self, follow_symlinks: bool = True) -> bool:
        return os.path.isdir(self.path)

    def is_file(self, follow_symlinks: bool = True) -> bool:
        return os.path.isfile(self.path)

    def is_symlink(self) -> bool:
        return False

    is_junction = is_symlink


class Scan:
    def __init__(self, disk: Disk, path: Any = ".") -> None:
        self.entries = (FolderEntry(path, name) for name in disk.listdir(path))

    def __next__(self) -> FolderEntry:
        return next(self.entries)

    def __iter__(self) -> Any:
        return self

    __enter__ = __iter__
    __exit__ = close = ignore


def rmtree(path: Any, ignore_errors: bool = False, *values: Any, **named: Any) -> None:
    """The real function goes by descriptors of folders."""
    if ignore_errors and not os.path.isdir(path):
        return
    for entry in os.scandir(path):
        if entry.is_dir():
            rmtree(entry.path)
        else:
            os.remove(entry.path)
    os.rmdir(path)


BY_PATH: dict[str, Callable[..., Any]] = {
    "open": lambda disk, path, flags, mode=0: disk.open(path, flags),
    "stat lstat": stat_path,
    "access": lambda disk, path, mode, **named: bool(disk.find(path)),
    "mkdir": Disk.mkdir,
    "listdir": Disk.listdir,
    "scandir": Scan,
    "remove unlink": Disk.remove,
    "rmdir": Disk.rmdir,
    "rename replace": slow(Disk.rename),
    "truncate": truncate,
    "utime": set_times,
    "chmod chflags": require_file,
    "sync": Disk.sync_all,
    "listxattr": lambda *values, **named: [],
}
BY_DESCRIPTOR: dict[str, Callable[..., Any]] = {
    "read": OpenFile.read,
    "readinto": OpenFile.readinto,
    "write": OpenFile.write,
    "writev": write_all,
    "pread": at_offset(OpenFile.read),
    "pwrite": at_offset(OpenFile.write),
    "posix_fallocate": allocate,
    "dup dup2 readv preadv pwritev": lambda *values: refuse("this use of a descriptor", FILES),
    "lseek": OpenFile.seek,
    "ftruncate": OpenFile.truncate,
    "fsync fdatasync": slow(OpenFile.sync),
    "fstat": lambda file: status_of(file.content),
    "close": OpenFile.close,
    "fchmod posix_fadvise": ignore,
}


def by_path(function: Callable[..., Any]) -> Callable[..., Any]:
    def call(*values: Any, dir_fd: int | None = None, **named: Any) -> Any:
        if dir_fd is not None:
            refuse("`dir_fd`", FILES)
        return function(program().disk, *values, **named)

    return call


def by_descriptor(function: Callable[..., Any]) -> Callable[..., Any]:
    def call(fd: Any, *values: Any, **named: Any) -> Any:
        file = program().disk.open_files.get(fd if isinstance(fd, int) else fd.fileno())
        return NotImplemented if file is None else function(file, *values)

    return call


def install() -> None:
    tempfile.gettempdir()  # Its first call writes a file.
    replace(builtins, "open", open_file)
    replace(io, "open", open_file)
    replace(shutil, "rmtree", rmtree)
    # `Path.copy` would give the descriptors to the system.
    replace(pathlib, "copyfileobj", shutil.copyfileobj)
    for table, wrap in ((BY_PATH, by_path), (BY_DESCRIPTOR, by_descriptor)):
        for names, function in table.items():
            for name in names.split():
                replace(os, name, wrap(function))
    # A `NamedTemporaryFile` has kept the real function, as the default of a parameter.
    vars(tempfile)["_TemporaryFileCloser"].cleanup.__defaults__ = (os.name == "nt", os.unlink)
    install_for_system()


def install_for_system() -> None:
    """Replaces the native functions that bypass `os`."""
    if sys.platform == "win32":
        import msvcrt

        for name in ("exists", "lexists", "isfile", "isdir"):
            replace(os.path, name, getattr(genericpath, name))
        vars(glob)["_StringGlobber"].lexists = staticmethod(os.path.lexists)
        if plain_copy := vars(pathlib.Path).get("_copy_from_file_fallback"):
            kind: Any = pathlib.Path
            kind._copy_from_file = plain_copy
        replace(msvcrt, "locking", by_descriptor(ignore))
    else:
        import fcntl

        for name in ("flock", "lockf"):
            replace(fcntl, name, by_descriptor(ignore))

        # macOS has its own ways to sync and to copy.
        def control(file: OpenFile, command: int, *values: Any) -> Any:
            if command != getattr(fcntl, "F_FULLFSYNC", None):
                return NotImplemented
            file.sync()
            return 0

        replace(fcntl, "fcntl", by_descriptor(control))
        vars(shutil)["_HAS_FCOPYFILE"] = False
