"""Shows Whitewater the fields of a gRPC request or response."""

import contextlib
import json
from collections.abc import Sized
from typing import Any


def describe(message: Any, method: str, request: Any, response: Any) -> None:
    """For `Calls.describe`."""
    content = plain(request if response is None else response)
    rpc = {
        "id": message["body"]["call"],
        "name": method,
        "fields": json.dumps(content, default=str),
    }
    message["rpc"] = rpc if response is None else {**rpc, "response": True}


def plain(value: Any) -> Any:
    """Unlike protobuf's own JSON, it keeps zeros, and only the length of a list."""
    if hasattr(value, "ListFields"):
        given = {field.name: plain(one) for field, one in value.ListFields()}
        return {**{one.name: one.default_value for one in value.DESCRIPTOR.fields}, **given}
    if isinstance(value, (str, bytes)):
        # Many servers send their entries as JSON in a string.
        if value[:1] in ("[", "{", b"[", b"{"):
            with contextlib.suppress(ValueError):
                return json.loads(value)
        return value[:100]
    if isinstance(value, Sized) and not isinstance(value, dict):
        return [0] * len(value)
    return getattr(value, "__dict__", value)
