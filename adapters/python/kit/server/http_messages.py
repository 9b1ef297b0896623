"""Finds the end of an HTTP/1 message among a connection's bytes, and the fields that it carries.

All text is Latin-1. The server's own libraries get the bytes unchanged.
"""

import contextlib
import json
import re
import zlib
from typing import NamedTuple
from urllib.parse import parse_qsl

REQUEST_LINE = re.compile(r"(?:POST|PUT|GET|PATCH|DELETE) (/[^ ?]*)\??(\S*) HTTP/1\.[01]\r\n")
STATUS_LINE = re.compile(r"HTTP/1\.[01] (\d{3})")
LENGTH = re.compile(r"\ncontent-length:\s*(\d+)")
CHUNKED = re.compile(r"\ntransfer-encoding:.*chunked")
CHUNK = re.compile(r"([0-9a-fA-F]+).*\r\n")


class Parsed(NamedTuple):
    # In lower case.
    head: str
    body: str
    size: int
    # 0 for a request.
    status: int


def parse(text: str, has_ended: bool = False) -> Parsed | None:
    """The first message, or None while it is incomplete."""
    start = text.find("\r\n\r\n") + 4
    if start < 4:
        return None
    head = text[:start].lower()
    status = int(line[1]) if (line := STATUS_LINE.match(text)) else 0
    if CHUNKED.search(head):
        chunks: list[str] = []
        while chunk := CHUNK.match(text, start):
            if not (size := int(chunk[1], 16)):
                end = text.find("\r\n\r\n", chunk.end() - 2)
                return Parsed(head, "".join(chunks), end + 4, status) if end >= 0 else None
            chunks.append(text[chunk.end() : chunk.end() + size])
            start = chunk.end() + size + 2
        return None
    if length := LENGTH.search(head):
        end = start + int(length[1])
    elif status in (0, 204, 304):
        end = start
    elif has_ended:
        end = len(text)
    else:
        return None
    return Parsed(head, text[start:end], end, status) if end <= len(text) else None


def fields_of(message: Parsed, query: str = "") -> str | None:
    """As JSON, from a body in JSON or a form, and from the query. None if it has none of those."""
    data = message.body.encode("latin-1")
    if "\ncontent-encoding:" in message.head:
        with contextlib.suppress(zlib.error):
            data = zlib.decompress(data, 32 + zlib.MAX_WBITS)  # With either header.
    text = data.decode(errors="replace")
    try:
        fields = json.loads(text)
        if isinstance(fields, str):  # As from `json=json.dumps(fields)`.
            fields = json.loads(text := fields)
    except ValueError:
        form = text if "x-www-form-urlencoded" in message.head else ""
        pairs = parse_qsl(f"{query}&{form}", keep_blank_values=True)
        return json.dumps(dict(pairs)) if pairs else None
    if query and isinstance(fields, dict):
        return json.dumps({**dict(parse_qsl(query)), **fields})
    return text
