package findings;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fails while a leader that removes itself from a group of two confirms reads alone. */
class LeavingLeaderTest {
  @Test
  void aLeavingLeaderServesNoReadAlone(@TempDir Path folder)
      throws IOException, InterruptedException {
    try (Group group = new Group(folder, 2, 0, Map.of(0, Group.PATIENT))) {
      group.leadWithN0();

      // n1 gets the configuration without n0. Its response and all later requests are lost.
      group.appends =
          (from, to, entries) -> {
            if (group.losesResponses) {
              return false;
            }
            if (entries.stream().anyMatch(LeavingLeaderTest::isNewConfiguration)) {
              group.losesResponses = true;
            }
            return true;
          };
      group.reconfigure(0, 1);
      Group.await(() -> group.write(1, "b"));

      assertNotEquals("a", group.read(0), "stale read: n0 returns a after b was acknowledged");
    }
  }

  private static boolean isNewConfiguration(LogEntryProto entry) {
    return entry.hasConfigurationEntry() && entry.getConfigurationEntry().getOldPeersCount() == 0;
  }
}
