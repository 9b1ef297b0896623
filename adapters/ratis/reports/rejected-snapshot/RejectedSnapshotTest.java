package findings;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fails while a server adopts the configuration of a snapshot that it rejects. */
class RejectedSnapshotTest {
  private static final Map<String, String> EAGER_PURGE =
      Map.of(
          "raft.server.log.segment.size.max", "128",
          "raft.server.log.purge.gap", "1",
          "raft.server.log.purge.upto.snapshot.index", "true");

  @Test
  void twoOfFiveVotersCommitNothing(@TempDir Path folder) throws IOException, InterruptedException {
    try (Group group = new Group(folder, 3, 2, Map.of(), EAGER_PURGE)) {
      group.leadWithN0();

      // n2 falls behind n0's log, and its snapshot is delayed.
      AtomicBoolean isSent = new AtomicBoolean();
      CountDownLatch delay = new CountDownLatch(1);
      group.snapshots =
          (from, to, request) -> {
            isSent.set(true);
            return delay.await(2, TimeUnit.MINUTES);
          };
      group.appends = (from, to, entries) -> to != 2;
      for (int count = 0; count < 10; count++) {
        Group.await(() -> group.write(0, "b"));
      }
      Group.await(() -> group.takeSnapshot(0));
      group.appends = (from, to, entries) -> to != 2 || entries.isEmpty();
      Group.await(isSent::get);

      // n0 is cut off. n1 is elected, and adds n3 and n4.
      group.appends = (from, to, entries) -> from != 0 && to != 0;
      group.votes = (from, to, term) -> from == 1 && to != 0;
      Group.await(() -> Group.answer(group.reconfigure(1, 0, 1, 2, 3, 4), 20) != null);
      Group.await(() -> group.write(1, "c"));
      long last = group.settle(1);
      Group.await(() -> group.info(2).getLastAppliedIndex() >= last);

      // A partition separates n0 and n2, and the snapshot arrives.
      group.appends = (from, to, entries) -> isCutOff(from) == isCutOff(to);
      group.votes = (from, to, term) -> from == 1 && !isCutOff(to) || from == 2 && to == 0;
      delay.countDown();

      Group.await(() -> group.write(1, "d"));
      for (int tries = 0; tries < 40; tries++) {
        assertFalse(
            group.write(2, "e"), "split brain: both {n0, n2} and {n1, n3, n4} acknowledge writes");
        Thread.sleep(500);
      }
    }
  }

  private static boolean isCutOff(int id) {
    return id == 0 || id == 2;
  }
}
