"""Which node a host and a port lead to."""

import contextlib
import errno
import re
import socket
from collections.abc import Callable
from typing import Any

from ..errors import Misuse
from ..messages import StartCall
from .running import os_error

Address = tuple[str, int]

NODES_MAX = 32
LOCAL = "127.0.0.1"
LOCAL_NAMES = (None, "", "localhost", LOCAL, "0.0.0.0", "::", "::1")
NUMERIC = re.compile(r"\d+(\.\d+){3}")


class Addresses:
    def __init__(
        self, start: StartCall, address: Callable[[int], str] | None, may_grow: bool
    ) -> None:
        self.id = start["id"]
        self.names: dict[Any, str] = dict.fromkeys(LOCAL_NAMES, LOCAL)
        self.exact: dict[Address, int] = {}
        self.hosts: dict[str, set[int]] = {}
        # For each node, the IP address that its peers see.
        self.ips: dict[int, str] = {}
        members = {self.id, *start["members"]["voters"]}
        for node in sorted(members):
            self.add_node(node, address)
        for node in sorted({*range(NODES_MAX)} - members) if may_grow else ():
            with contextlib.suppress(LookupError):  # The adapter may have a list.
                self.add_node(node, address)

    def add_node(self, node: int, address: Callable[[int], str] | None) -> None:
        self.add(node, f"n{node}")
        if address:
            host, _, port = str(address(node)).rpartition(":")
            if not port.isdigit() or "/" in host:
                raise Misuse(f'`address` must return "host:port" (got {address(node)!r})')
            self.exact[self.add(node, host.strip("[]")), int(port)] = node

    def add(self, node: int, host: str) -> str:
        ip = self.names.setdefault(host, host if NUMERIC.fullmatch(host) else f"192.0.2.{node + 1}")
        self.hosts.setdefault(ip, set()).add(node)
        self.ips[node] = ip
        return ip

    def resolve(self, host: Any) -> str:
        host = host.decode() if isinstance(host, bytes) else host
        if host not in self.names and not NUMERIC.fullmatch(host):
            raise socket.gaierror(socket.EAI_NONAME, "Name or service not known")
        return self.names.get(host) or str(host)

    def node_at(self, address: Address) -> int:
        if address in self.exact:
            return self.exact[address]
        nodes = self.hosts.get(address[0], set())
        if address[0] == LOCAL or self.id in nodes:
            return self.id
        if len(nodes) != 1:
            raise os_error(errno.ECONNREFUSED if nodes else errno.EHOSTUNREACH)
        return min(nodes)
