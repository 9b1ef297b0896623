"""The disk and the network of a node whose library uses asyncio."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Collection
from typing import Any

from .errors import Misuse
from .messages import Message, StartCall, Write
from .outbox import REPORTS, Outbox, Packet, copied


class NoResponse(ConnectionError):
    """A request has timed out, or was reported as lost."""


class Host(Outbox):
    def __init__(self, start: StartCall, reports: Collection[str] = REPORTS) -> None:
        super().__init__(start, reports)
        # How far a tick moves the clock. Set it as the node starts, if the library's times are fixed.
        self.tick_seconds = 0.1
        # The first one is under way.
        self.writes: list[tuple[Callable[[], Write], asyncio.Future[None]]] = []
        self.waiting: dict[str, asyncio.Future[Any]] = {}
        self.requests = 0
        self.stores_by: str | None = None

    async def store(self, begin: Callable[[], Write]) -> None:
        """Waits until the disk is free, asks `begin` what to write, and waits until it is durable."""
        self.refuse_both_stores("store")
        self.note_stack("store")
        durable = asyncio.get_running_loop().create_future()
        self.writes.append((begin, durable))
        if len(self.writes) == 1:
            self.out["write"] = begin()
        await asyncio.shield(durable)

    def store_sync(self, write: Write) -> None:
        """For storage that blocks the event loop. It is `store` of `kit.blocking`."""
        self.refuse_both_stores("store_sync")
        self.hold(write)

    def send(self, message: Message | Packet) -> None:
        """Sends a message that has no response. The receiver gets its body in `receive`."""
        self.post(message)

    async def request(self, message: Message | Packet, timeout: float | None = None) -> Any:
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

    # The rest is for the kit.

    def refuse_both_stores(self, method: str) -> None:
        if self.stores_by not in (None, method):
            raise Misuse("the adapter calls both `store` and `store_sync`: use only one of them")
        self.stores_by = method

    def post(self, message: Message | Packet, **names: str) -> None:
        self.enclose(message, {"from": self.id, **names, "body": copied(message["body"])})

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
