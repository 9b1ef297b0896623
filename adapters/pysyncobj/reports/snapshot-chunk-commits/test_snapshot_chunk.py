"""Fails while a chunk of a snapshot advances a follower's commit index."""

from __future__ import annotations

import random
import tempfile
import unittest
from collections import deque
from typing import Any
from unittest import mock

from pysyncobj import FAIL_REASON, SyncObj, SyncObjConf
from pysyncobj.batteries import ReplList
from pysyncobj.node import Node
from pysyncobj.transport import Transport

NAMES = ("a", "b", "c")


class Server(Transport):
    """A replicated list with its journal and dump files, and a transport that keeps the order."""

    def __init__(self, cluster: Cluster, name: str, folder: str) -> None:
        super().__init__(None, None, None)
        self.cluster, self.node, self.items = cluster, Node(name), ReplList()
        self.inbox: deque[tuple[Node, Any]] = deque()
        conf = SyncObjConf(
            autoTick=False,
            useFork=False,
            journalFile=f"{folder}/{name}.journal",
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


class SnapshotChunkTest(unittest.TestCase):
    def setUp(self) -> None:
        random.seed(1)
        self.cluster = Cluster()
        clock = mock.patch("pysyncobj.syncobj.monotonicTime", self.cluster.clock)
        clock.start()
        self.addCleanup(clock.stop)
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        for name in NAMES:
            self.cluster.servers.append(Server(self.cluster, name, folder.name))
            self.addCleanup(self.cluster.servers[-1].raft.destroy)

    def test_an_uncommitted_write_is_not_acknowledged(self) -> None:
        cluster = self.cluster
        cluster.run(5)

        # The leader is partitioned, and appends a write that no other node receives.
        old_leader = cluster.isolated = cluster.leader()
        outcomes: list[int] = []
        old_leader.items.append("lost", callback=lambda _, reason: outcomes.append(reason))
        cluster.run(5)

        # The new leader commits other writes, and compacts its log.
        new_leader = cluster.leader()
        for item in ("x", "y", "z"):
            new_leader.items.append(item)
        cluster.run(1)
        new_leader.raft.forceLogCompaction()
        cluster.run(1)

        # The old leader returns, and receives the snapshot.
        cluster.isolated = None
        cluster.run(5)

        for server in cluster.servers:
            self.assertEqual(server.items.rawData(), ["x", "y", "z"])
        self.assertNotIn(FAIL_REASON.SUCCESS, outcomes, "a write that no node has was acknowledged")


if __name__ == "__main__":
    unittest.main()
