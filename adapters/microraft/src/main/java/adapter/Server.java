package adapter;

import static adapter.Model.numberOf;

import com.google.gson.JsonElement;
import io.microraft.MembershipChangeMode;
import io.microraft.Ordered;
import io.microraft.QueryPolicy;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.RaftRole;
import io.microraft.exception.IndeterminateStateException;
import io.microraft.exception.RaftException;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.impl.state.RaftState;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.message.RaftMessage;
import io.microraft.report.RaftGroupMembers;
import io.microraft.report.RaftNodeReport;
import io.microraft.transport.Transport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import whitewater.Host;
import whitewater.Node;
import whitewater.Protocol.Call;
import whitewater.Protocol.Members;
import whitewater.Protocol.Progress;
import whitewater.Protocol.Role;
import whitewater.Protocol.Snapshot;
import whitewater.Protocol.Status;
import whitewater.Refusal;

/**
 * One node. It acts only through the library's public API, and the library decides what to refuse.
 */
final class Server implements Node, RaftNodeExecutor, Transport {
  private final Host host;
  private final ScheduledExecutorService executor;
  private final Machine machine;
  private final RaftNode raft;
  private final boolean hasLeases;

  /** The peers that were reported as unreachable, and have sent nothing since. */
  private final Set<Integer> unreachable = new HashSet<>();

  /** Only read: the public reports have no pre-candidates, no nextIndex and no entries. */
  private final RaftState state;

