"""The real file functions, which lie beneath those of a node.

A node only reads through them. While no node runs, as when a shared package loads, only the
adapter's own lines may change real files. What others write goes to the scratch folder.
"""

import functools
import io
import os
import shutil
import stat
import sys
import tempfile
import traceback
from collections.abc import Callable
from types import ModuleType
from typing import Any

from ..stacks import is_foreign
from . import earlier, running, scratch
from .disk import WRITES, key_of
from .running import Builtin, refuse

# What functions of `os` do with their paths, by the parameters' names. "write" needs no old content,
# "update" does, and "change" moves, removes or alters what is there.
USES = {
    "stat lstat access listdir scandir readlink statvfs listxattr getxattr": {"path": "examine"},
    "open": {"path": "open"},
    "mkdir": {"path": "mkdir"},
    "mkfifo mknod": {"path": "write"},
    "remove unlink rmdir truncate chmod chown lchown chflags utime": {"path": "change"},
    "setxattr removexattr": {"path": "change"},
    "rename replace link symlink": {"src": "change", "dst": "write"},
}
STREAMS = (os.devnull, "/dev/stdout", "/dev/stderr", "/dev/tty")
# These write their own files, and none of the server's.
TOOLS = ("coverage", "cProfile", "tempfile", "debugpy", "pydevd", "_pydev_bundle", "_pydevd_bundle")

# The real files and folders that the adapter or a tool has created.
owned: set[str] = set()


def trusted_caller() -> str | None:
    """One of `TOOLS`, "bytecode" for Python's cache, "adapter", or None for any other code."""
    for frame, _ in traceback.walk_stack(sys._getframe()):
        code = frame.f_code
        package: str = getattr(frame.f_globals.get("__spec__"), "name", "").partition(".")[0]
        if package in TOOLS:
            return package
        if code.co_name == "set_data" and "importlib" in code.co_filename:
            return "bytecode"
        if running.is_of_user(code.co_filename):
            return "adapter" if code.co_filename in running.adapter_files else None
    return None


def may_change(path: str) -> bool:
    folder, caller = os.path.dirname(path), trusted_caller()
    if caller == "tempfile":
        return tempfile.tempdir in (None, folder)
    return caller is not None and scratch.visible(folder) == folder


def is_free(path: str) -> bool:
    return any(scratch.is_below(path, one) for one in (scratch.root, *owned))


def locate(name: Any, use: str) -> Any:
    """The path that the real function gets instead."""
    if not isinstance(name, (str, bytes, os.PathLike)) or os.fsdecode(name) in ("", *STREAMS):
        return name
    path = os.path.abspath(os.fsdecode(name))
    found = destination_of(path, use)
    if found == path:
        # Unlike `abspath`, this leaves a `..` after a link to the system.
        found = os.path.join(scratch.project, os.fsdecode(name))
    return os.fsencode(found) if isinstance(name, bytes) else found


def destination_of(path: str, use: str) -> str:
    visible = scratch.visible(path)
    if use == "examine" or is_free(path):
        return visible
    mode = scratch.mode_of(path) if visible == path else 0
    if use in ("read", "update") and stat.S_ISREG(mode):
        note_read(path)
    # The audit refuses a change by a node.
    if use == "read" or running.current or (use == "mkdir" and mode):
        return visible
    if visible == path and may_change(path):
        if not mode and "__pycache__" not in path:
            owned.add(path)
        return path
    if use == "change" and mode:
        refuse_change(path)
    return scratch.prepare_stand_in(path, use == "update")


def note_read(path: str) -> None:
    if not is_foreign(path) or "-packages" + os.sep in path or path.endswith((".py", ".pyc")):
        return
    if path.startswith(("/proc/", "/sys/")) or os.path.basename(path) == "mime.types":
        return
    if running.current:
        running.current.disk.earlier.note_read(key_of(path))
    elif not trusted_caller():
        earlier.read_outside.setdefault(path, running.place())


def refuse_change(path: str) -> None:
    what = f"a change of the real {key_of(path)} outside a node"
    refuse(what, "move it away, or let a node load this module, as with `fresh_packages`")


def audit(event: str, values: tuple[Any, ...]) -> None:
    """Catches a real function that was kept where `install` does not look, such as in a class."""
    if running.current or event not in (
        "open",
        "os.remove",
        "os.rename",
        "os.rmdir",
        "os.truncate",
    ):
        return
    if event == "open" and not values[2] & WRITES:
        return
    # The tree has been checked, and its parts are named from descriptors.
    if any(
        frame.f_globals is vars(shutil) and frame.f_code.co_name.startswith("_rmtree_safe")
        for frame, _ in traceback.walk_stack(sys._getframe())
    ):
        return
    for name in values[: 2 if event == "os.rename" else 1]:
        if isinstance(name, int) or os.fsdecode(name) in STREAMS:
            continue
        path = os.path.abspath(os.fsdecode(name))
        if not is_free(path) and not trusted_caller():
            refuse_change(path)


