"""The disk and the network of a node whose library uses asyncio."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Callable
from typing import Any

from .messages import Entry, Message, Output, StartCall, Write


class NoResponse(ConnectionError):
    """A request has timed out, or was reported as lost."""


class Host:
    def __init__(self, start: StartCall) -> None:
        # The node's number in the cluster.
        self.id = start["id"]
        # The next answer. Add to it at any time.
        self.out: Output = {}
        # How far a tick moves the clock. Set it as the node starts, if the library's times are fixed.
        self.tick_seconds = 0.1
        self.start = start
        # The first one is under way.
        self.writes: list[tuple[Callable[[], Write], asyncio.Future[None]]] = []
        self.waiting: dict[str, asyncio.Future[Any]] = {}
        self.requests = 0

    async def store(self, begin: Callable[[], Write]) -> None:
        """Waits until the disk is free, asks `begin` what to write, and waits until it is durable."""
        durable = asyncio.get_running_loop().create_future()
        self.writes.append((begin, durable))
        if len(self.writes) == 1:
            self.out["write"] = begin()
        await asyncio.shield(durable)

    def send(self, message: Message) -> None:
        """Sends a message that has no response. The receiver gets its body in `receive`."""
        self.post(message)

    async def request(self, message: Message, timeout: float | None = None) -> Any:
        """Sends a request to the receiver's `serve`. Returns the response, or raises NoResponse."""
        self.requests += 1
        name = f"{self.id}.{self.start['seed']}.{self.requests}"
        self.post(message, request=name)
        self.waiting[name] = asyncio.get_running_loop().create_future()
        try:
            return await asyncio.wait_for(self.waiting[name], timeout)
        except asyncio.TimeoutError:
            raise NoResponse("the request timed out") from None
        finally:
            del self.waiting[name]

    def apply(self, entry: Entry) -> None:
        """Hands a committed entry to the state machine."""
        self.out.setdefault("committed", []).append(entry)

    def log(self, line: str) -> None:
        """Shows a line beside the events, if the run is traced."""
        if self.start.get("verbose"):
            self.out.setdefault("log", []).append(line)

    # The rest is for the kit.

    def post(self, message: Message, **names: str) -> None:
        sent = message.copy()
        # It is copied now, because the library may change its objects before the answer is written.
        sent["body"] = {"from": self.id, **names, "body": json.loads(json.dumps(message["body"]))}
        self.out.setdefault("messages", []).append(sent)

    def respond(self, request: str, response: Any) -> None:
        future = self.waiting.get(request)
        if future is None or future.done():
            return
        if isinstance(response, NoResponse):
            future.set_exception(response)
        else:
            future.set_result(response)

    def end_write(self, settle: Callable[[], None]) -> None:
        """The next write begins once the library has done what follows from this one."""
        self.writes[0][1].set_result(None)
        settle()
        del self.writes[0]
        if self.writes:
            self.out["write"] = self.writes[0][0]()
