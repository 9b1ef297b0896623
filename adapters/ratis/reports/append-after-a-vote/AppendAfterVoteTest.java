package findings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fails while a follower acknowledges entries after it has voted in a later term. */
class AppendAfterVoteTest {
  @Test
  void anAcknowledgedWriteSurvivesAVote(@TempDir Path folder)
      throws IOException, InterruptedException {
    // n1's pre-vote must last until n2 has campaigned.
    var timeouts = Map.of(0, Group.PATIENT, 1, new Group.Timeouts(8, 9));
    try (Group group = new Group(folder, 3, 0, timeouts)) {
      group.leadWithN0();
      long last = group.settle(0);
      Group.await(() ->
          group.info(1).getLastAppliedIndex() >= last
              && group.info(2).getLastAppliedIndex() >= last);
      long firstTerm = group.info(0).getCurrentTerm();
      var appendArrives = new CountDownLatch(1);
      var preVoteEnds = new CountDownLatch(1);
      var delaysEnd = new CountDownLatch(1);
      var n1Campaigns = new AtomicBoolean();
      try {
        // n0's write is delayed on its way to n1, and no other request arrives.
        group.appends =
            (from, to, entries) -> {
              boolean isWrite = from == 0 && to == 1 && Group.carries(entries, "b");
              (isWrite ? appendArrives : delaysEnd).await();
              return isWrite;
            };
        // While n1 waits for pre-votes, it gets that write, and then n2's vote request.
        group.votes =
            (from, to, term) -> {
              if (from == 1) {
                n1Campaigns.set(true);
                preVoteEnds.await();
              } else if (to == 1 && term > firstTerm) {
                appendArrives.countDown();
                Group.await(() -> group.info(1).isFollower());
              }
              return from == 2 && to == 1 && n1Campaigns.get();
            };
        var write = group.beginWrite(0, "b");
        Group.await(() -> group.info(2).isLeader());
        preVoteEnds.countDown();
        if (Group.answer(write, 20) == null) {
          return; // A write that was not acknowledged may be lost.
        }
        group.appends = (from, to, entries) -> from != 0 && to != 0;
      } finally {
        appendArrives.countDown();
        preVoteEnds.countDown();
        delaysEnd.countDown();
      }

      Group.await(() -> group.read(2) != null);
      assertEquals("b", group.read(2), "an acknowledged write is lost");
    }
  }
}
