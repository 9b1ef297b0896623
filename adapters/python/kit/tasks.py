"""The kit for a library that uses asyncio. Import it before the library.

Each node has its own event loop, and a call is answered once all its tasks wait.
"""

import inspect
from collections.abc import Callable, Collection
from typing import Any, Protocol

from . import plain, surroundings
from .errors import Misuse, Refusal, StorageError, call_adapter, file_that_defines
from .host import Host, NoResponse
from .loop import Loop
from .messages import About, Output, StartCall
from .outbox import REPORTS
from .turns import Turns

__all__ = ["Host", "Library", "NoResponse", "Refusal", "StorageError", "serve"]


class Library(Protocol):
    """One node of your library. Its other methods may be `async`.

    `serve(body, sender)` returns the response to a request, and `receive(body, sender)` takes a
    message without one. The rest are named like the calls, such as `propose(call)`. They raise
    `Refusal` if the call never takes effect. `own()`, which is optional and not `async`, returns a
    dict of values for conditions.
    """

    def report(self, out: Output) -> None:
        """Adds the status. It follows every call. A black box need not have it."""


def serve(
    about: About,
    start: Callable[[Host, StartCall], Any],
    *,
    adapter_files: Collection[str] | None = None,
) -> None:
    """Answers calls until the input ends.

    `start` makes a `Library` from its disk. It may be `async`, but must not wait for time, the disk
    or a peer. `adapter_files` is that of `plain.serve`.
    """
    files = file_that_defines(start) if adapter_files is None else adapter_files
    plain.serve(about, starter(about, start), adapter_files=files)


def starter(about: About, start: Callable[[Host, StartCall], Any]) -> Callable[[StartCall], Turns]:
    def start_node(call: StartCall) -> Turns:
        node = Node(start, call, about.get("reports", REPORTS))
        return Turns(node.host, node)

    return start_node


class Node:
    """Carries the calls of Whitewater to the tasks of one node."""

    reports_returns = True

    def __init__(
        self,
        start: Callable[[Host, StartCall], Any],
        call: StartCall,
        reports: Collection[str] = REPORTS,
        host: Host | None = None,
        loop: Loop | None = None,
    ) -> None:
        self.host = host or Host(call, reports)
        self.loop = loop or Loop()
        self.library: Library | None = None
        # The call whose answer can still refuse it.
        self.call: Any = None
        # As over TCP, a running node serves a request only once.
        self.served: set[str] = set()
        if surroundings.current:
            surroundings.current.clock = self.loop.time

        async def begin() -> None:
            self.library = await result_of(call_adapter(start, "start", host=self.host, call=call))

        try:
            self.run(begin())
            if self.library is None:
                raise Misuse(self.why_start_waits())
        except Exception:
            self.release()
            raise
        self.own = getattr(self.library, "own", None)

    def why_start_waits(self) -> str:
        return "`start` waits for time, the disk or a peer: make that part a task"

    def run(self, work: Any) -> None:
        self.loop.create_task(work)
        self.loop.run()

    def output(self) -> Output:
        self.call = None
        if "status" in self.host.reports or hasattr(self.library, "report"):
            plain.call_method(self.library, "report", out=self.host.out)
        while self.host.confirmed:
            request, index = self.host.confirmed.pop(0), self.host.storage.applied
            self.host.out.setdefault("reads", []).append({"request": request, "index": index})
        return self.host.take()

    def release(self) -> None:
        self.loop.crash()

    def tick(self, _: Any) -> None:
        self.loop.run(self.host.tick_seconds)

    def written(self, _: Any) -> None:
        if self.host.writes:
            self.host.end_write(self.loop.run)

    def lost(self, call: Any) -> None:
        self.host.respond(call["body"].get("request", ""), NoResponse("the connection was lost"))
        self.loop.run()

    def step(self, call: Any) -> None:
        self.run(self.receive(call["body"]))

    def delivered(self, call: Any) -> None:
        if hasattr(self.library, "delivered"):
            self.forward(call)

    def operate(self, call: Any) -> None:
        async def operate() -> None:
            with self.host.operating(call):
                await self.invoke(call)

        self.run(operate())

    def forward(self, call: Any) -> None:
        self.call = call
        self.run(self.do(call))

    propose = read = change = transfer = campaign = step_down = forget_leader = forward
    configure = timeout = snapshot = compact = unreachable = apply = shutdown = forward

    def fail_storage(self, call: Any) -> None:
        self.host.failing.add(call["access"])
        if hasattr(self.library, "fail_storage"):
            self.forward(call)

    async def do(self, call: Any) -> None:
        try:
            await self.invoke(call)
        except Refusal as refusal:
            if call is self.call:
                self.host.out["refused"] = str(refusal)
            else:
                self.host.fail(call, str(refusal))

    async def invoke(self, call: Any) -> None:
        await result_of(plain.call_method(self.library, call["call"], call=call))

    async def receive(self, envelope: Any) -> None:
        body, sender, request = envelope["body"], envelope["from"], envelope.get("request")
        if "response" in envelope:
            self.host.respond(envelope["response"], body)
        elif request is None:
            await result_of(plain.call_method(self.library, "receive", body=body, sender=sender))
        elif request not in self.served:
            self.served.add(request)
            serving = plain.call_method(self.library, "serve", body=body, sender=sender)
            response = await result_of(serving)
            if response is not None:
                self.host.post(response, response=request)


async def result_of(value: Any) -> Any:
    return await value if inspect.isawaitable(value) else value
