package org.apache.kafka.raft;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fails while a replica skips the voter changes that replace its truncated records. */
class SplitBrainTest {
  @Test
  void replicasCommitTheSameRecordsAfterATruncation(@TempDir Path folder) throws IOException {
    try (Cluster cluster = new Cluster(folder, 3)) {
      cluster.elect(0);

      // Node 0 is partitioned from the others, and appends three records that are never committed.
      cluster.partition(0);
      cluster.node(0).append("lost 1", "lost 2", "lost 3");

      // Node 1 fills the same offsets with its LeaderChange record and two VotersRecords,
      // which add the nodes 3 and 4.
      cluster.elect(1);
      cluster.addVoter(1);
      cluster.addVoter(1);

      // Node 0 truncates its log and catches up.
      cluster.heal();
      cluster.node(1).append("healed");
      cluster.await(() -> cluster.nodes.stream().allMatch(node -> node.hasCommitted("healed")));

      // Nodes 0 and 2 are a minority of the five voters, so they must not elect a leader.
      cluster.partition(0, 2);
      cluster.run(30_000);
      if (cluster.node(0).isLeader()) {
        cluster.node(0).append("minority");
      }
      cluster.node(1).append("majority 1", "majority 2");
      cluster.run(5_000);

      assertTrue(cluster.node(1).hasCommitted("majority 2"), "the majority must make progress");
      Cluster.assertSameRecords(cluster.node(0), cluster.node(1));
    }
  }
}
