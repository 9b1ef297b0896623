"""The kit for a library that waits for its storage. Import it before the library.

The adapter calls `store`, `send` and `apply` when the library does, from synchronous code.
"""

from collections.abc import Callable, Collection
from typing import Any, Protocol

from . import plain, surroundings
from .errors import Refusal, StorageError, call_adapter, file_that_defines
from .messages import About, Message, Output, ProposeCall, StartCall, Write
from .outbox import REPORTS, Outbox, Packet, copied
from .turns import Turns

__all__ = ["Host", "Library", "Refusal", "StorageError", "serve"]


class Host(Outbox):
    """The disk, the network and the state machine of one node."""

    def store(self, write: Write) -> None:
        """Writes to the disk. Whatever the node does next waits until the write is durable."""
        self.hold(write)

    def send(self, message: Message | Packet) -> None:
        """Sends a message. The receiver gets its body, which must be JSON, in `receive`."""
        self.enclose(message, [self.id, copied(message["body"])])


class Library(Protocol):
    """One node of your library.

    With `status` in `reports`, it also has `status()`. Its other methods are named like the calls,
    such as `transfer(call)`, and raise `Refusal` if the call never takes effect. If it has
    `own()`, that returns a dict of values for conditions.
    """

    def tick(self) -> None:
        """The node's clock has moved."""

    def receive(self, body: Any, sender: int, /) -> None:
        """A message arrives."""

    def propose(self, call: ProposeCall, /) -> None:
        """A client sends a command."""


def serve(
    about: About,
    start: Callable[[Host, StartCall], Library],
    *,
    tick_seconds: float = surroundings.TICK_SECONDS,
    adapter_files: Collection[str] | None = None,
) -> None:
    """Answers calls until the input ends. `start` makes a node from its disk.

    The other arguments are those of `plain.serve`.
    """
    files = file_that_defines(start) if adapter_files is None else adapter_files
    plain.serve(about, starter(about, start), tick_seconds=tick_seconds, adapter_files=files)


def starter(
    about: About, start: Callable[[Host, StartCall], Library]
) -> Callable[[StartCall], Turns]:
    def start_node(call: StartCall) -> Turns:
        host = Host(call, about.get("reports", REPORTS))
        return Turns(host, Node(host, call_adapter(start, "start", host=host, call=call)))

    return start_node


class Node:
    """Carries the calls of Whitewater to the library."""

    def __init__(self, host: Host, library: Library) -> None:
        self.host = host
        self.library = library
        self.own = getattr(library, "own", None)
        self.status = plain.method_of(library, "status") if "status" in host.reports else None

    def output(self) -> Output:
        if self.status:
            self.host.out["status"] = call_adapter(self.status, "status")
        return self.host.take()

    def release(self) -> None:
        if hasattr(self.library, "release"):
            self.library.release()

    def tick(self, _: Any) -> None:
        plain.call_method(self.library, "tick")

    def step(self, call: Any) -> None:
        sender, body = call["body"]
        plain.call_method(self.library, "receive", body=body, sender=sender)

    def written(self, _: Any) -> None:
        """No write is under way."""

    def lost(self, call: Any) -> None:
        self.forward({**call, "body": call["body"][1]})

    def delivered(self, call: Any) -> None:
        if hasattr(self.library, "delivered"):
            self.forward(call)

    def operate(self, call: Any) -> None:
        with self.host.operating(call):
            self.forward(call)

    def forward(self, call: Any) -> None:
        plain.call_method(self.library, call["call"], call=call)

    propose = read = change = transfer = campaign = step_down = forget_leader = forward
    configure = timeout = snapshot = compact = unreachable = apply = shutdown = forward

    def fail_storage(self, call: Any) -> None:
        self.host.failing.add(call["access"])
        if hasattr(self.library, "fail_storage"):
            self.forward(call)
