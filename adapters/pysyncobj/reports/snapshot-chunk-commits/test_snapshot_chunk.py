"""Fails while a chunk of a snapshot advances a follower's commit index."""

import unittest

from cluster import ClusterTest
from pysyncobj import FAIL_REASON


class SnapshotChunkTest(ClusterTest):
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