def use_of(how: object) -> str:
    """From the flags or the mode of `open`."""
    if isinstance(how, int):
        if how & os.O_CREAT and how & (os.O_TRUNC | os.O_APPEND | os.O_EXCL):
            return "write"
        return "update" if how & WRITES else "read"
    return "write" if set(str(how)) & set("wax") else "update" if "+" in str(how) else "read"


def guarded(real: Callable[..., Any], uses: dict[str, str]) -> Builtin:
    @functools.wraps(real)
    def call(*given: Any, **named: Any) -> Any:
        if any(named.get(one) for one in ("opener", "dir_fd", "src_dir_fd", "dst_dir_fd")):
            return real(*given, **named)
        values = list(given)
        if real.__name__ in ("listdir", "scandir") and not named and given in ((), (None,)):
            values = ["."]
        # The caller sees the names that it gave, so that a run is the same in every folder.
        names = {}
        for at, (parameter, use) in enumerate(uses.items()):
            if use == "open":
                use = use_of(given[1] if given[1:] else named.get("flags", named.get("mode", "r")))
            name: Any = values[at] if at < len(values) else named.get(parameter)
            if (found := locate(name, use)) is name:
                continue
            names[found] = os.fspath(name)
            if at < len(values):
                values[at] = found
            else:
                named[parameter] = found
        try:
            result = real(*values, **named)
        except OSError as error:
            if error.filename in names:
                error.filename = names[error.filename]
            raise
        if isinstance(result, io.IOBase):
            raw: Any = getattr(result, "buffer", result)
            raw = getattr(raw, "raw", raw)
            raw.name = names.get(raw.name, raw.name)
        return result

    return Builtin(call)


class AnyFileIO(type):
    def __instancecheck__(cls, instance: object) -> bool:
        return type.__instancecheck__(cls.__mro__[1] if cls is FileIO else cls, instance)


class FileIO(io.FileIO, metaclass=AnyFileIO):  # type: ignore[metaclass]
    def __init__(self, file: Any, mode: str = "r", *values: Any, **named: Any) -> None:
        super().__init__(locate(file, use_of(mode)), mode, *values, **named)
        self.name = file


def install() -> None:
    getcwd, abspath = os.getcwd, os.path.abspath
    others: dict[int, Any] = {
        id(open): guarded(open, {"file": "open"}),
        id(shutil.rmtree): guarded(shutil.rmtree, {"path": "change"}),
        id(getcwd): Builtin(lambda: scratch.project or getcwd()),
        id(os.getcwdb): Builtin(lambda: os.fsencode(os.getcwd())),
    }
    for names, uses in USES.items():
        for name in names.split():
            if real := getattr(os, name, None):
                others[id(real)] = guarded(real, uses)
    if sys.platform == "win32":
        # There, these ask the system and not `os`.
        others[id(abspath)] = lambda path: abspath(from_project(path))
        for name in ("exists", "lexists", "isfile", "isdir", "islink"):
            real = getattr(os.path, name)
            if isinstance(real, type(getcwd)):
                others[id(real)] = guarded(real, {"path": "examine"})
        import _winapi

        vars(_winapi).pop("CopyFile2", None)
    # A module may have its own name for a function, as after `from os import stat`.
    for module in list(sys.modules.values()):
        if type(module) is ModuleType:
            variables = vars(module)
            variables.update({n: others[id(v)] for n, v in variables.items() if id(v) in others})
    for able in (os.supports_fd, os.supports_dir_fd, os.supports_follow_symlinks):
        able.update([others[id(one)] for one in able if id(one) in others])
    vars(io)["FileIO"] = FileIO
    install_for_libraries()
    sys.addaudithook(audit)


def from_project(path: Any) -> Any:
    name = os.fspath(path)
    folder: Any = os.fsencode(scratch.project) if isinstance(name, bytes) else scratch.project
    return os.path.join(folder, name)


def install_for_libraries() -> None:
    """Lets ctypes find a library such as `./codec.so`. A bare name is left to the system."""
    try:
        import ctypes
    except ImportError:
        return
    load = ctypes.CDLL.__init__

    def load_from_project(self: Any, name: Any, *values: Any, **named: Any) -> None:
        load(self, from_project(name) if name and os.path.dirname(name) else name, *values, **named)

    ctypes.CDLL.__init__ = load_from_project  # type: ignore[method-assign]
