"""Collects what a library does, in its order, and in the form that the adapter reports."""

import sys
import traceback
from collections.abc import Collection, Iterable, Iterator
from contextlib import contextmanager
from typing import Any, Literal, TypedDict

from .errors import Misuse, Refusal, StorageError
from .messages import Entry, Message, OperateCall, Output, Returned, StartCall, Write
from .stacks import Occasion, stack_at, violation

REPORTS = ("status", "messages", "writes")


class Packet(TypedDict):
    """A message of an adapter that does not report what messages say."""

    to: int
    body: Any


class Outbox:
    def __init__(self, start: StartCall, reports: Collection[str]) -> None:
        # The node's number in the cluster.
        self.id = start["id"]
        # What the node has done since its last blocking write. Add to it at any time.
        self.out: Output = {}
        # What the present call did before that. Each part ends with a blocking write.
        self.held: list[Output] = []
        self.start = start
        self.reports = reports
        self.stored: Write = {"term": start.get("term", 0), "vote": start.get("vote", -1)}
        # The kinds of access whose next one fails.
        self.failing = {one["access"] for one in start.get("failing", [])}

    def apply(self, entry: Entry | str) -> None:
        """Hands a committed entry to the state machine. Without `writes`, its command is enough."""
        self.note_stack("apply")
        if "writes" in self.reports:
            if isinstance(entry, str):
                raise Misuse("`reports` has `writes`, so give `apply` the entry, not its command")
            self.out.setdefault("committed", []).append(entry.copy())
        elif isinstance(entry, str):
            self.out.setdefault("applied", []).append(entry)
        elif "kind" not in entry:
            self.out.setdefault("applied", []).append(entry["data"])

    def restore(self, commands: Iterable[str]) -> None:
        """Without `writes`: the library has loaded a snapshot that holds these commands."""
        self.out.pop("applied", None)
        self.out["restored"] = list(commands)

    def access(self, access: Literal["write", "read", "save", "load"]) -> None:
        """Raises `StorageError` if a test wants this access to fail. It needs `start-errors`."""
        if access in self.failing:
            self.failing.remove(access)
            self.out.setdefault("raised", []).append({"access": access})
            raise StorageError(f"the test makes this {access} fail")

    def fail(self, call: Any, why: str) -> None:
        """The library has rejected this earlier call, which will never take effect."""
        if call["call"] in ("propose", "read", "change"):
            request = call.get("request", call.get("data"))
            self.out.setdefault("failed", []).append(
                {"call": call["call"], "request": request, "why": why}
            )

    def violate(self, rule: str, message: str) -> None:
        """Reports a violation of a rule of your own, such as `applies-in-order`, with the stack."""
        self.out.setdefault("violations", []).append(violation(rule, message))

    def log(self, line: str) -> None:
        """Shows a line beside the events, if the run is traced."""
        if self.start.get("verbose"):
            self.out.setdefault("log", []).append(line)

    # The rest is for the kit.

    @contextmanager
    def operating(self, call: OperateCall) -> Iterator[None]:
        """Reports the end of an operation. A `Refusal` is its error."""
        returned: Returned = {"request": call["request"]}
        try:
            yield
        except Refusal as refusal:
            returned["error"] = str(refusal)
        self.out.setdefault("returned", []).append(returned)

    def note_stack(self, at: Occasion) -> None:
        if self.start.get("stacks") and (
            found := stack_at(at, traceback.walk_stack(sys._getframe()))
        ):
            self.out.setdefault("stacks", []).extend(found)

    def hold(self, write: Write) -> None:
        """Ends a part with a blocking write."""
        self.note_stack("store")
        write = copied(write)
        if "writes" in self.reports:
            # Whitewater would take them from the status, and so cover for a library that forgets
            # to store them.
            write = {**self.stored, **write}
            self.stored = {"term": write["term"], "vote": write["vote"]}
        self.out["write"] = write
        self.held.append(self.out)
        self.out = {}

    def enclose(self, message: Message | Packet, body: Any) -> None:
        self.note_stack("send")
        sent: Any = {**message, "body": body}
        if "messages" not in self.reports:
            name = {"name": sent["name"]} if "name" in sent else {}
            sent = {"kind": "other", "to": message["to"], "term": 0, "body": body, **name}
        self.out.setdefault("messages", []).append(sent)

    def take(self) -> Output:
        out, self.out = self.out, {}
        if "status" in out and "writes" not in self.reports:
            out["status"] = {**out["status"], "vote": -1, "commit": 0}
        return out


def copied(value: Any) -> Any:
    """The library may change its objects before the answer is written."""
    if isinstance(value, dict):
        return {name: copied(part) for name, part in value.items()}
    if isinstance(value, (list, tuple)):
        return [copied(part) for part in value]
    if value is None or isinstance(value, (str, int, float)):
        return value
    raise TypeError(f"a value of the type `{type(value).__name__}` is not JSON")
