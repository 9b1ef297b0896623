"""Carries unary calls of gRPC: one message for the request, and one for its response.

There are no connections, and so no handshakes and no backoff. The folder `grpcio` has the API.
"""

import itertools
from collections.abc import Callable
from typing import Any

from ..plain import Json
from . import running
from .addresses import Address
from .network import Network
from .scheduler import Scheduler

# A call is probed after each election timeout, and fails after so many probes without an answer.
PROBES_MAX = 8
# The method of a call that only asks whether a port is open.
CONNECT = ""


def failure(code: str, details: str) -> Json:
    return {"code": code, "details": details}


def unreachable(why: str) -> Json:
    """No server has seen the request, so `wait_for_ready` may send it again."""
    return {**failure("UNAVAILABLE", f"failed to connect to all addresses; {why}"), "unsent": True}


class Pending:
    def __init__(self, body: Json, end: Callable[[Json], None], sent_at: int) -> None:
        self.body = body
        self.end = end
        self.sent_at = self.probed_at = sent_at
        self.probes = 0


class Calls:
    def __init__(self, network: Network, threads: Scheduler) -> None:
        self.network = network
        self.threads = threads
        self.numbers = itertools.count(1)
        self.servers: dict[int, Callable[[Json], None]] = {}
        self.pending: dict[str, Pending] = {}
        # The requests that have arrived. While one is being served, it has the function to cancel it.
        self.served: dict[str, Callable[[], None] | None] = {}
        # The requests whose responses were lost.
        self.broken: set[str] = set()
        # For each address, what waits until it accepts a connection.
        self.connecting: dict[Address, list[Callable[[], None]]] = {}
        # Gets each request or successful response that leaves the node, with its objects:
        # `describe(message, method, request, response)`. A request has no response.
        self.describe: Callable[[Any, str, Any, Any], None] = running.ignore

    def request(self, to: Address, fields: Json, request: Any, end: Callable[[Json], None]) -> str:
        """`end` gets the response, and must not block. Returns the key in `pending`."""
        network = self.network
        name = f"{network.host.id}.{network.life}.{next(self.numbers)}"
        body = {**fields, "call": name, "port": to[1]}
        self.pending[name] = Pending(body, end, network.ticks)
        try:
            body["to"] = network.addresses.node_at((network.addresses.resolve(to[0]), to[1]))
        except OSError:
            body["to"] = None
        if body["to"] is None or (body["to"] == network.host.id and to[1] not in self.servers):
            network.host.log(f"network: no node serves gRPC at {to[0]}:{to[1]}")
            body["to"] = None
        else:
            self.send(body, label_of(body), request)
        return name

    def respond(self, to: Json, fields: Json, request: Any = None, response: Any = None) -> None:
        if to["call"] in self.served:
            self.served[to["call"]] = None
        body = {**fields, "grpc": to["grpc"], "call": to["call"], "to": to["from"]}
        self.send(body, f"{label_of(to)} {fields['code']}", request, response)

    def cancel(self, name: str) -> None:
        call = self.pending.pop(name, None)
        if call and call.body["to"] is not None:
            body = {"grpc": call.body["grpc"], "call": name, "to": call.body["to"], "cancels": True}
            self.send(body, "gRPC cancel")

    def connect(self, to: Address, on_ready: Callable[[], None]) -> None:
        """All channels to an address share the attempts, because many servers never close one."""
        waiting = self.connecting.setdefault(to, [])
        waiting.append(on_ready)

        def end(response: Json) -> None:
            if response["code"] == "OK":
                for one in self.connecting.pop(to, []):
                    one()

        def attempt() -> None:
            if self.connecting.get(to) is waiting:
                self.request(to, {"grpc": CONNECT}, None, end)
                pause = self.network.timeout_ticks * self.network.host.tick_seconds / 2
                self.threads.set_timer(self.threads.loop.now + pause, attempt)

        if len(waiting) == 1:
            attempt()

    def send(self, body: Json, label: str, request: Any = None, response: Any = None) -> None:
        host = self.network.host
        body["from"] = host.id
        if body["to"] == host.id:
            self.receive(body)
            return
        host.enclose(
            {"kind": "other", "to": body["to"], "term": 0, "name": label, "body": None}, body
        )
        if request is not None:
            self.describe(host.out["messages"][-1], body["grpc"], request, response)

    def receive(self, body: Json) -> None:
        name = body["call"]
        if "code" in body:
            if name not in self.pending and body["grpc"] != CONNECT:
                self.network.host.log(
                    f"network: the call {label_of(body)} has ended, so its response is ignored"
                )
            self.end(name, body)
        elif "cancels" in body:
            if cancel := self.served.get(name):
                cancel()
        elif "alive" in body:
            if name in self.pending:
                self.pending[name].probes = 0
        elif "probe" in body:
            self.answer_probe(body)
        elif name not in self.served:
            self.served[name] = None
            if body["port"] not in self.servers:
                self.network.host.log(
                    f"network: n{body['from']} calls the closed port {body['port']}"
                )
                self.respond(body, unreachable("Connection refused"))
            elif body["grpc"] == CONNECT:
                self.respond(body, {"code": "OK"})
            else:
                self.servers[body["port"]](body)

    def answer_probe(self, probe: Json) -> None:
        """On a real connection, a keep-alive overtakes neither the request nor the response.

        So while one of them may still be under way, a probe gets no answer.
        """
        name = probe["call"]
        has_restarted = name not in self.served and self.network.ticks <= probe["age"]
        if self.served.get(name):
            self.send({**probe, "to": probe["from"], "alive": True}, "gRPC acknowledgement")
        elif has_restarted or name in self.broken:
            self.respond(probe, failure("UNAVAILABLE", "Socket closed"))

    def lose(self, body: Json, is_refused: bool) -> None:
        """If it was a response, the caller learns of that by its deadline or its next probe."""
        if "code" in body:
            self.broken.add(body["call"])
        elif is_refused and "probe" not in body:
            self.end(body["call"], unreachable("Connection refused"))
        else:
            self.end(body["call"], failure("UNAVAILABLE", "Connection reset by peer"))

    def end(self, name: str, response: Json) -> None:
        if call := self.pending.pop(name, None):
            call.end(response)

    def tick(self) -> None:
        ticks = self.network.ticks
        for name, call in list(self.pending.items()):
            method, to = call.body["grpc"], call.body["to"]
            if to is None:  # Only now, so that retries without a pause let time pass.
                self.end(name, unreachable("Connection refused"))
            elif ticks - call.probed_at >= self.network.timeout_ticks:
                call.probed_at = ticks
                call.probes += 1
                if call.probes > PROBES_MAX:
                    self.end(name, failure("UNAVAILABLE", "Connection timed out"))
                elif method != CONNECT:
                    probe = {"grpc": method, "call": name, "to": to, "probe": True}
                    self.send({**probe, "age": ticks - call.sent_at}, "gRPC keep-alive")


def label_of(body: Json) -> str:
    return body["grpc"].rpartition("/")[2][:40] or "gRPC connect"
