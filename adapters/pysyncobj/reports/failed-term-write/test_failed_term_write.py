"""Fails while a leader that cannot store a newer term keeps leading in that term."""

import os
import unittest

from cluster import ClusterTest
from pysyncobj import FAIL_REASON


class FailedTermWriteTest(ClusterTest):
    def test_an_acknowledged_write_survives(self) -> None:
        cluster = self.cluster
        cluster.run(5)

        # The leader is partitioned, and the others commit a write.
        old_leader = cluster.isolated = cluster.leader()
        cluster.run(5)
        new_leader = cluster.leader()
        outcomes: list[int] = []
        new_leader.items.append("x", callback=lambda _, reason: outcomes.append(reason))
        cluster.run(1)
        self.assertEqual(outcomes, [FAIL_REASON.SUCCESS], "the setup has failed")

        # The old leader hears of the new term, and fails once to store it.
        obstacle = f"{old_leader.journal}.meta.tmp"
        os.mkdir(obstacle)
        cluster.isolated = None
        for _ in range(100):
            if not old_leader.errors:
                cluster.run(0.001)
        os.rmdir(obstacle)
        self.assertTrue(old_leader.errors, "the setup has failed")

        # The new leader is partitioned in turn.
        cluster.isolated = new_leader
        old_leader.inbox.clear()
        old_leader.items.append("y")
        cluster.run(10)

        self.assertIn("x", cluster.leader().items.rawData(), "an acknowledged write is lost")


if __name__ == "__main__":
    unittest.main()
