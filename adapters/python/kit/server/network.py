"""TCP and UDP on top of Whitewater's messages.

Nothing is sent again, so a lost message breaks its connection. Bytes travel as Latin-1 text.
"""

import errno
import itertools
from collections import deque
from typing import Any

from ..plain import Json
from .addresses import NODES_MAX, Address, Addresses
from .host import Host
from .names import name_of
from .running import os_error
from .streams import BLANKS, Stream

FIRST_FREE_PORT, FREE_PORTS = 32768, 32768
# An idle connection is first probed after so many election timeouts. One that awaits a response is
# probed after each, so that a call to a peer that has crashed ends.
IDLE_TIMEOUTS = 8
# After so many probes in a row, the peer is asked for a sign of life, and then given up.
PROBES_QUIET, PROBES_MAX = 3, 8
# The smallest segment that IPv4 allows TCP. No real network splits a shorter write.
SEGMENT_BYTES = 536
MERGE_CHANCE = 0.25


class Inbox:
    """What has arrived for a socket: bytes, datagrams or connections."""

    def __init__(self, network: Network) -> None:
        self.number = next(network.numbers)
        self.readable = network.readable
        self.items: deque[Any] = deque()

    def put(self, item: Any) -> None:
        self.items.append(item)
        self.readable[self.number] = None

    def take(self) -> Any:
        if len(self.items) == 1:
            self.readable.pop(self.number, None)
        return self.items.popleft()


