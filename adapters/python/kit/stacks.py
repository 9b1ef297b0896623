"""Where the library is in its own code."""

import os
import sys
import traceback
from collections.abc import Collection, Iterable
from types import FrameType
from typing import Literal

from .messages import Frame, Stack, Violation

KIT = os.path.dirname(__file__) + os.sep
STANDARD_LIBRARY = os.path.dirname(os.__file__) + os.sep
# A framework can put many frames between a server's own code and the kit.
FRAMES_MAX = 48

Occasion = Literal["send", "store", "apply", "panic"]

# The files of the adapter that is running.
adapter_files: Collection[str] = ()


def stack_at(at: Occasion, places: Iterable[tuple[FrameType, int]]) -> list[Stack]:
    """For `stacks`, from frames and their lines, innermost first. Empty if none is the library's."""
    frames = frames_in(places, adapter_files)
    return [{"at": at, "frames": frames}] if frames else []


def violation(rule: str, message: str) -> Violation:
    """For `violations`, with the stack. The rule has a name such as `applies-in-order`."""
    frames = frames_in(traceback.walk_stack(sys._getframe()), ())
    return {"rule": rule, "message": message, "frames": frames}


def frames_in(places: Iterable[tuple[FrameType, int]], left_out: Collection[str]) -> list[Frame]:
    frames: list[Frame] = []
    for frame, line in places:
        file, code = frame.f_globals.get("__file__"), frame.f_code
        if file is not None and is_foreign(file) and file not in left_out:
            # Without the class of a method, because lists of known bugs have these names.
            name = f"{frame.f_globals.get('__name__')}.{code.co_name}"
            frames.append({"function": name, "file": code.co_filename, "line": line or 0})
    return frames[:FRAMES_MAX]


def is_foreign(file: str) -> bool:
    """Whether it is the adapter's or the library's."""
    is_standard = file.startswith(STANDARD_LIBRARY) and "-packages" + os.sep not in file
    return not is_standard and not file.startswith(KIT)
