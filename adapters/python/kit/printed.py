"""What a node prints or logs.

All of it goes to standard error at once, where it outlasts a crash. In a traced run, it also goes
into the node's `log`.
"""

import io
import os
import sys
from typing import Any, TextIO

# Of what a node prints in one call, the end is kept.
LENGTH_MAX = 1 << 16


class Printer:
    """Takes the place of `sys.stdout` and `sys.stderr`."""

    def __init__(self, stream: TextIO) -> None:
        self.stream = stream
        self.is_listening = False
        self.printed = ""

    def write(self, text: str) -> int:
        count = self.stream.write(text)
        if self.is_listening:
            self.printed += text
            if len(self.printed) > 2 * LENGTH_MAX:
                self.printed = end_of(self.printed)
        return count

    def writelines(self, lines: list[str]) -> None:
        self.write("".join(lines))

    def __getattr__(self, name: str) -> Any:
        return getattr(self.stream, name)

    def install(self) -> None:
        """Keeps standard output free for answers. A log handler keeps the stream that it found."""
        if isinstance(self.stream, io.TextIOWrapper):
            # On Windows, a pipe would get the local code page.
            self.stream.reconfigure(encoding="utf-8", errors="backslashreplace", newline="\n")
        if logging := sys.modules.get("logging"):
            for logger in [logging.root, *logging.root.manager.loggerDict.values()]:
                for handler in getattr(logger, "handlers", []):
                    if vars(handler).get("stream") in (sys.stdout, sys.stderr):
                        handler.stream = self
        sys.stdout = sys.stderr = self

    def add_to(self, answer: dict[str, Any]) -> dict[str, Any]:
        """Stops listening, and adds what was printed."""
        text, self.printed, self.is_listening = self.printed, "", False
        lines = [line for line in end_of(text).split("\n") if line.strip()]
        return {**answer, "log": [*answer.get("log", []), *lines]} if lines else answer


def end_of(text: str) -> str:
    if len(text) <= LENGTH_MAX:
        return text
    return "(the start of a long output is left out)\n" + text[-LENGTH_MAX:]


printer = Printer(sys.stderr)

# Whitewater sets this for the programs that it starts. A library may print as it is loaded.
if "WHITEWATER_PRINTED" in os.environ:
    printer.install()
