package adapter;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.kafka.common.message.AddRaftVoterResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.RemoveRaftVoterResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.raft.Internals;
import org.apache.kafka.raft.LeaderState;
import org.apache.kafka.raft.LeaderState.ReplicaState;
import org.apache.kafka.raft.QuorumState;
import org.apache.kafka.raft.RaftUtil;
import org.apache.kafka.raft.ReplicaKey;
import whitewater.Host;
import whitewater.Protocol.Members;
import whitewater.Refusal;

/** Changes the voters as Kafka's manual tells an operator to. */
final class Operator {
  /** How long a new node may take to find the leader and catch up, in timeouts. */
  private static final int PATIENCE = 3;

  private final Host host;
  private final int timeoutMs;
  private final Function<ApiMessage, CompletionStage<ApiMessage>> library;

  /** After its shutdown, a server closes the operator's connection. */
  private final CompletableFuture<Void> closed;

  /** Who has fetched since the last addition began. An earlier fetch may be of a wiped disk. */
  private final Map<Integer, ReplicaKey> fetchers = new HashMap<>();

  /** While a new node catches up, the library knows nothing of the change. */
  private boolean isWaiting;

  Operator(
      Host host,
      int timeoutMs,
      Function<ApiMessage, CompletionStage<ApiMessage>> library,
      CompletableFuture<Void> closed) {
    this.host = host;
    this.timeoutMs = timeoutMs;
    this.library = library;
    this.closed = closed;
  }

  /** Sees each request when it arrives, which may be long before the library reads it. */
  void notice(ApiMessage request) {
    if (request instanceof FetchRequestData fetch) {
      int id = fetch.replicaState().replicaId();
      var part = fetch.topics().get(0).partitions().get(0);
      fetchers.put(id, ReplicaKey.of(id, part.replicaDirectoryId()));
    }
  }

  CompletionStage<?> change(QuorumState quorum, Members members) {
    LeaderState<?> leader =
        quorum.maybeLeaderState().orElseThrow(() -> new Refusal("not the leader"));
    if (isWaiting) {
      throw new Refusal("another membership change is waiting for its node to catch up");
    }
    List<ReplicaKey> voters =
        Internals.votersOf(leader).stream().map(ReplicaState::replicaKey).toList();
    List<Integer> added =
        members.voters.stream()
            .filter(id -> voters.stream().noneMatch(voter -> voter.id() == id))
            .toList();
    List<ReplicaKey> removed =
        voters.stream().filter(voter -> !members.voters.contains(voter.id())).toList();
    if (added.size() + removed.size() != 1) {
      throw new Refusal("a membership change must add or remove exactly one voter");
    }
    ApiMessage request =
        added.isEmpty()
            ? RaftUtil.removeVoterRequest(Cluster.ID, removed.get(0))
            : RaftUtil.addVoterRequest(
                Cluster.ID,
                timeoutMs,
                awaitObserver(quorum, leader, added.get(0)),
                Cluster.endpointsOf(added.get(0)),
                true);
    CompletionStage<Void> answered = library.apply(request).thenAccept(Operator::requireNoRefusal);
    return answered.runAfterEither(closed, () -> {});
  }

  /** Its fetches tell the leader the directory id that the node has now. */
  private ReplicaKey awaitObserver(QuorumState quorum, LeaderState<?> leader, int id) {
    long began = host.clock().millis();
    fetchers.clear();
    while (!closed.isDone() && quorum.maybeLeaderState().orElse(null) == leader) {
      long now = host.clock().millis();
      Optional<ReplicaState> observer =
          Internals.observersOf(leader, now).stream()
              .filter(state -> state.replicaKey().equals(fetchers.get(id)))
              .findAny()
              .filter(state -> state.lastFetchTimestamp() >= began)
              .filter(state -> leader.isReplicaCaughtUp(state.replicaKey(), now));
      if (observer.isPresent()) {
        return observer.get().replicaKey();
      }
      if (now - began >= (long) PATIENCE * timeoutMs) {
        throw new Refusal("n" + id + " has not caught up as an observer");
      }
      isWaiting = true;
      host.sleep(host.ticks(1));
      isWaiting = false;
    }
    throw new Refusal("no longer the leader");
  }

  private static void requireNoRefusal(ApiMessage response) {
    if (response instanceof AddRaftVoterResponseData added) {
      requireNoRefusal(Errors.forCode(added.errorCode()), added.errorMessage());
    } else if (response instanceof RemoveRaftVoterResponseData removed) {
      requireNoRefusal(Errors.forCode(removed.errorCode()), removed.errorMessage());
    }
  }

  /** After a change of leader, or a timeout without a reason, the change may still take effect. */
  private static void requireNoRefusal(Errors error, String why) {
    boolean isUnknown =
        error == Errors.NOT_LEADER_OR_FOLLOWER
            || error == Errors.REQUEST_TIMED_OUT && (why == null || why.equals(error.message()));
    if (error != Errors.NONE && !isUnknown) {
      throw new Refusal(error + ": " + why);
    }
  }
}
