"""What an exception means: a refusal, a storage error, a panic, or a bug in the adapter or the kit."""

import dis
import inspect
import os
import sys
import traceback
from collections.abc import Collection
from types import TracebackType
from typing import Any

from .stacks import KIT, is_foreign, stack_at

# What Python raises at a mistake in a line. Other errors may come from a library in native code,
# which leaves no frame.
MISTAKES = (AttributeError, LookupError, NameError, TypeError, ValueError, ZeroDivisionError)


class Refusal(Exception):
    """Raise it if the library rejects a call, or cannot start. It must have changed nothing."""


class StorageError(OSError):
    """For your storage to raise after the call `failStorage`. The library may give up then."""


class Misuse(TypeError):
    """The adapter lacks something that the kit needs."""


def call_adapter(function: Any, name: str, /, **arguments: Any) -> Any:
    """Calls the adapter's function `name`. It gets the arguments by position."""
    try:
        return function(*arguments.values())
    except TypeError:
        check_signature(function, name, *arguments)
        raise


def check_signature(function: Any, name: str, *parameters: str) -> None:
    """Raises `Misuse` if the adapter's function `name` cannot take these arguments.

    Python raises that `TypeError` in the caller, so it would pass for an accident in the kit.
    """
    expected = f"the kit calls `{name}({', '.join(parameters)})`"
    if not callable(function):
        raise Misuse(f"{expected}, but `{name}` is no function: {function!r:.100}") from None
    try:
        signature = inspect.signature(function)
    except ValueError:  # A built-in function may have none.
        return
    try:
        signature.bind(*parameters)
    except TypeError:
        code = getattr(function, "__code__", None)
        place = f" at {os.path.basename(code.co_filename)}:{code.co_firstlineno}" if code else ""
        given = f"`{name}({', '.join(signature.parameters)})`{place}"
        raise Misuse(f"{expected}, but the adapter has {given}") from None


def answer_to(error: BaseException, adapter_files: Collection[str]) -> dict[str, Any]:
    """The answer to a call that raised."""
    causes = [error]
    while causes[-1].__cause__ is not None and causes[-1].__cause__ not in causes:
        causes.append(causes[-1].__cause__)
    if any(isinstance(cause, StorageError) for cause in causes):
        return {"stopped": described(error, frames_of(error))}
    traceback.print_exception(type(error), error, error.__traceback__)
    root = causes[-1]
    if isinstance(root, Misuse):
        return {"adapterError": str(root)}
    if is_of_adapter(causes, adapter_files):
        return {"adapterError": described(root, foreign_frames_of(root))}
    if is_of_kit(causes):
        return {"adapterError": described(root, frames_of(root)), "inKit": True}
    answer = {"panic": described(error, frames_of(error))}
    # The root cause is the most exact, unless only the adapter or Python has a part in it.
    for cause in reversed(causes):
        places = [(frame.tb_frame, frame.tb_lineno) for frame in reversed(frames_of(cause))]
        if stacks := stack_at("panic", places):
            return {**answer, "stacks": stacks}
    return answer


def is_of_kit(causes: list[BaseException]) -> bool:
    """Whether the root cause is an accident in the kit, with no other code involved.

    If the server has called the kit, the real function might have raised the same error.
    """
    frames = frames_of(causes[-1])
    if not frames or any(map(foreign_frames_of, causes)) or not isinstance(causes[-1], MISTAKES):
        return False
    return file_of(frames[-1]).startswith(KIT) and not is_raised_at(frames[-1])


def is_raised_at(frame: TracebackType) -> bool:
    """Whether the frame is at a `raise` statement."""
    return frame.tb_frame.f_code.co_code[frame.tb_lasti] == dis.opmap["RAISE_VARARGS"]


def is_of_adapter(causes: list[BaseException], files: Collection[str]) -> bool:
    """Whether the root cause is the adapter's. If unsure, it blames the library."""
    root = causes[-1]
    frames = foreign_frames_of(root)
    if not frames or file_of(frames[-1]) not in files:
        return False
    handled = foreign_frames_of(root.__context__) if root.__context__ else []
    if handled and file_of(handled[-1]) not in files:
        return False  # It failed while it handled an exception of the library.
    last = frames[-1]
    if is_raised_at(last):
        # A callback that raises on purpose tells the library something, such as "no such entry".
        return all(file_of(one) in files for cause in causes for one in foreign_frames_of(cause))
    return last.tb_next is not None or isinstance(root, MISTAKES)


def file_that_defines(start: object) -> list[str]:
    module = sys.modules.get(getattr(start, "__module__", ""))
    file = getattr(module, "__file__", None)
    return [] if file is None else [file]


def frames_of(error: BaseException) -> list[TracebackType]:
    frames, frame = [], error.__traceback__
    while frame is not None:
        frames.append(frame)
        frame = frame.tb_next
    return frames


def foreign_frames_of(error: BaseException) -> list[TracebackType]:
    """Those of the adapter and the library."""
    return [frame for frame in frames_of(error) if is_foreign(file_of(frame))]


def file_of(frame: TracebackType) -> str:
    return str(frame.tb_frame.f_globals.get("__file__"))


def described(error: BaseException, frames: list[TracebackType]) -> str:
    """The error, and the last of these places."""
    places = [
        f"at {os.path.basename(frame.tb_frame.f_code.co_filename)}:{frame.tb_lineno}"
        for frame in frames[-1:]
    ]
    return " ".join([f"{type(error).__name__}: {error}", *places])
