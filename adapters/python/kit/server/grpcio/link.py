"""What a blocking channel and one of asyncio have in common."""

from collections.abc import Callable
from typing import Any

from ...plain import Json
from .. import running
from ..calls import failure
from ..running import SOCKETS, refuse
from ..scheduler import Timer, deadline_after
from .completions import Completions
from .wire import address_of, calls_of_node, headers_failure, is_valid, packed, size_failure


class Link:
    def __init__(self, target: str, options: Any, credentials: object) -> None:
        self.calls = calls_of_node()
        self.address = address_of(target)
        self.options = dict(options)
        if credentials is not None:
            refuse("TLS", SOCKETS)
        if "methodConfig" in str(self.options.get("grpc.service_config")):
            refuse("`methodConfig` in `grpc.service_config`", "give the channel none under test")
        # A name in `grpc.ChannelConnectivity`.
        self.state = "IDLE"
        self.is_connecting = False
        self.watchers: list[Callable[[], None]] = []
        self.exchanges: dict[Exchange, None] = {}
        self.completions = Completions()

    def change_to(self, state: str) -> None:
        if self.state not in (state, "SHUTDOWN"):
            self.state = state
            for watcher in self.watchers[:]:
                watcher()

    def connect(self) -> None:
        if self.state != "READY" and not self.is_connecting:
            self.is_connecting = True
            self.change_to("CONNECTING")
            self.calls.connect(self.address, self.connected)

    def connected(self) -> None:
        self.is_connecting = False
        self.change_to("READY")
        for exchange in list(self.exchanges):
            if exchange.name is None:
                exchange.send()

    def close(self) -> None:
        self.change_to("SHUTDOWN")
        for exchange in list(self.exchanges):
            exchange.cancel(None, "Channel closed!")


class Exchange:
    """One call, from the client's side. `on_end` gets the response, and must not block."""

    # Its key in `Calls.pending`, once it is sent. None while it waits for the channel.
    name: str | None = ""
    timer: Timer | None = None

    def __init__(
        self, link: Link, method: str, waits: bool, on_end: Callable[[Json], None]
    ) -> None:
        self.link = link
        self.fields: Json = {"grpc": method}
        self.waits_for_ready = waits
        self.on_end = on_end
        link.exchanges[self] = None

    def start(self, request: Any, payload: bytes, metadata: Any, timeout: float | None) -> None:
        self.request = request
        self.fields["payload"] = payload.decode("latin-1")
        if metadata:
            self.fields["metadata"] = packed(metadata)
        if too_large := size_failure(self.fields["payload"], self.link.options, "send"):
            self.end(too_large)
        elif metadata and not all(is_valid(*pair) for pair in self.fields["metadata"]):
            self.end(failure("INTERNAL", "Invalid metadata"))
        elif timeout is not None and timeout <= 0:
            self.expire()
        else:
            if timeout is not None:
                self.timer = self.link.calls.threads.set_timer(deadline_after(timeout), self.expire)
            self.send()

    def send(self) -> None:
        link, self.name = self.link, None
        if self.waits_for_ready and link.state != "READY":
            link.connect()
            return
        if self.timer:
            self.fields["timeout"] = round(self.timer.at - link.calls.threads.loop.now, 6)
        self.name = link.calls.request(link.address, self.fields, self.request, self.receive)

    def receive(self, response: Json) -> None:
        is_served = response["code"] != "UNAVAILABLE" or "served" in response
        self.link.change_to("READY" if is_served else "TRANSIENT_FAILURE")
        if self.waits_for_ready and "unsent" in response:
            self.send()
        else:
            payload = response.get("payload", "")
            trailers = [*(response.get("trailing") or ()), ["", response.get("details", "")]]
            self.end(
                headers_failure(response.get("initial") or (), self.link.options)
                or headers_failure(trailers, self.link.options)
                or size_failure(payload, self.link.options, "receive")
                or response
            )

    def expire(self) -> None:
        self.end(failure("DEADLINE_EXCEEDED", "Deadline Exceeded"))

    def cancel(self, code: object, details: str) -> None:
        """A destructor calls it too, perhaps while another node runs."""
        if running.current and running.current.calls is self.link.calls:
            self.link.calls.cancel(self.name or "")
            self.end(failure("CANCELLED", details))

    def end(self, response: Json) -> None:
        if self in self.link.exchanges:
            del self.link.exchanges[self]
            self.link.calls.pending.pop(self.name or "", None)
            if self.timer:
                self.timer.target = None
            self.on_end(response)
