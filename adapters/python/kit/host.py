"""The disk and the network of a node whose library uses asyncio."""

import asyncio
from collections.abc import Callable, Collection, Iterable, Mapping
from typing import Any

from .errors import Misuse
from .messages import Entry, Message, StartCall, Write
from .outbox import REPORTS, Outbox, Packet, copied
from .storage import Change, Storage, Stored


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
        # Reads leave after `report`, which may be the first to say what the node has applied.
        self.confirmed: list[str] = []
        self.stores_by: str | None = None
        self.storage = Storage(start, "writes" in reports)

    # Storage. Call each function as the Raft changes its memory, even while earlier writes are
    # under way. Each is one atomic write, which takes its place in line at once. Its future is done
    # when that and all earlier ones are durable. Cancelling the future does not stop the write.

    def load(self) -> Stored:
        """What the functions below had made durable when this node started."""
        return self.storage.load()

    def save_state(self, term: int, vote: int) -> asyncio.Future[None]:
        """The vote is -1 for nobody."""
        return self.save(self.storage.save_state(term, vote))

    def append(self, entries: Iterable[Entry]) -> asyncio.Future[None]:
        """Replaces the log from the index of the first entry on."""
        return self.save(self.storage.append(entries))

    def truncate(self, index: int) -> asyncio.Future[None]:
        """Removes the entries from this index on."""
        return self.save(self.storage.truncate(index))

    def save_snapshot(
        self, snapshot: Mapping[str, Any], *, keeps_log: bool = True
    ) -> asyncio.Future[None]:
        """Replaces the stored snapshot, and removes the entries that it covers, or else all.

        With `writes` in `reports`, one that is ahead of the applied entries also replaces the state
        machine, at once. Without `members`, it has those that the node started with.
        """
        return self.save(*self.storage.save_snapshot(snapshot, keeps_log))

    async def store(self, begin: Callable[[], Write]) -> None:
        """Instead of the functions above, for an adapter that builds the protocol's writes itself.

        Waits until the disk is free, asks `begin` what to write, and waits until it is durable.
        """
        await asyncio.shield(self.queue(begin))

    def store_sync(self, write: Write) -> None:
        """For storage that blocks the event loop. It is `store` of `kit.blocking`."""
        self.refuse_both_stores("store_sync")
        self.hold(write)

    def apply(self, entry: Entry | str) -> None:
        super().apply(entry)
        if not isinstance(entry, str):
            self.storage.applied = entry.get("index", 0)

    def confirm_read(self, request: str) -> None:
        """The node serves this read. Whitewater answers it from what the node has applied."""
        self.confirmed.append(request)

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
        except TimeoutError:
            raise NoResponse("the request timed out") from None
        finally:
            del self.waiting[name]

    # The rest is for the kit.

    def save(self, *changes: Change) -> asyncio.Future[None]:
        for write, memory in changes:
            if memory is not None:
                self.out.setdefault("memory", []).append(memory)
            durable = self.queue(write.copy)
        return asyncio.shield(durable)

    def queue(self, begin: Callable[[], Write]) -> asyncio.Future[None]:
        self.refuse_both_stores("store")
        self.note_stack("store")
        durable: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        self.writes.append((begin, durable))
        if len(self.writes) == 1:
            self.out["write"] = begin()
        return durable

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
