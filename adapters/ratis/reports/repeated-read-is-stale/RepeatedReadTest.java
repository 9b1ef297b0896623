package findings;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fails while a leader confirms reads only once for each commit index. */
class RepeatedReadTest {
  @Test
  void aReplacedLeaderServesNoRead(@TempDir Path folder) throws IOException, InterruptedException {
    try (Group group = new Group(folder, 3, 0, Map.of(0, Group.PATIENT))) {
      group.leadWithN0();
      Group.await(() -> "a".equals(group.read(0)));

      // n0 is cut off, and the others commit a new value.
      group.appends = (from, to, entries) -> from != 0 && to != 0;
      group.votes = (from, to, term) -> from != 0 && to != 0;
      Group.await(() -> group.write(1, "b") || group.write(2, "b"));

      assertNotEquals("a", group.read(0), "stale read: n0 returns a after b was acknowledged");
    }
  }
}
