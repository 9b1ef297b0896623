"""Lets the kit's sockets block, for `socketserver`, `http.client` and all that builds on them."""

import errno
import socket
from typing import Any

from . import running
from .addresses import LOCAL
from .running import SOCKETS, os_error, program, refuse, replace
from .scheduler import deadline_after, wake
from .selecting import wait_for_sockets
from .sockets import RealSocket, Socket

DONT_WAIT, WAIT_ALL = int(getattr(socket, "MSG_DONTWAIT", 0)), int(socket.MSG_WAITALL)
PEEK = int(socket.MSG_PEEK)
# It separates the parts of the commands that `propose` gets.
COMMAND_MARK = b"\x01"


class BlockingSocket(Socket):
    # For `makefile`. A socket stays open until its files are closed too.
    _io_refs = 0
    _closed = False
    is_shut = False
    timeout: float | None = 0

    def __init__(self, *values: Any, **named: Any) -> None:
        super().__init__(*values, **named)
        self.timeout = program().socket_timeout

    def connect(self, address: Any) -> None:
        self.check_open()
        if self.connection and not self.connection.error:
            raise os_error(errno.EALREADY if self.is_dialing() else errno.EISCONN)
        if self.connection:  # Linux lets a socket try again.
            while self.inbox.items:
                self.inbox.take()
            self.inbox = type(self.inbox)(self.network)
        try:
            super().connect(address)
            return
        except BlockingIOError:
            if self.timeout == 0:
                raise
        at = self.timeout and deadline_after(self.timeout)
        if not wait_for_sockets((), [self.inbox.number], lambda: not self.is_dialing(), at):
            raise TimeoutError("timed out")
        if self.connection and self.connection.error:
            raise os_error(self.connection.error)

    def connect_ex(self, address: Any) -> int:
        try:
            self.connect(address)
        except OSError as error:
            return error.errno or errno.EAGAIN
        return 0

    def accept(self) -> Any:
        self.await_input(0)
        if self.is_shut:
            raise os_error(errno.EINVAL)
        return super().accept()

    def recv(self, size: int, flags: int = 0) -> bytes:
        if self.connection is None and self.type == socket.SOCK_STREAM:
            raise os_error(errno.EBADF if self.is_closed else errno.ENOTCONN)
        if size:
            self.await_input(flags)
        if not size or (self.is_shut and not self.inbox.items):
            return b""
        data = super().recv(size, flags)
        if flags and flags & WAIT_ALL and not flags & PEEK and self.timeout is None:
            while self.connection and len(data) < size and (more := self.recv(size - len(data))):
                data += more
        return data

    def recv_into(self, buffer: Any, size: int = 0, flags: int = 0) -> int:
        data = self.recv(size or len(buffer), flags)
        buffer[: len(data)] = data
        return len(data)

    def recvfrom(self, size: int, flags: int = 0) -> Any:
        if self.type == socket.SOCK_STREAM:
            return self.recv(size, flags), None
        self.await_input(flags)
        if flags & PEEK:
            return self.peek()[0][:size], self.peek()[1]
        return super().recvfrom(size)

    def recvfrom_into(self, buffer: Any, size: int = 0, flags: int = 0) -> Any:
        data, source = self.recvfrom(size or len(buffer), flags)
        buffer[: len(data)] = data
        return len(data), source

    def send(self, data: Any, flags: int = 0) -> int:
        self.check_open()
        return super().send(data, flags)

    def sendall(self, data: Any, flags: int = 0) -> Any:
        if type(data) is bytes and data.startswith(b"<?xml") and COMMAND_MARK in data:
            # Each such call would fail, which would look like a stall of the Raft.
            running.fail(
                f"{running.place()} sends a command as XML, which cannot hold its control "
                "characters: in the adapter, give the server `urllib.parse.quote(command)`, "
                "and `unquote` what it applies"
            )
        self.send(data, flags)

    def sendfile(self, file: Any, offset: int = 0, count: int | None = None) -> int:
        if offset:
            file.seek(offset)
        return self.send(file.read(count))

    def shutdown(self, how: int) -> None:
        super().shutdown(how)
        if how != socket.SHUT_WR and self.timeout != 0:
            self.is_shut = True
            wake(program().loop.threads.readers.get(self.inbox.number, []))

    def close(self, *_: object) -> None:
        self._closed = True
        if self._io_refs <= 0 and not self.is_closed:
            super().close()

    __exit__ = close
    makefile: Any = RealSocket.makefile
    _decref_socketios = vars(RealSocket)["_decref_socketios"]

    def __del__(self) -> None:
        """Many threaded servers never close a socket, and Python does it with the last reference."""
        if self.timeout != 0 and running.current and running.current.network is self.network:
            self.close()

    def getblocking(self) -> bool:
        return self.timeout != 0

    def dup(self, *values: Any) -> Any:
        refuse("`dup`, `detach` or `recvmsg` of a socket", SOCKETS)

    detach = recvmsg = recvmsg_into = dup

    # The rest is for the kit.

    def is_dialing(self) -> bool:
        return self.inbox.number in self.network.dialing

    def check_open(self) -> None:
        if self.is_closed:
            raise os_error(errno.EBADF)

    def await_input(self, flags: int) -> None:
        """As on Linux, `shutdown` in another thread ends the wait, but `close` does not."""
        self.check_open()
        items = self.inbox.items
        if items or self.timeout == 0 or self.is_shut or flags & DONT_WAIT:
            return
        at = self.timeout and deadline_after(self.timeout)
        if not wait_for_sockets([self.inbox.number], (), lambda: items or self.is_shut, at):
            raise TimeoutError("timed out")


def socketpair(family: object = None, type: int = socket.SOCK_STREAM, proto: int = 0) -> Any:
    if type != socket.SOCK_STREAM:
        refuse("a pair of datagram sockets", SOCKETS)
    with BlockingSocket() as listener:
        listener.bind((LOCAL, 0))
        listener.listen()
        first = BlockingSocket()
        first.connect((LOCAL, listener.port))
        return first, listener.accept()[0]


def install() -> None:
    vars(socket)["socket"] = BlockingSocket
    replace(socket, "socketpair", socketpair)
    replace(socket, "getdefaulttimeout", lambda: program().socket_timeout)
    replace(socket, "setdefaulttimeout", lambda to: setattr(program(), "socket_timeout", to))
