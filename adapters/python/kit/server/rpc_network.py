"""Carries each HTTP request that the adapter has named as one message, and its response as another.

It works on the bytes, so any client and any framework will do. The two ends of such an exchange are
not connected: a `Caller` collects the request, and the peer hands it to its server through a
`Callee`. So no message opens or closes a connection. All other bytes travel as in `Network`,
where a `Stream` finds their messages.
"""

import errno
from collections.abc import Iterable
from typing import Any

from ..plain import Json
from . import running
from .addresses import Addresses
from .host import Host
from .http_messages import REQUEST_LINE, Parsed, fields_of, parse
from .network import PROBES_MAX, Connection, Inbox, Network
from .streams import Decode, Stream


class RpcNetwork(Network):
    def __init__(
        self,
        host: Host,
        addresses: Addresses,
        timeout_ticks: int,
        names: Iterable[str],
        decode: Decode | None,
    ) -> None:
        super().__init__(host, addresses, timeout_ticks)
        self.decode = decode
        self.names = tuple(name.lower() for name in names)
        # Those that were dialed in this call.
        self.new_callers: list[Caller] = []
        # The callers that await a response, by the id of the request.
        self.callers: dict[str, Caller] = {}
        # The callees that can take their caller's next request, by the name of its connection.
        self.idle: dict[str, Callee] = {}

    def open(self, key: tuple[str, bool], peer: int, inbox: Inbox, opening: Json) -> Connection:
        if peer == self.host.id:
            return super().open(key, peer, inbox, opening)
        caller = Caller(self, key, peer, inbox)
        caller.opening = opening
        self.new_callers.append(caller)
        return caller

    def stream_to(self, peer: int, port: int, has_dialed: bool) -> Stream | None:
        own = self.host.id
        if peer == own:
            return None
        dialer, acceptor = (own, peer) if has_dialed else (peer, own)
        route = f"that n{own} writes on the connection from n{dialer} to port {port} of n{acceptor}"
        return Stream(self.decode, port, has_dialed, route)

    def end_call(self) -> None:
        while self.new_callers:
            caller = self.new_callers.pop(0)
            if not (caller.sent or caller.requests or caller.text):
                Connection.write(caller, b"")  # The peer may be the first to speak.
        super().end_call()

    def label(self, message: Any) -> None:
        """Shows Whitewater an unnamed request too, so that it can point out a wrong name."""
        super().label(message)
        body = message["body"]
        is_unread = body.get("dialer") and "rpc" not in message
        line = REQUEST_LINE.match(body["data"]) if is_unread else None
        if line and (request := parse(body["data"])) and (fields := fields_of(request, line[2])):
            name = f"{body['connection']}:{body['at']}"
            message["rpc"] = {"id": name, "name": line[1], "fields": fields}

    def post(self, to: int, name: str, body: Json, rpc: Json | None) -> None:
        self.send(to, name, body)
        if rpc:
            message: Any = self.host.out["messages"][-1]
            message["rpc"] = {"id": body["exchange"], **rpc}

    def receive(self, body: Json) -> None:
        name = body.get("exchange")
        if name is None:
            super().receive(body)
        elif "request" not in body:
            if caller := self.callers.pop(name, None):
                caller.take_response(body)
        elif name not in self.accepted:
            self.accepted.add(name)
            self.serve(body)

    def serve(self, body: Json) -> None:
        peer, port, name = body["from"], body["port"], body["exchange"].rpartition(".")[0]
        if port not in self.listeners:
            self.host.log(f"network: n{peer} dials the closed port {port}")
            self.send(peer, "TCP reset", {"exchange": body["exchange"]})
            return
        callee = self.idle.pop(name, None)
        if callee is None:
            callee = Callee(self, (body["exchange"], False), peer, Inbox(self))
            callee.caller = name
            self.listeners[port].put((callee, tuple(body["source"])))
        callee.request = body
        callee.inbox.put(body["request"].encode("latin-1"))

    def lose(self, body: Json, is_refused: bool) -> None:
        if "exchange" not in body:
            super().lose(body, is_refused)
        elif caller := self.callers.pop(body["exchange"], None):
            is_new = is_refused and caller.requests == 1
            caller.fail(errno.ECONNREFUSED if is_new else errno.ECONNRESET)


