"""Fails while a follower acknowledges an entry that its journal could not take."""

import os
import unittest

from cluster import ClusterTest
from pysyncobj import FAIL_REASON


class FullJournalTest(ClusterTest):
    def test_an_acknowledged_write_survives(self) -> None:
        cluster = self.cluster
        cluster.run(5)
        leader = cluster.leader()
        full, cluster.isolated = [server for server in cluster.servers if server is not leader]

        # One follower is partitioned, and the journal of the other cannot grow.
        size = full.file_size_limit = os.path.getsize(full.journal)
        outcomes: list[int] = []
        leader.items.append("x" * size, callback=lambda _, reason: outcomes.append(reason))
        cluster.run(1)
        self.assertTrue(full.errors, "the setup has failed")
        acknowledged = outcomes.count(FAIL_REASON.SUCCESS)

        # That follower restarts with room on its disk, and the leader is partitioned instead.
        self.restart(full)
        cluster.isolated = leader
        cluster.run(10)

        kept = len(cluster.leader().items)
        self.assertGreaterEqual(kept, acknowledged, "an acknowledged write is lost")


if __name__ == "__main__":
    unittest.main()
