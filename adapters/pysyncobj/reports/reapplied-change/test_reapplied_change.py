"""Fails while applying the addition of a node undoes its later removal."""

import unittest
from collections.abc import Callable

from cluster import ClusterTest
from pysyncobj import FAIL_REASON


class ReappliedChangeTest(ClusterTest):
    def commit(self, request: Callable[..., None], argument: object) -> None:
        outcomes: list[int] = []
        request(argument, callback=lambda _, reason: outcomes.append(reason))
        deadline = self.cluster.now + 5
        while not outcomes and self.cluster.now < deadline:
            self.cluster.run(0.01)
        self.assertEqual(outcomes, [FAIL_REASON.SUCCESS], "the setup has failed")

    def test_an_acknowledged_write_survives(self) -> None:
        cluster = self.cluster
        cluster.run(5)
        leader = cluster.leader()
        follower, guest = [server for server in cluster.servers if server is not leader]
        self.commit(leader.raft.removeNodeFromCluster, guest.node)

        # The follower gets an addition and a removal together, when only the first is committed.
        cluster.isolated = follower
        self.commit(leader.raft.addNodeToCluster, guest.node)
        cluster.isolated = None
        self.commit(leader.raft.removeNodeFromCluster, guest.node)

        # The leader becomes the only member, so no other node may win.
        cluster.isolated = leader
        self.commit(leader.raft.removeNodeFromCluster, follower.node)
        self.commit(leader.items.append, "x")
        cluster.run(10)

        for server in cluster.servers:
            if server.raft._isLeader():
                self.assertEqual(len(server.items), 1, "a leader lacks an acknowledged write")


if __name__ == "__main__":
    unittest.main()
