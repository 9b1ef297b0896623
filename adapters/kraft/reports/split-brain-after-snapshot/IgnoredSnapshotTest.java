package org.apache.kafka.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fails while a replica ignores the voters of a snapshot that replaces a longer log. */
class IgnoredSnapshotTest {
  private static final long SNAPSHOT_END = 6;

  @Test
  void snapshotReplacesALongerLog(@TempDir Path folder) throws IOException {
    replaceLogThenPartition(folder, "lost 1", "lost 2", "lost 3", "lost 4");
  }

  /** The control, which passes. */
  @Test
  void snapshotReplacesAShorterLog(@TempDir Path folder) throws IOException {
    replaceLogThenPartition(folder, "lost 1", "lost 2");
  }

  private static void replaceLogThenPartition(Path folder, String... tail) throws IOException {
    try (Cluster cluster = new Cluster(folder, 3)) {
      // The bootstrap snapshot is now older than the default of metadata.max.retention.ms.
      cluster.sleep(Duration.ofDays(8).toMillis());
      cluster.elect(0);

      // Node 0 is partitioned, and appends records from offset 3 on that are never committed.
      cluster.partition(0);
      cluster.node(0).append(tail);

      // Node 1 adds the nodes 3 and 4, and takes a snapshot. The library then cleans its log.
      cluster.elect(1);
      cluster.addVoter(1);
      cluster.addVoter(1);
      cluster.node(1).snapshot();
      cluster.await(() -> cluster.node(1).logStartOffset() == SNAPSHOT_END);

      cluster.heal();
      cluster.node(1).append("healed");
      cluster.await(() -> cluster.nodes.stream().allMatch(node -> node.hasCommitted("healed")));
      assertEquals(SNAPSHOT_END, cluster.node(0).logStartOffset(), "node 0 must fetch a snapshot");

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