class Caller(Connection):
    network: RpcNetwork
    requests = 0
    # What has been written of the next named request.
    text = ""

    @property
    def exchange(self) -> str:
        return f"{self.key[0]}.{self.requests}"

    def write(self, data: bytes, end: str = "") -> None:
        if end and not self.sent and (self.requests or self.text):
            return
        text, self.text = self.text + data.decode("latin-1"), ""
        line = REQUEST_LINE.match(text)
        is_open = self.key in self.network.connections
        if not (is_open and line and line[1].lower().endswith(self.network.names)):
            super().write(data, end)
        elif request := parse(text):
            self.send_request(text, line[1], line[2], request)
        else:
            self.text = text

    def send_request(self, text: str, path: str, query: str, request: Parsed) -> None:
        network = self.network
        if self.exchange in network.callers or text[request.size :].strip():
            running.refuse("pipelining of a named RPC", "leave `rpcs` out of the adapter")
        self.requests += 1
        network.callers[self.exchange] = self
        self.probe_at = network.ticks + PROBES_MAX * network.timeout_ticks
        body = {"exchange": self.exchange, "request": text, "path": path, **self.opening}
        rpc = {"name": path, "fields": fields_of(request, query) or "{}"}
        network.post(self.peer, f"{text.partition(' ')[0]} {path}"[:40], body, rpc)

    def take_response(self, body: Json) -> None:
        if "response" not in body:
            self.fail(errno.ECONNREFUSED)
            return
        self.note_heard()
        if body["response"]:
            self.inbox.put(body["response"].encode("latin-1"))
        if "ends" in body:
            self.has_ended = True
            self.inbox.put(None)
            self.close()

    def probe(self) -> None:
        if self.network.callers.pop(self.exchange, None):
            self.fail(errno.ETIMEDOUT)
        elif self.sent or not self.requests:
            super().probe()

    def close(self) -> None:
        self.network.callers.pop(self.exchange, None)
        super().close()


class Callee(Connection):
    network: RpcNetwork
    caller = ""
    # The bodies of the request that is being served, and of the last response.
    request: Json | None = None
    response: Json | None = None
    # What has been written of the response.
    text = ""

    def write(self, data: bytes, end: str = "") -> None:
        if self.request:
            self.text += data.decode("latin-1")
            if (response := parse(self.text, bool(end))) or end:
                self.respond(self.request, response)
        if end:
            self.leave_pool()
            # Unless the kit has asked for it, the caller sees it together with the response.
            if self.response and not self.has_read_end:
                self.response["ends"] = True

    def respond(self, request: Json, response: Parsed | None) -> None:
        network, rpc = self.network, None
        self.response = {"exchange": request["exchange"], "response": self.text}
        self.request, self.text = None, ""
        if response:
            has_failed, fields = response.status >= 300, fields_of(response)
            if fields or not has_failed:
                rpc = {"name": request["path"], "fields": fields or "{}", "response": True}
                rpc.update({"failed": True} if has_failed else {})
            if "\nconnection: close" in response.head:
                self.response["ends"] = True
        name = f"HTTP {response.status}" if response else "TCP close"
        network.post(self.peer, name, self.response, rpc)
        # No message says when the caller closes, and a thread that waited for it might serve no other.
        if running.program().loop.threads.is_in_loop():
            network.idle[self.caller] = self
            self.probe_at = network.ticks + 2 * network.timeout_ticks
        else:
            self.probe()

    def probe(self) -> None:
        """Ends a connection that is idle."""
        if not self.request:
            self.leave_pool()
            self.has_ended = True
            self.inbox.put(None)
            self.network.connections.pop(self.key, None)

    def leave_pool(self) -> None:
        if self.network.idle.get(self.caller) is self:
            del self.network.idle[self.caller]