  Server(Host host, Call start, RaftConfig config) {
    this.host = host;
    hasLeases = start.options.leaseReads;
    executor = host.newExecutor(1);
    Store store = new Store(host, start);
    machine = new Machine(host, store, index -> state().log().getLogEntry(index));
    RaftNode.RaftNodeBuilder builder =
        RaftNode.newBuilder()
            .setGroupId(Model.GROUP)
            .setRestoredState(store.restore(start))
            .setConfig(config)
            .setExecutor(this)
            .setTransport(this)
            .setStore(store)
            .setStateMachine(machine)
            .setRandom(host.random())
            .setClock(host.clock())
            .setRaftNodeReportListener(this::watch);
    try {
      raft = builder.build();
    } catch (RaftException e) {
      // Its toString omits the message and the cause, so all failed starts would look alike.
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
    state = ((RaftNodeImpl) raft).state();
    raft.start();
  }

  private RaftState state() {
    return state;
  }

  private void watch(RaftNodeReport report) {
    if (report.getReason() == RaftNodeReport.RaftNodeReportReason.FATAL_FAILURE) {
      host.panic("the node terminates after a fatal failure");
    }
  }

  @Override
  public Status status() {
    Role role =
        switch (state.role()) {
          case LEADER -> Role.LEADER;
          case CANDIDATE -> Role.CANDIDATE;
          default -> state.preCandidateState() == null ? Role.FOLLOWER : Role.PRE_CANDIDATE;
        };
    int vote = numberOf(state.votedEndpoint());
    return new Status(role, state.term(), vote, numberOf(state.leader()), state.commitIndex())
        .members(
            Model.membersOf(
                state.effectiveGroupMembers().getMembers(),
                state.effectiveGroupMembers().getVotingMembers()));
  }

  @Override
  public List<Progress> progress() {
    if (state.role() != RaftRole.LEADER) {
      return null;
    }
    List<Progress> all = new ArrayList<>();
    state
        .leaderState()
        .getFollowerStates()
        .forEach((peer, its) ->
            all.add(new Progress(numberOf(peer), its.matchIndex(), its.nextIndex())));
    all.sort(Comparator.comparingInt(Progress::id));
    return all;
  }

  @Override
  public String view() {
    return "%s %s lastLogIndex=%s snapshotIndex=%s members=%s voting=%s"
        .formatted(
            state.role(),
            raft.getStatus(),
            state.log().lastLogOrSnapshotIndex(),
            state.log().snapshotIndex(),
            state.members(),
            state.votingMembers());
  }

  @Override
  public void step(JsonElement body) {
    RaftMessage message = Wire.decode(body);
    unreachable.remove(numberOf(message.getSender()));
    raft.handle(message);
  }

  @Override
  public void unreachable(int peer) {
    unreachable.add(peer);
  }

  @Override
  public CompletionStage<?> propose(String data) {
    return outcomeOf(raft.replicate(data));
  }

  @Override
  public CompletionStage<Long> read(boolean byLease) {
    QueryPolicy policy = byLease && hasLeases ? QueryPolicy.LEADER_LEASE : QueryPolicy.LINEARIZABLE;
    return raft.query(Model.Operation.READ, policy, Optional.empty(), Optional.empty())
        .exceptionally(Server::refuse)
        .thenApply(Ordered::getCommitIndex);
  }

  @Override
  public CompletionStage<?> transfer(int to) {
    CompletionStage<?> transfer = raft.transferLeadership(new Model.Endpoint(to));
    transfer.whenComplete((result, failure) -> {
      if (failure instanceof TimeoutException) {
        host.out().transferAborted = true;
      }
    });
    return outcomeOf(transfer);
  }

  /** Finds the call that leads to these members. It holds only for the present ones. */
  @Override
  public CompletionStage<?> change(Members members) {
    RaftGroupMembers have = raft.getEffectiveMembers();
    RaftGroupMembersView want = Model.viewOf(members, 0);
    List<RaftEndpoint> changed =
        Stream.concat(have.getMembers().stream(), want.getMembers().stream())
            .distinct()
            .filter(one ->
                have.getMembers().contains(one) != want.getMembers().contains(one)
                    || have.getVotingMembers().contains(one)
                        != want.getVotingMembers().contains(one))
            .toList();
    if (changed.size() != 1) {
      throw new Refusal("the library adds, promotes or removes only one node at a time");
    }
    RaftEndpoint member = changed.get(0);
    MembershipChangeMode mode = MembershipChangeMode.REMOVE_MEMBER;
    if (want.getVotingMembers().contains(member)) {
      mode = MembershipChangeMode.ADD_OR_PROMOTE_TO_FOLLOWER;
    } else if (want.getMembers().contains(member)) {
      mode = MembershipChangeMode.ADD_LEARNER;
    }
    return outcomeOf(raft.changeMembership(member, mode, raft.getCommittedMembers().getLogIndex()));
  }

  @Override
  public void snapshot(Snapshot snapshot) {
    machine.offer(snapshot);
    raft.takeSnapshot();
  }

  @Override
  public CompletionStage<?> shutdown() {
    return raft.terminate();
  }

  /** After an internal failure, which is a plain RaftException, the outcome is unknown as well. */
  private static <T> CompletionStage<T> outcomeOf(CompletionStage<T> future) {
    return future.exceptionally(failure ->
        failure instanceof IndeterminateStateException || failure.getClass() == RaftException.class
            ? null
            : refuse(failure));
  }

  private static <T> T refuse(Throwable failure) {
    throw new Refusal(failure.toString());
  }

  @Override
  public void execute(Runnable task) {
    submit(task);
  }

  /** As with the library's own executor, a task that throws does not end the node. */
  @Override
  public void submit(Runnable task) {
    executor.execute(() -> run(task));
  }

  @Override
  public void schedule(Runnable task, long delay, TimeUnit unit) {
    executor.schedule(() -> run(task), delay, unit);
  }

  private void run(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException e) {
      LoggerFactory.getLogger(Server.class).error("a task of the library threw an exception", e);
    }
  }

  @Override
  public void send(RaftEndpoint target, RaftMessage message) {
    // A follower that has no leader may address the response to a snapshot to null.
    if (target != null) {
      host.send(Wire.encode(numberOf(target), message));
    }
  }

  @Override
  public boolean isReachable(RaftEndpoint endpoint) {
    return !unreachable.contains(numberOf(endpoint));
  }
}
