"""The bytes of one file, whatever its names, and the text in which Whitewater keeps all files."""

import json
from typing import Any

from ..surroundings import START

# An offset with the Latin-1 text that is written there, or a new size with None.
Change = tuple[int, str | None]

MORE = "\n\0"


class Content:
    def __init__(self, data: bytes = b"", real_key: str | None = None) -> None:
        self.data = self.synced = data
        # What leads from `synced` to `data`. Only a `Journal` notes it.
        self.changes: list[Change] = []
        self.modified_ns = START * 10**9
        # The real file that has this content, until the node changes it.
        self.real_key = real_key


def changed(old: bytes, change: Change) -> bytes:
    at, text = change
    before = old[:at].ljust(at, b"\0")
    return before if text is None else before + text.encode("latin-1") + old[at + len(text) :]


def encoded(image: dict[str, Any], more: dict[str, Any]) -> str:
    """The first line lists each path with its size or its kind. The contents follow, then `more`."""
    index = {path: one if isinstance(one, bool) else len(one) for path, one in image.items()}
    contents = [one for one in image.values() if isinstance(one, str)]
    return "".join([json.dumps(index), "\n", *contents, MORE + json.dumps(more) if more else ""])


def decoded(state: str) -> tuple[dict[str, Any], dict[str, Any]]:
    end = state.index("\n") + 1
    image = {
        path: size if isinstance(size, bool) else state[end : (end := end + size)]
        for path, size in json.loads(state[:end]).items()
    }
    return image, json.loads(state[end + len(MORE) :] or "{}")
