"""Finds the messages in what a node writes to a bare connection, or sends as a datagram.

So each can travel in a segment of its own, with its fields. The bytes and their order stay as they
are. Whitewater does the naming.
"""

import json
import re
from collections.abc import Callable, Iterator, Mapping
from enum import Enum
from typing import Any

from . import running

BLANKS = b" \t\r\n"
QUOTED_BYTES_MAX = 200
# No server takes so many ticks with writes for one message.
WAITS_MAX = 20
# A whole text, or else a bracket, or the start of a text that has no end yet.
JSON_TOKEN = re.compile(rb'"[^"\\]*(?:\\.[^"\\]*)*"|[][{}"]', re.DOTALL)


class Incomplete(BaseException):
    """The rest of the message has not been written yet. It passes an `except Exception`."""


class Stream:
    """What one side has written, from the start of its next message. It reads like a binary file."""

    def __init__(self, decode: Decode | None, port: int, from_dialer: bool, route: str) -> None:
        # The port that was dialed, and which side has written the bytes.
        self.port = port
        self.from_dialer = from_dialer
        self.decode = decode
        self.route = route
        self.data = b""
        self.at = self.messages = 0
        self.has_ended = self.is_starved = self.is_ignored = False
        # The ticks in which the next message has been found incomplete.
        self.waits: set[int] = set()

    def read(self, size: int = -1) -> bytes:
        """Without a size, all bytes until the writer closes."""
        end = self.at + size if size >= 0 else len(self.data) + 1
        if end > len(self.data) and not self.has_ended:
            self.is_starved = True
            raise Incomplete
        part = self.data[self.at : end]
        self.at += len(part)
        return part

    def readline(self) -> bytes:
        end = self.data.find(b"\n", self.at)
        return self.read(end + 1 - self.at if end >= 0 else -1)

    # The rest is for the kit.

    def cut(self, data: bytes, is_last: bool, tick: int) -> Iterator[tuple[bytes, str | None]]:
        """Splits a write after each message and its blanks. The last piece has no fields."""
        if not self.is_ignored:
            self.data, self.has_ended = self.data + data, is_last
        while not self.is_ignored and self.data.lstrip(BLANKS):
            self.at, self.is_starved = 0, False
            fields = self.next_decoded(self.decode) if self.decode else self.next_json()
            if self.is_starved:
                self.waits.add(tick)
            if len(self.waits) > WAITS_MAX:
                self.fail(f"it still waits for more bytes after writes in {WAITS_MAX} ticks")
            if not self.at:
                break
            self.data, self.waits = self.data[self.at :], set()
            if fields is not None:
                end = max(0, len(data) - len(self.data.lstrip(BLANKS)))
                yield data[:end], fields
                data = data[end:]
                self.messages += 1
        yield data, None

    def next_json(self) -> str | None:
        """Needs no line ends. It gives up on a connection that has anything else, such as HTTP."""
        if not self.data.lstrip(BLANKS).startswith((b"{", b"[")):
            self.is_ignored = True
            return None
        depth = 0
        for token in JSON_TOKEN.finditer(self.data):
            if token[0] == b'"':
                break
            depth += (token[0] in b"{[") - (token[0] in b"}]")
            if depth == 0:
                self.at = token.end()
                try:
                    return json_of(self.data[: self.at])
                except ValueError:  # As from `str(message)`.
                    self.is_ignored = True
                    break
        return None

    def next_decoded(self, decode: Decode) -> str | None:
        try:
            message = decode(self)
            if message is None or self.is_starved:
                self.is_ignored = not (self.at or self.is_starved)
                return None
            if not self.at:
                raise ValueError("it returns a message without reading a byte")
            return json_of(message)
        except (Exception, Incomplete) as error:  # noqa: BLE001
            if not self.is_starved:
                self.fail(f"{type(error).__name__}: {error}")
            return None
        finally:
            if self.is_starved:
                self.at = 0

    def fail(self, reason: str) -> None:
        self.is_ignored = True
        left = len(self.data) - QUOTED_BYTES_MAX
        more = f" and {left} more bytes" if left > 0 else ""
        running.fail(
            f"the adapter's `decode` cannot read message {self.messages + 1} {self.route}: "
            f"{reason}; the bytes are {self.data[:QUOTED_BYTES_MAX]!r}{more}; "
            "read one message as the server does, "
            "or return None without reading to ignore this stream"
        )


Decode = Callable[[Stream], Any]


def json_of(message: object) -> str:
    """Takes bytes and texts for JSON."""
    return json.dumps(plain(json.loads(message) if isinstance(message, (bytes, str)) else message))


def plain(value: Any, depth: int = 0) -> Any:
    """Wraps an object's attributes in the name of its class, which may name the RPC."""
    if isinstance(value, Enum):
        return value.name
    if value is None or isinstance(value, (str, int)):
        return value
    if depth > 6 or isinstance(value, (bytes, float)):
        return "..."
    if isinstance(value, Mapping):
        return {str(key): plain(item, depth + 1) for key, item in value.items()}
    if isinstance(value, (list, tuple, set)) and not hasattr(value, "_fields"):
        return [plain(item, depth + 1) for item in value]
    names = getattr(value, "_fields", None) or getattr(value, "__slots__", ())
    fields = {name: getattr(value, name, None) for name in names}
    return {type(value).__name__: plain({**fields, **getattr(value, "__dict__", {})}, depth + 1)}
