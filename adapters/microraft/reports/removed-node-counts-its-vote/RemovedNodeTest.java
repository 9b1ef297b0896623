package findings;

import static io.microraft.MembershipChangeMode.REMOVE_MEMBER;
import static io.microraft.RaftConfig.DEFAULT_RAFT_CONFIG;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.microraft.Ordered;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fails while a candidate that is not a voter counts its own vote. */
class RemovedNodeTest {
  @Test
  void acknowledgedWriteSurvivesTheRestartOfARemovedLeader(@TempDir Path folder) {
    Group group = Group.settled(DEFAULT_RAFT_CONFIG, node -> new SqliteDisk(folder, node), 4, 0);

    // The leader n0 removes itself and terminates. The voters are now n1, n2 and n3.
    group.await(group.node(0).changeMembership(new Group.Id(0), REMOVE_MEMBER, 0));
    group.elect(1);

    // Only n2 receives the entries of n1. n1 acknowledges a write, and is partitioned at once.
    group.partition(1);
    CompletableFuture<Ordered<String>> write = group.node(1).replicate("new");
    group.run(10);
    group.partition(1, 2);
    Group.Network partition = group.network;
    group.network =
        (from, to, message) ->
            group.value(1).equals("new") ? Group.LOST : partition.delay(from, to, message);
    group.await(write);

    // n0 restarts, and reaches only n3. One vote of three must not be enough.
    group.partition(0, 3);
    group.restart(0);
    group.tryToElect(0);

    // n2 and n3 are a majority, so one of them takes over.
    group.partition(0, 2, 3);
    group.run(60_000);
    assertEquals("new", group.read(group.leads(2) ? 2 : 3), "an acknowledged write is lost");
  }
}
