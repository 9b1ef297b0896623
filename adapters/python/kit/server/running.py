"""Which node is running, and how the kit replaces a function of Python for that node."""

import functools
import os
import sys
import traceback
from collections.abc import Callable, Iterable
from types import BuiltinFunctionType, FrameType
from typing import TYPE_CHECKING, Any, NoReturn

from ..errors import Misuse
from ..stacks import is_foreign

if TYPE_CHECKING:
    from .program import Program

SOCKETS = "the Python kit carries only plain TCP, UDP and unary gRPC"
THREADS = "a node is one process"
FILES = "a node has only plain files and folders"

# The program whose modules and globals are in place.
entered: Program | None = None
# The same program, or None while Python loads a module that all nodes share.
current: Program | None = None

adapter_files: set[str] = set()
# The nodes for which the running thread has begun an import, innermost last.
importers: list[Any] = []


def program() -> Program:
    if current is None:
        raise Misuse("no node is running: call this within the function that `connect` gets")
    return current


def switch_to(other: Program | None) -> None:
    global current, entered
    if other is not entered:
        if entered:
            entered.leave()
        if other:
            other.enter()
        current = entered = other


def replace(owner: object, name: str, simulated: Callable[..., Any]) -> None:
    """Nodes get `simulated`, which returns `NotImplemented` to use the real function after all."""
    real = getattr(owner, name, None)
    if real is None:
        return

    @functools.wraps(real)
    def either(*values: Any, **named: Any) -> Any:
        result = simulated(*values, **named) if current else NotImplemented
        return real(*values, **named) if result is NotImplemented else result

    # A built-in function does not become a method when a class keeps it, and nor does a `Builtin`.
    is_builtin = isinstance(real, (BuiltinFunctionType, Builtin))
    setattr(owner, name, Builtin(either) if is_builtin else either)


class Builtin:
    def __init__(self, function: Callable[..., Any]) -> None:
        functools.update_wrapper(self, function)
        self.function = function

    def __call__(self, /, *values: Any, **named: Any) -> Any:
        return self.function(*values, **named)


def ignore(*values: Any, **named: Any) -> None:
    pass


def refuse(what: str, limit: str) -> NoReturn:
    fail(f"{what} is not simulated, at {place()}: {limit} (see docs/connecting.md)")


def fail(message: str) -> NoReturn:
    """Ends the call with an adapter error, even if the server catches the exception."""
    error = Misuse(message)
    if entered:
        entered.loop.fail(error)
    raise error


def is_of_user(file: str) -> bool:
    return is_foreign(file) and not file.startswith("<")


def calling_files() -> list[str]:
    """Those of the adapter, the server and packages, innermost first."""
    files = (frame.f_code.co_filename for frame, _ in traceback.walk_stack(sys._getframe()))
    return list(filter(is_of_user, files))


def is_in_adapter() -> bool:
    """A package, such as a writer of YAML, counts as its caller."""
    return next((one for one in calling_files() if "-packages" not in one), "") in adapter_files


def place() -> str:
    return place_of(traceback.walk_stack(sys._getframe()))


def place_of(places: Iterable[tuple[FrameType, int]]) -> str:
    """The first of these lines in the server's own code, or else in a package."""
    lines = [(frame.f_code.co_filename, line) for frame, line in places]
    lines = [(file, line) for file, line in lines if is_of_user(file)]
    lines.sort(key=lambda one: "-packages" in one[0])
    return f"{os.path.basename(lines[0][0])}:{lines[0][1]}" if lines else "a task of asyncio"


def os_error(code: int, *path: Any) -> OSError:
    return OSError(code, os.strerror(code), *path)
