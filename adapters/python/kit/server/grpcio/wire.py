"""Addresses, metadata and payloads, as both sides of a call need them."""

import re
from typing import Any, NamedTuple

from ...plain import Json
from .. import running
from ..addresses import Address
from ..calls import Calls, failure
from ..running import SOCKETS, refuse

TARGET = re.compile(r"(?:dns:(?://[^/]*/)?|ipv[46]:)?(?:\[([\w:.]+)\]|([\w.-]*))(?::(\d+))?")
METADATA_KEY = re.compile(r"[0-9a-z_.-]+")
METADATA_TEXT = re.compile(r"[ -~]*")
DEFAULT_PORT = 443
RECEIVED_BYTES_MAX = 4 << 20
# grpcio rejects all headers above this size. It also rejects some above half of it, at random.
HEADER_BYTES_MAX = 16 << 10


class Metadatum(NamedTuple):
    key: str
    value: Any


def calls_of_node() -> Calls:
    if running.current is None:
        advice = "make channels and servers within `start`, or list the package in `fresh_packages`"
        refuse("gRPC outside a node", advice)
    running.current.loop.threads.is_threaded = True
    return running.current.calls


def refuse_stream(method: str) -> Any:
    refuse(f"the gRPC stream {method}", SOCKETS)


def text_of(value: str | bytes) -> str:
    return value.decode() if isinstance(value, bytes) else value


def address_of(target: str) -> Address:
    match = TARGET.fullmatch(target)
    if match is None:
        refuse(f"the gRPC address `{target}`", "write one `host:port`")
    return match[1] or match[2], int(match[3] or DEFAULT_PORT)


def packed(metadata: Any) -> list[list[str]]:
    pairs = []
    for name, value in metadata or ():
        key = text_of(name)
        if not isinstance(value, bytes if key.endswith("-bin") else (str, bytes)):
            raise TypeError(f"the metadata {key} cannot have the type {type(value)}")
        pairs.append([key, value.decode("latin-1") if isinstance(value, bytes) else value])
    return pairs


def is_valid(key: str, value: str) -> bool:
    is_binary = key.endswith("-bin")
    return bool(METADATA_KEY.fullmatch(key) and (is_binary or METADATA_TEXT.fullmatch(value)))


def headers_failure(pairs: Any, options: Json) -> Json | None:
    size = sum(len(key) + len(value) for key, value in pairs)
    usual = max(HEADER_BYTES_MAX, options.get("grpc.max_metadata_size", 0) * 5 // 4)
    limit = options.get("grpc.absolute_max_metadata_size", usual)
    if size <= limit:
        return None
    return failure(
        "RESOURCE_EXHAUSTED", f"received metadata size exceeds hard limit ({size} vs. {limit})"
    )


def unpacked(pairs: Any) -> tuple[Metadatum, ...]:
    return tuple(
        Metadatum(key, value.encode("latin-1") if key.endswith("-bin") else value)
        for key, value in pairs or ()
    )


def size_failure(payload: str, options: Json, way: str) -> Json | None:
    """`way` is `send` or `receive`."""
    default = RECEIVED_BYTES_MAX if way == "receive" else -1
    limit = options.get(f"grpc.max_{way}_message_length", default)
    if not 0 <= limit < len(payload):
        return None
    verb = "Received" if way == "receive" else "Sent"
    return failure(
        "RESOURCE_EXHAUSTED", f"{verb} message larger than max ({len(payload)} vs. {limit})"
    )
