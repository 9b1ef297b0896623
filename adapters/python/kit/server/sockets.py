"""Takes the place of `socket.socket` and of the resolver."""

import errno
import socket
import sys
from collections.abc import Iterable
from typing import Any

from . import running
from .addresses import Address
from .network import Connection, Inbox
from .running import SOCKETS, ignore, os_error, program, refuse, replace

RealSocket = socket.socket
DATAGRAM_BYTES_MAX = 65507


class Socket:
    def __new__(cls, *values: Any, **named: Any) -> Any:
        return super().__new__(cls) if running.current else RealSocket(*values, **named)

    def __init__(
        self,
        family: int = socket.AF_INET,
        type: int = socket.SOCK_STREAM,
        proto: int = 0,
        fileno: int | None = None,
    ) -> None:
        is_carried = type in (socket.SOCK_STREAM, socket.SOCK_DGRAM) and fileno is None
        if family not in (socket.AF_INET, socket.AF_INET6) or not is_carried:
            refuse("a Unix, raw or inherited socket", SOCKETS)
        self.family, self.type, self.proto = family, type, proto
        self.network = network = program().network
        self.ports = network.listeners if type == socket.SOCK_STREAM else network.receivers
        self.inbox = Inbox(network)
        self.connection: Connection | None = None
        self.peer: Address | None = None
        self.port = 0
        self.timeout: float | None = None
        self.is_closed = False

    def bind(self, address: Any) -> None:
        self.network.addresses.resolve(address[0])
        if address[1] in self.ports:
            raise os_error(errno.EADDRINUSE)
        self.port = int(address[1]) or self.network.free_port()
        if self.type == socket.SOCK_DGRAM:
            self.listen()

    def listen(self, backlog: int = 0) -> None:
        self.ports[self.port] = self.inbox

    def accept(self) -> tuple[Socket, Address]:
        self.peek()
        # As if another peer had given up a moment earlier.
        self.network.host.maybe_fail("accept", errno.ECONNABORTED)
        connection, peer = self.inbox.take()
        other = type(self)(self.family)
        other.connection, other.inbox = connection, connection.inbox
        other.port, other.peer = self.port, peer
        return other, peer

    def connect(self, address: Any) -> None:
        self.peer = self.route(address)
        if self.type == socket.SOCK_STREAM:
            self.connection = self.network.dial(self.inbox, self.getsockname(), self.peer)
            if self.inbox.number in self.network.dialing:
                raise BlockingIOError(errno.EINPROGRESS, "Operation now in progress")

    def connect_ex(self, address: Any) -> int:
        try:
            self.connect(address)
        except OSError as error:
            return error.errno or 0
        return 0

    def send(self, data: Any, flags: int = 0) -> int:
        if self.connection is None:
            return self.sendto(data, self.getpeername())
        if self.connection.error:
            raise os_error(self.connection.error)
        self.connection.write(bytes(data))
        return len(data)

    sendall = send

    def sendmsg(self, buffers: Iterable[bytes]) -> int:
        return self.send(b"".join(buffers))

    def sendto(self, data: Any, address: Any) -> int:
        if len(data) > DATAGRAM_BYTES_MAX:
            raise os_error(errno.EMSGSIZE)
        to = self.route(address)
        self.network.send_datagram(self.getsockname(), to, bytes(data))
        return len(data)

    def recv(self, size: int, flags: int = 0) -> bytes:
        if self.connection is None:
            return self.recvfrom(size)[0]
        data: bytes | None = self.peek()
        if data is None:
            if self.connection.has_ended:
                self.connection.has_read_end = True
                return b""
            raise os_error(self.connection.error)
        items = self.inbox.items
        while len(items) > 1 and items[1] is not None:
            items.popleft()
            data += items[0]
            items[0] = data
        size = min(size, self.network.read_size(len(data)))
        if flags & socket.MSG_PEEK:
            return data[:size]
        if len(data) > size:
            self.inbox.items[0] = data[size:]
        else:
            self.inbox.take()
        return data[:size]

    def recv_into(self, buffer: Any, size: int = 0) -> int:
        data = self.recv(size or len(buffer))
        buffer[: len(data)] = data
        return len(data)

    def recvfrom(self, size: int) -> tuple[bytes, Address]:
        self.peek()
        data, source = self.inbox.take()
        return data[:size], source

    def shutdown(self, how: int) -> None:
        if self.connection and how != socket.SHUT_RD:
            self.connection.write(b"", "writes")

    def close(self, *_: object) -> None:
        if self.connection:
            self.connection.close()
        elif self.ports.get(self.port) is self.inbox:
            del self.ports[self.port]
        self.is_closed = True
        self.network.readable.pop(self.inbox.number, None)

    def __enter__(self) -> Any:
        return self

    __exit__ = close

    def __hash__(self) -> int:
        return self.inbox.number

    def fileno(self) -> int:
        return -1 if self.is_closed else self.inbox.number

    def getsockname(self) -> Address:
        return self.network.addresses.ips[self.network.host.id], self.port

    def getpeername(self) -> Address:
        if self.peer is None:
            raise os_error(errno.ENOTCONN)
        return self.peer

    def setblocking(self, blocks: bool) -> None:
        self.timeout = None if blocks else 0

    def settimeout(self, timeout: float | None) -> None:
        self.timeout = timeout

    def gettimeout(self) -> float | None:
        return self.timeout

    def setsockopt(self, level: int, option: int, value: object) -> None:
        if (level, option) == (socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP):
            refuse("multicast", SOCKETS)

    def getsockopt(self, level: int, option: int) -> int:
        if (level, option) == (socket.SOL_SOCKET, socket.SO_ERROR) and self.connection:
            return self.connection.error
        return self.type if option == socket.SO_TYPE else 0

    set_inheritable = ignore

    # The rest is for the kit.

    def route(self, address: Any) -> Address:
        if address[0] in ("<broadcast>", "255.255.255.255"):
            refuse("a broadcast", SOCKETS)
        if not self.port:
            self.bind(("", 0))
        return self.network.addresses.resolve(address[0]), int(address[1])

    def peek(self) -> Any:
        if not self.inbox.items:
            raise os_error(errno.EAGAIN)
        return self.inbox.items[0]


def getaddrinfo(
    host: Any, port: Any, family: int = 0, type: int = 0, proto: int = 0, flags: int = 0
) -> list[Any]:
    address = program().network.addresses.resolve(host), int(port or 0)
    return [(socket.AF_INET, type or socket.SOCK_STREAM, proto, "", address)]


def install() -> None:
    vars(socket)["socket"] = Socket
    replace(socket, "getaddrinfo", getaddrinfo)
    replace(socket, "gethostbyname", lambda host: program().network.addresses.resolve(host))
    replace(socket, "gethostname", lambda: f"n{program().host.id}")
    # A client such as httpx would spend longer on certificates than a test takes, and TLS is refused.
    context = getattr(sys.modules.get("ssl"), "SSLContext", None)
    for name in ("load_verify_locations", "load_default_certs", "set_default_verify_paths"):
        replace(context, name, ignore)
    replace(socket, "getfqdn", lambda name="": name or socket.gethostname())
