"""Runs PySyncObj for the tests of the reports."""

import contextlib
import random
import resource
import tempfile
import unittest
from collections import deque
from typing import Any
from unittest import mock

from pysyncobj import SyncObj, SyncObjConf
from pysyncobj.batteries import ReplList
from pysyncobj.node import Node
from pysyncobj.transport import Transport

NAMES = ("a", "b", "c")


class Server(Transport):
    """A replicated list with its journal and dump files, and a transport that keeps the order."""

    def __init__(self, cluster: Cluster, name: str, folder: str) -> None:
        super().__init__(None, None, None)
        self.cluster, self.node, self.items = cluster, Node(name), ReplList()
        self.journal = f"{folder}/{name}.journal"
        self.file_size_limit: int | None = None
        self.errors: list[Exception] = []
        self.inbox: deque[tuple[Node, Any]] = deque()
        conf = SyncObjConf(
            autoTick=False,
            useFork=False,
            dynamicMembershipChange=True,
            journalFile=self.journal,
            fullDumpFile=f"{folder}/{name}.dump",
        )
        peers = [Node(peer) for peer in NAMES if peer != name]
        self.raft = SyncObj(self.node, peers, conf, [self.items], Node, self)
        for peer in peers:
            self._onNodeConnected(peer)

    def send(self, node: Node, message: Any) -> bool:
        receiver = self.cluster.servers[NAMES.index(node.id)]
        if self.cluster.isolated in (self, receiver):
            return False
        receiver.inbox.append((self.node, message))
        return True

    def step(self) -> None:
        """Goes on after an error of a file, as the library's own thread does."""
        limits = resource.getrlimit(resource.RLIMIT_FSIZE)
        if self.file_size_limit is not None:
            resource.setrlimit(resource.RLIMIT_FSIZE, (self.file_size_limit, limits[1]))
        try:
            self.tick()
        except (OSError, ValueError) as error:
            self.errors.append(error)
        finally:
            resource.setrlimit(resource.RLIMIT_FSIZE, limits)

    def stop(self) -> None:
        with contextlib.suppress(ValueError):  # An error has closed the journal.
            self.raft.destroy()

    def tick(self) -> None:
        """Handles one message for each tick, as when a socket delivers them one by one."""
        self.raft.doTick()
        while self.inbox:
            self._onMessageReceived(*self.inbox.popleft())
            self.raft.doTick()


class Cluster:
    """Three servers on one thread, with a simulated clock."""

    def __init__(self) -> None:
        self.now = 0.0
        self.servers: list[Server] = []
        self.isolated: Server | None = None

    def clock(self) -> float:
        """Every reading advances it a little, because the library has loops that wait for it."""
        self.now += 1e-6
        return self.now

    def run(self, seconds: float) -> None:
        end = self.now + seconds
        while self.now < end:
            self.now += 0.01
            for server in self.servers:
                server.step()

    def leader(self) -> Server:
        reachable = [server for server in self.servers if server is not self.isolated]
        [leader] = [server for server in reachable if server.raft._isLeader()]
        return leader


class ClusterTest(unittest.TestCase):
    def setUp(self) -> None:
        random.seed(1)
        self.cluster = Cluster()
        clock = mock.patch("pysyncobj.syncobj.monotonicTime", self.cluster.clock)
        clock.start()
        self.addCleanup(clock.stop)
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = folder.name
        for name in NAMES:
            self.cluster.servers.append(Server(self.cluster, name, folder.name))
            self.addCleanup(self.cluster.servers[-1].stop)

    def restart(self, server: Server) -> None:
        server.stop()
        restarted = Server(self.cluster, server.node.id, self.folder)
        self.cluster.servers[NAMES.index(server.node.id)] = restarted
        self.addCleanup(restarted.stop)
