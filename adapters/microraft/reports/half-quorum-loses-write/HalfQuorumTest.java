package findings;

import static io.microraft.MembershipChangeMode.REMOVE_MEMBER;
import static io.microraft.RaftConfig.DEFAULT_RAFT_CONFIG;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Fails while a commit quorum and the election quorum of the next configuration can be disjoint.
 */
class HalfQuorumTest {
  @Test
  void acknowledgedWriteSurvivesAnUncommittedRemoval(@TempDir Path folder) {
    Group group = Group.settled(DEFAULT_RAFT_CONFIG, node -> new SqliteDisk(folder, node), 4, 0);

    // The leader n0 is partitioned, and appends the removal of n2, which no other node receives.
    group.partition(0);
    group.node(0).changeMembership(new Group.Id(2), REMOVE_MEMBER, 0);

    // n1, n2 and n3 elect n3, but only n2 receives its entries.
    group.elect(3);
    group.partition(2, 3);
    CompletableFuture<?> write = group.node(3).replicate("new");
    group.run(1000);
    boolean isAcknowledged = write.isDone() && !write.isCompletedExceptionally();

    // n0 counts the voters n0, n1 and n3, so the vote of n1 is enough.
    group.run(60_000);
    group.tryToElect(0);

    // All links work again. A write that was not acknowledged may or may not survive.
    group.partition();
    group.run(60_000);
    String value = group.read(group.leader());
    if (isAcknowledged) {
      assertEquals("new", value, "an acknowledged write is lost");
    }
  }
}
