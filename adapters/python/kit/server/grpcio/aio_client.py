"""The native channel and call beneath `grpc.aio`."""

import asyncio
import time
from collections.abc import Callable
from typing import Any

from ...plain import Json
from ..loop import stable_hash
from ..running import ignore, replace
from .link import Exchange, Link
from .real import aio_calls, grpc, native
from .wire import refuse_stream, unpacked


class AioChannel:
    def __init__(self, target: bytes, options: Any, credentials: object, loop: Any) -> None:
        self.is_closed = False
        self.link = Link(target.decode(), options, credentials)
        self.loop = loop

    def call(
        self, method: bytes, deadline: float | None, credentials: object, waits: bool, *rest: Any
    ) -> AioCall:
        if self.is_closed:
            raise grpc.aio.UsageError("Channel is closed.")
        return AioCall(self, method.decode(), deadline, waits)

    def check_connectivity_state(self, try_to_connect: bool) -> Any:
        state = "SHUTDOWN" if self.is_closed else self.link.state
        if try_to_connect and not self.is_closed:
            self.link.connect()
        return grpc.ChannelConnectivity[state].value[0]

    async def watch_connectivity_state(self, last: int, deadline: None) -> bool:
        if self.is_closed:
            raise grpc.aio.UsageError("Channel is closed.")
        changed = asyncio.Event()
        self.link.watchers.append(watcher := lambda: self.loop.call_soon_threadsafe(changed.set))
        try:
            return self.check_connectivity_state(False) != last or await changed.wait()
        finally:
            self.link.watchers.remove(watcher)

    def close(self) -> None:
        self.is_closed = True

    def closed(self) -> bool:
        return self.is_closed

    closing = close
    get_registered_call_handle = ignore


class AioCall:
    _status: Any = None
    _initial_metadata: Any = ()
    request: Any = None
    was_cancelled = False

    def __init__(
        self, channel: AioChannel, method: str, deadline: float | None, waits: bool
    ) -> None:
        self.channel = channel
        self.method = method
        self.deadline = deadline
        self.payload = ""
        self.ended = asyncio.Event()
        self.callbacks: list[Callable[[], None]] = []
        self.exchange = Exchange(channel.link, method, waits, self.receive)

    async def unary_unary(self, payload: bytes | None, metadata: Any, *rest: Any) -> bytes:
        timeout = self.time_remaining()
        self.exchange.start(self.request, payload or b"", metadata, timeout)
        await self.ended.wait()
        return self.payload.encode("latin-1")

    def receive(self, response: Json) -> None:
        code, details = grpc.StatusCode[response["code"]].value[0], response.get("details", "")
        self._status = native.AioRpcStatus(
            code, details, unpacked(response.get("trailing")), details
        )
        self._initial_metadata = unpacked(response.get("initial"))
        self.payload = response.get("payload", "")
        if not self.channel.loop.is_closed():
            for callback in (self.ended.set, *self.callbacks):
                self.channel.loop.call_soon_threadsafe(callback)

    def cancel(self, details: str) -> None:
        self.was_cancelled = True
        self.exchange.cancel(None, details)

    def add_done_callback(self, callback: Callable[[], None]) -> None:
        if self.done():
            callback()
        else:
            self.callbacks.append(callback)

    def time_remaining(self) -> float | None:
        return None if self.deadline is None else max(0, self.deadline - time.time())

    def done(self) -> bool:
        return self._status is not None

    def is_ok(self) -> bool:
        return self.done() and self._status.code() == native.StatusCode.ok

    def cancelled(self) -> bool:
        return self.done() and self._status.code() == native.StatusCode.cancelled

    def is_locally_cancelled(self) -> bool:
        return self.was_cancelled

    async def status(self) -> Any:
        await self.ended.wait()
        return self._status

    async def initial_metadata(self) -> Any:
        await self.ended.wait()
        return self._initial_metadata


def keep_request(call: Any) -> Any:
    """The native call would get only the bytes."""
    call._cython_call.request = call._request
    return NotImplemented


def refuse_if_stream(call: Any, native_call: AioCall, *values: Any, **named: Any) -> Any:
    if not isinstance(call, aio_calls.UnaryUnaryCall):
        refuse_stream(native_call.method)
    return NotImplemented


def install() -> None:
    native.AioChannel = AioChannel
    native.get_working_loop = lambda: asyncio.get_event_loop()
    # It would start a real thread.
    native.init_grpc_aio = grpc.aio.init_grpc_aio = grpc.aio.shutdown_grpc_aio = ignore
    grpc.aio.Call.__hash__ = stable_hash
    replace(aio_calls.UnaryUnaryCall, "_invoke", keep_request)
    replace(aio_calls.Call, "__init__", refuse_if_stream)
