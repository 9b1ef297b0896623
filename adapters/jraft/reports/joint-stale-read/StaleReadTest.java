package findings;

import static findings.Group.LONG_MILLIS;
import static findings.Group.SHORT_MILLIS;
import static findings.Group.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.conf.Configuration;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Fails while a leader in a joint configuration confirms a read with the new voters alone. */
class StaleReadTest {
  @Test
  @Timeout(240)
  void readSeesAnAcknowledgedWrite(@TempDir Path folder) throws IOException, InterruptedException {
    Group group = new Group(folder, 4);
    for (int id = 0; id < 4; id++) {
      Configuration first = id < 3 ? group.voters(0, 1, 2) : group.voters();
      group.start(id, first, id == 0 ? SHORT_MILLIS : LONG_MILLIS);
    }
    // Timeouts only decide who campaigns when. ReadOnlySafe does not depend on them.
    group.node(0).resetElectionTimeoutMs(SHORT_MILLIS);
    await(() -> group.write(0, "old"));
    group.node(0).resetElectionTimeoutMs(LONG_MILLIS);

    // n0 begins to replace n2 by n3, but reaches only n3.
    group.cutOff(Set.of(0, 3));
    group.node(0).changePeers(group.voters(0, 1, 3), status -> {});
    await(() -> group.node(0).listPeers().contains(group.peers.get(3)));

    // n1 and n2 are a majority of the old voters.
    group.candidate = 1;
    group.node(1).resetElectionTimeoutMs(SHORT_MILLIS);
    group.node(2).resetElectionTimeoutMs(SHORT_MILLIS);
    await(() -> group.write(1, "new"));

    CompletableFuture<Boolean> isConfirmed = new CompletableFuture<>();
    group
        .node(0)
        .readIndex(
            new byte[0],
            new ReadIndexClosure(10_000) {
              @Override
              public void run(Status status, long index, byte[] context) {
                isConfirmed.complete(status.isOk());
              }
            });
    if (isConfirmed.join()) {
      List<String> applied = group.applied(0);
      assertEquals("new", applied.getLast(), "a confirmed read is stale");
    }
  }
}
