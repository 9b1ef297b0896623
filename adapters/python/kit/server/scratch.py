"""The process works in a scratch folder, where a path that escapes the kit finds no real file.

`os.getcwd()` still names the project, and the kit resolves all paths that it sees from there.
"""

import atexit
import os
import shutil
import stat
import tempfile
from types import SimpleNamespace

# The kit replaces these later, also where a module has them as variables.
real = SimpleNamespace(open=open, stat=os.stat, listdir=os.listdir, mkdir=os.mkdir, chdir=os.chdir)

root = ""
# Empty until the process has left it.
project = ""


def is_below(path: str, folder: str) -> bool:
    return bool(folder) and (path + os.sep).startswith(folder + os.sep)


def mode_of(path: str) -> int:
    """0 if there is no such file. All paths here are absolute."""
    try:
        return int(real.stat(path).st_mode)
    except OSError, ValueError:
        return 0


def stand_in_for(path: str) -> str:
    """The file of the scratch folder that takes the writes to a real one."""
    return os.path.join(root, "files", path.replace(":", "").replace("?", "").lstrip(os.sep))


def visible(path: str) -> str:
    """The path that a read gets."""
    if root and mode_of(stand_in := stand_in_for(path)) and not stat.S_ISDIR(mode_of(path)):
        return stand_in
    return path


def prepare_stand_in(path: str, needs_content: bool) -> str:
    make_root()
    stand_in = stand_in_for(path)
    make_folders(os.path.dirname(stand_in))
    if needs_content and stat.S_ISREG(mode_of(path)) and not mode_of(stand_in):
        with real.open(path, "rb") as source, real.open(stand_in, "wb") as copy:
            shutil.copyfileobj(source, copy)
    return stand_in


def enter() -> None:
    global project
    make_root()
    here = os.getcwd()
    # It is as deep as the project, so that `../data` stays inside too.
    folder = os.path.join(root, *("_" for _ in here.split(os.sep)))
    make_folders(folder)
    real.chdir(folder)
    project = here


def make_folders(path: str) -> None:
    if not mode_of(path):
        make_folders(os.path.dirname(path))
        real.mkdir(path)


def make_root() -> None:
    global root
    if root:
        return
    # Whitewater removes the folder of this name, even if it has to kill the adapter.
    named = os.environ.get("WHITEWATER_SCRATCH")
    if named and not mode_of(named):
        root = os.path.abspath(named)
        real.mkdir(root, 0o700)
    else:
        root = tempfile.mkdtemp(prefix="whitewater-")


@atexit.register
def remove() -> None:
    if project:
        real.chdir(os.path.dirname(root))  # Windows cannot remove the working directory.
    if root:
        shutil.rmtree(root, ignore_errors=True)