class Network:
    def __init__(self, host: Host, addresses: Addresses, timeout_ticks: int) -> None:
        self.host = host
        self.addresses = addresses
        self.timeout_ticks = timeout_ticks
        self.ticks = 0
        # Tells this start of the node from its others.
        self.life = host.start["seed"]
        # Far above the descriptors of real files.
        self.numbers = itertools.count(1 << 24)
        self.readable: dict[int, None] = {}
        self.listeners: dict[int, Inbox] = {}
        self.receivers: dict[int, Inbox] = {}
        # By name, and by whether this end has dialed.
        self.connections: dict[tuple[str, bool], Connection] = {}
        # A duplicate must not open a connection again.
        self.accepted: set[str] = set()
        self.is_starting = True
        # The sockets that wait for a handshake.
        self.dialing: set[int] = set()
        # By peer: the ports that have answered, and the tick of the first dial since its last message.
        self.open_ports: dict[int, set[int]] = {}
        self.silent_since: dict[int, int] = {}
        # A segment that the server will read together with the next.
        self.unread: Json | None = None

    def free_port(self) -> int:
        """Nodes can share a host, so no two choose the same port."""
        number = (self.life + next(self.numbers)) * NODES_MAX + self.host.id
        return FIRST_FREE_PORT + number % FREE_PORTS

    def dial(self, inbox: Inbox, source: Address, to: Address) -> Connection:
        peer = self.addresses.node_at(to)
        if peer == self.host.id and to[1] not in self.listeners:
            self.host.log(
                f"network: no peer has the address {to[0]}:{to[1]}, and it is closed here"
            )
            raise os_error(errno.ECONNREFUSED)
        key = f"{self.host.id}.{self.life}.{inbox.number}", True
        return self.open(key, peer, inbox, {"source": source, "port": to[1]})

    def open(self, key: tuple[str, bool], peer: int, inbox: Inbox, opening: Json) -> Connection:
        connection = Connection(self, key, peer, inbox)
        connection.opening = opening
        if self.needs_handshake(peer, opening["port"]):
            connection.opening["waits"] = True
            self.dialing.add(inbox.number)
        connection.write(b"")
        return connection

    def needs_handshake(self, peer: int, port: int) -> bool:
        """A real handshake is a tiny part of an election timeout, but here it would be a fifth.

        So a dial waits only if it is in doubt: the port has never answered, or the peer has since
        refused or been silent for an election timeout. A start cannot wait for a peer.
        """
        if self.is_starting or peer == self.host.id:
            return False
        silence = self.ticks - self.silent_since.setdefault(peer, self.ticks)
        return port not in self.open_ports.get(peer, ()) or silence > self.timeout_ticks

    def read_size(self, size: int) -> int:
        """How many of the bytes that have arrived one read returns."""
        if size > SEGMENT_BYTES and self.host.choices.get("splitsStreams"):
            return self.host.random.randint(SEGMENT_BYTES, size)
        return size

    def send(self, to: int, name: str, body: Json) -> None:
        body["from"] = self.host.id
        if to == self.host.id:
            self.receive(body)
        else:
            self.host.enclose(
                {"kind": "other", "to": to, "term": 0, "name": name, "body": None}, body
            )

    def stream_to(self, peer: int, port: int, has_dialed: bool) -> Stream | None:
        """Messages are read only if the adapter names RPCs."""
        return None

    def send_datagram(self, source: Address, to: Address, data: bytes) -> None:
        peer = self.addresses.node_at(to)
        stream = self.stream_to(peer, to[1], True)
        fields = next(stream.cut(data, True, self.ticks))[1] if stream else None
        self.send(peer, "datagram", {"source": source, "port": to[1], "data": str(data, "latin-1")})
        if fields:
            message: Any = self.host.out["messages"][-1]
            ports = "-".join(map(str, sorted([source[1], to[1]])))
            message["rpc"] = {"id": ports, "name": "", "fields": fields, "position": -1}

    def end_call(self) -> None:
        """Call it once nothing more is written to the messages of this answer."""
        for part in (*self.host.held, self.host.out):
            for message in part.get("messages", []):
                body: Any = message["body"]
                if body.get("data"):
                    self.label(message)

    def label(self, message: Any) -> None:
        body = message["body"]
        plain = "TCP data" if body.get("dialer") else "response"
        message["name"] = name_of(body["data"], plain if "dialer" in body else "datagram")

    def deliver(self, body: Json) -> None:
        """Takes a peer's message. A busy server finds two writes in one read, so some must wait."""
        self.silent_since.pop(body.get("from", -1), None)
        may_wait = not self.unread and body.get("at") and body["data"] and not body["end"]
        # A test may deliver a whole message by hand, so that waits only if another follows closely.
        may_wait = may_wait and "prompt" not in body
        self.receive_unread()
        splits = self.host.choices.get("splitsStreams")
        if may_wait and splits and self.host.random.random() < MERGE_CHANCE:
            self.unread = body
        else:
            self.receive(body)

    def receive_unread(self) -> None:
        if body := self.unread:
            self.unread = None
            self.receive(body)

    def receive(self, body: Json) -> None:
        if "connection" not in body:
            self.receive_datagram(body)
            return
        name, has_dialed = key = body["connection"], not body["dialer"]
        if "accepts" in body:  # Even if this dial has timed out, the next need not wait.
            self.open_ports.setdefault(body["from"], set()).add(body["accepts"])
        if key in self.connections:
            self.connections[key].receive(body)
        elif "error" in body:
            return
        elif (
            not has_dialed and "at" in body and body["knows"] is None and name not in self.accepted
        ):
            self.accepted.add(name)
            Connection(self, key, body["from"], Inbox(self)).receive(body)
        # A first segment is a duplicate here, and the response to it may be under way.
        elif "probe" in body or (body.get("data") and body["at"] > 0):
            self.reset(key, body["from"], errno.ECONNRESET)

    def receive_datagram(self, body: Json) -> None:
        source = tuple(body["source"])
        self.addresses.exact.setdefault(source, body["from"])  # For the response.
        if body["port"] in self.receivers:
            self.receivers[body["port"]].put((body["data"].encode("latin-1"), source))
        else:
            self.host.log(f"network: a datagram has arrived at the closed port {body['port']}")

    def reset(self, key: tuple[str, bool], peer: int, code: int) -> None:
        error = "refused" if code == errno.ECONNREFUSED else "reset"
        self.send(peer, "TCP reset", {"connection": key[0], "dialer": key[1], "error": error})

    def lose(self, body: Json, is_refused: bool) -> None:
        if "connection" not in body or "error" in body:
            return
        key = body["connection"], body["dialer"]
        if is_refused:
            self.open_ports.pop(body["to"], None)
        if connection := self.connections.get(key):
            if is_refused or connection.inbox.number in self.dialing:
                is_new = connection.peer_life is None
                connection.fail(errno.ECONNREFUSED if is_new else errno.ECONNRESET)
                return
            if "port" in body and connection.sent == 1 and not (body["data"] or body["end"]):
                connection.sent = 0  # A real dial would still be trying.
                return
            connection.fail(errno.ECONNRESET)
        if body["knows"] is not None and body.get("data"):
            self.reset(key, body["to"], errno.ECONNRESET)

    def tick(self) -> None:
        self.ticks += 1
        self.receive_unread()
        for connection in list(self.connections.values()):
            if self.ticks >= connection.probe_at and connection.peer != self.host.id:
                connection.probe()


