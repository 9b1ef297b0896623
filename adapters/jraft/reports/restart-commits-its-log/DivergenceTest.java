package findings;

import static findings.Group.LONG_MILLIS;
import static findings.Group.SHORT_MILLIS;
import static findings.Group.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Fails while a node that restarts in a joint configuration takes its log for committed. */
class DivergenceTest {
  @Test
  @Timeout(240)
  void replicasApplyTheSameWrites(@TempDir Path folder) throws IOException, InterruptedException {
    Group group = new Group(folder, 5);
    for (int id = 4; id >= 0; id--) {
      group.start(id, group.voters(0, 1, 2, 3, 4), SHORT_MILLIS);
    }
    await(() -> group.write(0, "a"));
    await(() -> group.applied(2).contains("a"));
    group.node(0).resetElectionTimeoutMs(LONG_MILLIS);

    // n0 begins to remove the others, and appends b. Neither entry leaves n0.
    group.cutOff(Set.of(0));
    long last = group.node(0).getLastLogIndex() + 2;
    group.node(0).changePeers(group.voters(0), status -> {});
    group.propose(0, "b");
    await(() -> group.node(0).getLastLogIndex() == last);
    group.stop(0);

    // n0 restarts and is elected again, but its entries reach only n1.
    group.filter = (from, to, request) -> to <= 1 || request instanceof RequestVoteRequest;
    group.start(0, group.voters(0, 1, 2, 3, 4), SHORT_MILLIS);
    await(() -> group.node(1).getLastLogIndex() > last);

    // The other three are a majority of the old voters.
    group.cutOff(Set.of(0, 1));
    group.candidate = 2;
    await(() -> group.write(2, "c"));

    List<String> applied = group.applied(1);
    assertEquals(group.applied(2).subList(0, applied.size()), applied, "the replicas diverge");
  }
}
