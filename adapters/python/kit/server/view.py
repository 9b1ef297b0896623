"""Reads the adapter's view of a node, and puts it into the protocol's form. Whitewater judges it."""

import contextlib
import json
from collections.abc import Mapping
from enum import Enum
from typing import Any

from ..errors import Misuse, described, foreign_frames_of
from ..plain import Json
from .status import role_of

REQUIRED = ("role", "term", "vote", "log", "commit")
INDEXES = ("applied", "logStart", "snapshotIndex", "snapshotTerm")
MEMBERS = ("members", "outgoing", "learners")
OPTIONAL = (*INDEXES, "store", *MEMBERS)
OF_ENTRY = ("value", "deletes", *MEMBERS, "adds", "removes")


def read_view(library: Any) -> Json:
    """A copy, which stays as it is while the server goes on."""
    name = "view"
    try:
        view = checked(name, library.view(), REQUIRED, OPTIONAL)
        if view.get("store") is not None:
            view["store"] = dict(view["store"])
        for part in MEMBERS:
            if view.get(part) is not None:
                view[part] = list(map(text_of, view[part]))
        name = "entry"
        view["log"] = list(map(library.entry, view["log"]))
    except Misuse:
        raise
    except Exception as error:  # noqa: BLE001
        raise Misuse(f"`{name}` raises {described(error, foreign_frames_of(error))}") from None
    return view


def checked(name: str, value: Any, required: tuple[str, ...], optional: tuple[str, ...]) -> Json:
    is_dict = isinstance(value, Mapping)
    if not (is_dict and {*required} <= value.keys() <= {*required, *optional}):
        got = f"one with {', '.join(map(str, value))}" if is_dict else repr(value)[:100]
        raise Misuse(
            f"`{name}` must return a dict with {', '.join(required)}, "
            f"and optionally {', '.join(optional)} (got {got})"
        )
    return dict(value)


def news_in(view: Json, last: Json) -> Json:
    """The field `raft` of an answer. It leaves out the entries and the store that have stayed."""
    news = {name: part for name, part in view.items() if part is not None}
    log, old = view["log"], last.get("log", [])
    kept = min(len(log), len(old))
    if log[:kept] != old[:kept]:
        kept = next(offset for offset in range(kept) if log[offset] != old[offset])
    news.update(kept=kept, log=[item_of(one) for one in log[kept:]])
    news.update(role=str(role_of(view["role"])), vote=text_of(view["vote"]))
    if (store := news.pop("store", None)) is not None and store != last.get("store"):
        news["store"] = {text_of(key): text_of(value) for key, value in store.items()}
    for name in ("term", "commit", *INDEXES):
        if name in news or name in REQUIRED:
            require_integer(f"`{name}` of the view", view[name])
    return news


def item_of(entry: Any) -> Json:
    item = {"term": checked("entry", entry, ("term",), OF_ENTRY)["term"]}
    require_integer("`term` of an entry", item["term"])
    for name in OF_ENTRY:
        # As from `is_delete and key`. But 0 is the id of a node.
        if (part := entry.get(name)) is not None and part is not False:
            item[name] = list(map(text_of, part)) if name in MEMBERS else text_of(part)
    return item


def require_integer(what: str, value: object) -> None:
    if not isinstance(value, int):
        raise Misuse(f"{what} must be an int (got {value!r})")


def text_of(value: object) -> str:
    if value is None or isinstance(value, str):
        return value or ""
    if isinstance(value, (bytes, bytearray)):
        with contextlib.suppress(UnicodeDecodeError):
            return value.decode()
        return value.decode("latin-1")
    with contextlib.suppress(TypeError, ValueError):
        return json.dumps(value, default=contents_of)
    return str(value)


def contents_of(value: object) -> object:
    """The usual `repr` of an object has its address, and not its fields."""
    return str(value) if isinstance(value, Enum) else getattr(value, "__dict__", None) or str(value)