class Connection:
    """One end. Its inbox gets bytes, and finally None."""

    def __init__(self, network: Network, key: tuple[str, bool], peer: int, inbox: Inbox) -> None:
        self.network = network
        self.key = key
        self.peer = peer
        self.inbox = inbox
        self.opening: Json = {}
        self.peer_life: int | None = None
        # Counts of segments.
        self.sent = self.received = 0
        # Segments that have overtaken another.
        self.early: dict[int, Json] = {}
        # The message of the last segment, and the answer that it leaves with.
        self.last: tuple[Any, object] = {}, None
        # The port that was dialed, and what this end has written.
        self.port = 0
        self.stream: Stream | None = None
        self.error = 0
        self.has_ended = self.has_read_end = False
        # The counts when a probe last showed that a segment is missing.
        self.stuck_at: tuple[int, int] | None = None
        self.awaits_response = False
        self.unanswered_probes = 0
        # In ticks.
        self.heard_at = self.probe_at = 0
        self.note_heard()
        network.connections[key] = self

    def write(self, data: bytes, end: str = "") -> None:
        """`end` is `writes` or `all`. What a node writes after one event is one segment."""
        network = self.network
        if self.key not in network.connections:
            self.error = self.error or errno.EPIPE  # As with TCP, only the second write fails.
            return
        if self.key[1] and not self.awaits_response:
            self.awaits_response, self.probe_at = True, network.ticks + network.timeout_ticks
        port = self.opening.get("port", self.port)
        self.stream = stream = self.stream or network.stream_to(self.peer, port, self.key[1])
        if not stream:
            self.post(data, end)
            return
        for piece, fields in stream.cut(data, bool(end), network.ticks):
            self.post(piece, "" if fields else end, bool(fields))
            if fields:
                place = {
                    "id": self.key[0],
                    "position": stream.messages,
                    "response": not self.key[1],
                }
                self.last[0]["rpc"] = {"name": "", "fields": fields, **place}
                self.last[0]["body"]["prompt"] = True

    def post(self, data: bytes, end: str, ends_message: bool = False) -> None:
        """After a whole message of the server, a segment takes only a line end or a close."""
        host, (message, out) = self.network.host, self.last
        is_full = "rpc" in message and (ends_message or data.strip(BLANKS))
        if out is host.out and not is_full:
            message["body"]["data"] += data.decode("latin-1")
            message["body"]["end"] = end
            return
        if out is host.out:
            del message["body"]["prompt"]
        segment: Json = {"at": self.sent, "data": data.decode("latin-1"), "end": end}
        if self.sent == 0:
            segment.update(self.opening)
        self.sent += 1
        self.send(
            "TCP close" if end else "TCP accept" if "accepts" in segment else "TCP open", segment
        )
        if self.peer != host.id:
            self.last = host.out["messages"][-1], host.out

    def send(self, name: str, segment: Json) -> None:
        segment["connection"], segment["dialer"] = self.key
        segment.update(to=self.peer, life=self.network.life, knows=self.peer_life)
        self.network.send(self.peer, name, segment)

    def close(self) -> None:
        self.write(b"", "all")
        self.network.dialing.discard(self.inbox.number)
        self.network.connections.pop(self.key, None)

    def receive(self, segment: Json) -> None:
        if "error" in segment:
            if segment["error"] == "refused":
                self.network.open_ports.get(self.peer, set()).discard(self.opening.get("port", 0))
            self.fail(errno.ECONNREFUSED if segment["error"] == "refused" else errno.ECONNRESET)
        elif self.peer_life not in (None, segment["life"]):
            # A duplicate has opened the connection again after the peer's restart.
            self.abort(errno.ECONNRESET)
        elif "probe" in segment:
            self.unanswered_probes = 0
            self.answer_probe(*segment["probe"])
            if "asks" in segment and not self.error:
                self.send("TCP acknowledgement", {"alive": True})
        elif "alive" in segment:
            self.unanswered_probes = 0
        elif segment["at"] >= self.received:
            self.peer_life = segment["life"]
            self.early[segment["at"]] = segment
            while self.received in self.early and not self.error:
                self.take(self.early.pop(self.received))

    def take(self, segment: Json) -> None:
        self.received += 1
        self.note_heard()
        if "port" in segment:
            self.port = segment["port"]
            if segment["port"] not in self.network.listeners:
                self.network.host.log(
                    f"network: n{self.peer} dials the closed port {segment['port']}"
                )
                self.abort(errno.ECONNREFUSED)
                return
            self.network.listeners[segment["port"]].put((self, tuple(segment["source"])))
            if "waits" in segment:
                self.opening = {"accepts": segment["port"]}
                self.write(b"")
        self.network.dialing.discard(self.inbox.number)
        if segment["data"]:
            self.inbox.put(segment["data"].encode("latin-1"))
        if segment["end"]:
            self.has_ended = True
            self.inbox.put(None)
        if segment["end"] == "all":
            del self.network.connections[self.key]

    def note_heard(self) -> None:
        self.awaits_response, self.unanswered_probes = False, 0
        self.heard_at = self.network.ticks
        self.probe_at = self.heard_at + IDLE_TIMEOUTS * self.network.timeout_ticks

    def probe(self) -> None:
        self.probe_at = self.network.ticks + self.network.timeout_ticks
        if self.opening and self.sent == 0:
            self.write(b"")
            return
        if not self.awaits_response:
            # Longer and longer waits keep forgotten connections from flooding the network.
            self.probe_at += self.network.ticks - self.heard_at
        else:
            self.unanswered_probes += 1
        if self.unanswered_probes > PROBES_MAX:
            self.fail(errno.ETIMEDOUT)
            return
        asks = {"asks": True} if self.unanswered_probes > PROBES_QUIET else {}
        self.send("TCP keep-alive", {"probe": [self.sent, self.received], **asks})

    def answer_probe(self, sent: int, received: int) -> None:
        """Finds a segment that a test has dropped without telling its sender."""
        if sent > self.received or received < self.sent:
            if self.stuck_at == (self.received, received):
                self.abort(errno.ECONNRESET)
            self.stuck_at = self.received, received

    def abort(self, code: int) -> None:
        self.fail(errno.ECONNRESET)
        self.network.reset(self.key, self.peer, code)

    def fail(self, code: int) -> None:
        self.error = code
        self.network.dialing.discard(self.inbox.number)
        self.inbox.put(None)
        self.network.connections.pop(self.key, None)
