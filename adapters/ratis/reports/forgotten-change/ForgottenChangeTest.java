package findings;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fails while a follower forgets the configurations of a request that truncates its log. */
class ForgottenChangeTest {
  @Test
  void twoOfFiveVotersCommitNothing(@TempDir Path folder) throws IOException, InterruptedException {
    try (Group group = new Group(folder, 3, 2, Map.of())) {
      group.leadWithN0();
      long conflict = group.settle(0) + 1;
      Group.await(() -> group.info(2).getLastAppliedIndex() >= conflict - 1);

      // n0 is cut off with an entry that nobody else gets.
      AtomicBoolean isCutOff = new AtomicBoolean();
      group.appends =
          (from, to, entries) -> {
            if (Group.carries(entries, "lost")) {
              isCutOff.set(true);
            }
            return !isCutOff.get() || from != 0 && to != 0;
          };
      Group.await(() -> !group.write(0, "lost") && isCutOff.get());

      // n2 is elected, and adds n3 and n4.
      group.votes = (from, to, term) -> from == 2 && to != 0;
      Group.await(() -> Group.answer(group.reconfigure(2, 0, 1, 2, 3, 4), 20) != null);
      Group.await(() -> group.write(2, "b"));
      long last = group.settle(2);

      // A partition separates n0 and n1, but one request gets through that repairs n0's log.
      AtomicBoolean isRepaired = new AtomicBoolean();
      group.appends =
          (from, to, entries) -> {
            if (from != 2 || to != 0 || isRepaired.get()) {
              return (from < 2) == (to < 2);
            }
            if (entries.isEmpty() || entries.get(0).getIndex() > conflict) {
              return true; // These change no log, but lead n2 to the conflict.
            }
            return entries.getLast().getIndex() >= last && !isRepaired.getAndSet(true);
          };
      Group.await(isRepaired::get);
      group.votes = (from, to, term) -> from != 1 && (from < 2) == (to < 2);

      Group.await(() -> group.write(2, "c") || group.write(3, "c") || group.write(4, "c"));
      for (int tries = 0; tries < 40; tries++) {
        assertFalse(
            group.write(0, "d"), "split brain: both {n0, n1} and {n2, n3, n4} acknowledge writes");
        Thread.sleep(500);
      }
    }
  }
}
