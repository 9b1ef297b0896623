package findings;

import static findings.Group.LOST;
import static io.microraft.RaftConfig.DEFAULT_RAFT_CONFIG;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.microraft.MembershipChangeMode;
import io.microraft.RaftConfig;
import io.microraft.exception.CannotReplicateException;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.TriggerLeaderElectionRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Each test passes while MicroRaft has the defect. None of them uses Whitewater or its kit. */
class FindingsTest {
  private static final long MINUTE = 60_000;
  private static final long HOUR = 60 * MINUTE;

  private static Group settled(RaftConfig config, int voters, int learners) {
    return Group.settled(config, node -> new MemoryStore(), voters, learners);
  }

  @Test
  void removedLeaderOfTwoBlocksTheOther() {
    Group group = settled(DEFAULT_RAFT_CONFIG, 2, 0);
    group.network = (from, to, message) -> message instanceof AppendEntriesRequest ? LOST : 1;
    group.node(0).transferLeadership(new Group.Id(1));
    group.node(0).changeMembership(new Group.Id(0), MembershipChangeMode.REMOVE_MEMBER, 0);
    group.await(() -> !group.leads(0));

    group.partition();
    assertFalse(group.happensWithin(HOUR, () -> group.leads(0) || group.leads(1)));
  }

  @Test
  void twoOfThreeElectNoLeader() {
    Group group = settled(DEFAULT_RAFT_CONFIG, 3, 0);
    group.partition(0);
    group.node(0).replicate("never committed");

    // n1 votes for n2 in two terms, but gets none of its entries.
    Group.Network cut = group.network;
    group.network =
        (from, to, message) ->
            message instanceof AppendEntriesRequest ? LOST : cut.delay(from, to, message);
    group.elect(2);
    group.await(() -> group.node(1).getTerm().getTerm() == 3);

    group.partition(0, 1);
    assertFalse(group.happensWithin(HOUR, () -> group.leads(0) || group.leads(1)));
  }

  @Test
  void newLeaderAnswersLeaseReadWithOldData() {
    Group group = settled(DEFAULT_RAFT_CONFIG, 3, 0);
    group.network = (from, to, message) -> group.value(0).equals("new") ? LOST : 1;
    group.write(0, "new");
    group.partition(0);
    group.elect(1);
    assertEquals("old", group.readByLease(1));
  }

  @Test
  void learnerKeepsLeaseAlive() {
    Group group = settled(DEFAULT_RAFT_CONFIG, 3, 1);
    group.partition(0, 3);
    group.await(() -> group.leads(1) || group.leads(2));
    group.write(group.leads(1) ? 1 : 2, "new");
    group.run(HOUR);
    assertEquals("old", group.readByLease(0));
  }

  @Test
  void leaseOutlastsTransfer() {
    Group group = settled(DEFAULT_RAFT_CONFIG, 3, 0);
    group.network =
        (from, to, message) ->
            message instanceof TriggerLeaderElectionRequest || from != 0 && to != 0 ? 1 : LOST;
    group.node(0).transferLeadership(new Group.Id(1));
    group.await(() -> group.leads(1));
    group.write(1, "new");
    assertEquals("old", group.readByLease(0));
  }

  @Test
  void leaseCountsFromLateResponses() {
    Group group = settled(DEFAULT_RAFT_CONFIG, 3, 0);
    group.network = (from, to, message) -> to == 0 ? 6000 : 1;
    group.run(20_000);
    group.network = (from, to, message) -> from == 0 || to == 0 ? LOST : 1;
    group.await(() -> group.leads(1) || group.leads(2));
    group.write(group.leads(1) ? 1 : 2, "new");
    assertEquals("old", group.readByLease(0));
  }

  @Test
  void secondSnapshotCutsOffFollower() {
    Group group = settled(DEFAULT_RAFT_CONFIG, 3, 0);
    group.await(group.node(0).takeSnapshot());
    group.partition(2);
    group.write(0, "new");
    group.await(group.node(0).takeSnapshot());
    group.partition();
    assertFalse(group.happensWithin(10 * MINUTE, () -> group.value(2).equals("new")));

    CompletableFuture<?> transfer = group.node(0).transferLeadership(new Group.Id(2));
    assertFalse(group.happensWithin(10 * MINUTE, transfer::isDone));
    Exception refusal = assertThrows(CompletionException.class, () -> group.write(0, "newer"));
    assertInstanceOf(CannotReplicateException.class, refusal.getCause());
  }

  @Test
  void slowLinkNeverCompletesSnapshot() {
    assertTrue(catchesUp(400));
    assertFalse(catchesUp(1500));
  }

  private static boolean catchesUp(long delay) {
    // So that n2 needs a snapshot after 10 entries, and not 50,000.
    Group group = settled(RaftConfig.newBuilder().setCommitCountToTakeSnapshot(10).build(), 3, 0);
    group.partition(2);
    IntStream.range(0, 8).forEach(count -> group.write(0, "new"));

    // The log ends with the snapshot, so the leader names no other node that has it.
    group.network = (from, to, message) -> from == 2 || to == 2 ? delay : 1;
    return group.happensWithin(HOUR, () -> group.value(2).equals("new"));
  }

  @Test
  void slowDisksKeepElectionsGoing() {
    assertTrue(commitsOn(100));
    assertFalse(commitsOn(1250));
  }

  private static boolean commitsOn(long writeMillis) {
    List<MemoryStore> stores = IntStream.range(0, 7).mapToObj(node -> new MemoryStore()).toList();
    // Each node has an election timeout of its own, so that split votes play no part.
    Group group =
        new Group(
            node ->
                RaftConfig.newBuilder()
                    .setLeaderHeartbeatPeriodSecs(1)
                    .setLeaderHeartbeatTimeoutSecs(5)
                    .setLeaderElectionTimeoutMillis(5000 + node * 3090 % 5000)
                    .build(),
            stores::get,
            7,
            0);
    IntStream.range(0, 7)
        .forEach(node -> stores.get(node).onFlush = () -> group.block(node, writeMillis));
    group.network = (from, to, message) -> from < 3 || to < 3 ? LOST : 1;
    return group.happensWithin(
        10 * MINUTE, () -> IntStream.range(3, 7).anyMatch(group::hasCommitted));
  }

  @Test
  void newTermEntriesFillTheLog() {
    RaftConfig small =
        RaftConfig.newBuilder()
            .setCommitCountToTakeSnapshot(16)
            .setMaxPendingLogEntryCount(1)
            .build();
    Group group = new Group(node -> small, node -> new MemoryStore(), 2, 0);
    group.elect(0);
    group.run(MINUTE);
    IntStream.range(0, 14).forEach(count -> group.write(0, "old"));

    // n0 wins a few more elections, but its entries are lost.
    group.network =
        (from, to, message) ->
            message instanceof AppendEntriesRequest
                    || from == 1 && message instanceof PreVoteRequest
                ? LOST
                : 1;
    group.run(2 * MINUTE);
    group.await(() -> group.leads(0));

    group.partition();
    group.run(HOUR);
    assertTrue(group.leads(0));
    Throwable refusal = assertThrows(CompletionException.class, () -> group.write(0, "new"));
    assertInstanceOf(CannotReplicateException.class, refusal.getCause());
  }
}
