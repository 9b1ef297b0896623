"""One call, from the server's side: what its handler gets as `context`."""

import sys
from collections.abc import Callable
from typing import TYPE_CHECKING, Any, NoReturn

from ...errors import described, foreign_frames_of
from ...plain import Json
from ..calls import failure
from ..network import FIRST_FREE_PORT
from ..running import ignore
from .client import in_background
from .real import common, grpc
from .wire import packed, refuse_stream, size_failure, text_of, unpacked

if TYPE_CHECKING:
    from .server import Listener


class Context(grpc.ServicerContext):  # type: ignore[misc]
    status: Any = None
    text: str | None = None
    initial: Any = None
    trailing: Any = None
    is_aborted = False

    def __init__(self, server: Listener, body: Json) -> None:
        self.server = server
        self.body = body
        self.arrived_at = server.calls.threads.loop.now
        self.callbacks: list[Callable[[], None]] = []
        server.calls.served[body["call"]] = self.cancel
        self.timer = None
        if "timeout" in body:
            self.timer = server.calls.threads.set_timer(
                self.arrived_at + body["timeout"], self.expire
            )

    def invocation_metadata(self) -> Any:
        return unpacked(self.body.get("metadata"))

    def peer(self) -> str:
        node = self.body["from"]
        ip = self.server.calls.network.addresses.ips.get(node, f"192.0.2.{node + 1}")
        return f"ipv4:{ip}:{FIRST_FREE_PORT + node}"

    def time_remaining(self) -> Any:
        """grpcio's blocking API gives a huge number for a call without a deadline."""
        passed = self.server.calls.threads.loop.now - self.arrived_at
        return max(0, self.body.get("timeout", 2.0**63) - passed)

    def is_active(self) -> bool:
        return self in self.server.serving

    def add_callback(self, callback: Callable[[], None]) -> bool:
        self.callbacks.append(callback)
        return self in self.server.serving

    def cancel(self) -> None:
        self.interrupt(failure("CANCELLED", "CANCELLED"))

    def send_initial_metadata(self, initial_metadata: Any) -> Any:
        self.initial = packed(initial_metadata)

    def set_trailing_metadata(self, trailing_metadata: Any) -> None:
        self.trailing = packed(trailing_metadata)

    def trailing_metadata(self) -> Any:
        return unpacked(self.trailing)

    def set_code(self, code: Any) -> None:
        self.status = code if isinstance(code, grpc.StatusCode) else grpc.StatusCode.UNKNOWN

    def code(self) -> Any:
        return self.status

    def set_details(self, details: str) -> None:
        self.text = text_of(details)

    def details(self) -> Any:
        return self.text and self.text.encode()

    def abort(self, code: Any, details: str) -> Any:
        self.set_code(None if code is grpc.StatusCode.OK else code)
        self.set_details(details)
        self.is_aborted = True
        raise grpc.aio.AbortError

    def abort_with_status(self, status: Any) -> Any:
        self.set_trailing_metadata(status.trailing_metadata)
        return self.abort(status.code, status.details)

    def auth_context(self) -> Json:
        return {"transport_security_type": [b"insecure"], "security_level": [b"TSI_SECURITY_NONE"]}

    peer_identities = peer_identity_key = ignore
    set_compression = disable_next_message_compression = ignore

    # The rest is for the kit.

    def expire(self) -> None:
        self.interrupt(failure("DEADLINE_EXCEEDED", "Deadline Exceeded"))

    def interrupt(self, status: Json) -> None:
        self.end(status)

    def request_for(self, handler: Any) -> Any:
        if handler is None:
            self.reject("UNIMPLEMENTED", "Method not found!")
        if handler.request_streaming or handler.response_streaming:
            refuse_stream(self.body["grpc"])
        payload = self.body["payload"].encode("latin-1")
        request = common.deserialize(payload, handler.request_deserializer)
        if request is None:
            self.reject("INTERNAL", "Exception deserializing request!")
        return request

    def reject(self, code: str, details: str) -> NoReturn:
        self.status, self.text, self.is_aborted = grpc.StatusCode[code], details, True
        raise grpc.aio.AbortError

    def answer(self, handler: Any, request: Any, response: Any) -> None:
        if self.status not in (None, grpc.StatusCode.OK):
            self.end(failure(self.status.name, self.text or ""))
            return
        payload = common.serialize(response, handler.response_serializer)
        if payload is None:
            self.reject("INTERNAL", "Failed to serialize response!")
        fields = {"code": "OK", "payload": payload.decode("latin-1")}
        if too_large := size_failure(fields["payload"], self.server.options, "send"):
            self.end(too_large)
        else:
            self.end({**fields, "details": self.text} if self.text else fields, request, response)

    def fail(self, error: Exception, details: str) -> None:
        if not self.is_aborted:
            print("grpc: unhandled", described(error, foreign_frames_of(error)), file=sys.stderr)
        code = "UNKNOWN" if self.status in (None, grpc.StatusCode.OK) else self.status.name
        self.end({**failure(code, details if self.text is None else self.text), "served": True})

    def end(self, fields: Json, request: Any = None, response: Any = None) -> None:
        if self not in self.server.serving:
            return
        if self.timer:
            self.timer.target = None
        if self.initial or self.trailing:
            fields = {**fields, "initial": self.initial, "trailing": self.trailing}
        self.server.calls.respond(self.body, fields, request, response)
        self.server.forget(self)
        if self.callbacks:
            self.run_callbacks()

    def run_callbacks(self) -> None:
        in_background(lambda: [callback() for callback in self.callbacks])


class AioContext(Context):
    # Whether the handler is no coroutine, and so does not await `abort`.
    is_plain = False
    task: Any = None

    def interrupt(self, status: Json) -> None:
        """Unlike a thread, the handler's task is cancelled with its call."""
        if self.task and self.is_active():
            self.server.loop.call_soon_threadsafe(self.task.cancel)
        self.end(status)

    def time_remaining(self) -> Any:
        return super().time_remaining() if "timeout" in self.body else None

    def send_initial_metadata(self, initial_metadata: Any) -> Any:
        super().send_initial_metadata(initial_metadata)
        sent = self.server.loop.create_future()
        sent.set_result(None)
        return sent

    def abort(self, code: Any, details: str = "", trailing_metadata: Any = ()) -> Any:
        async def abort() -> None:
            self.trailing = packed(trailing_metadata) or self.trailing
            Context.abort(self, code, details or self.text or "")

        return abort().send(None) if self.is_plain else abort()

    def details(self) -> Any:
        return self.text or ""

    def add_done_callback(self, callback: Callable[[Any], None]) -> None:
        self.callbacks.append(lambda: callback(self))

    def done(self) -> bool:
        return self not in self.server.serving

    def cancelled(self) -> bool:
        return self.status is grpc.StatusCode.CANCELLED

    def run_callbacks(self) -> None:
        for callback in self.callbacks:
            self.server.loop.call_soon_threadsafe(callback)
