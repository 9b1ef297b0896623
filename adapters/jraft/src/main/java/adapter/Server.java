package adapter;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.FSMCaller;
import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.core.BallotBox;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.storage.LogManager;
import com.google.gson.JsonElement;
import java.lang.reflect.Field;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;
import whitewater.Host;
import whitewater.Node;
import whitewater.Protocol.Call;
import whitewater.Protocol.Members;
import whitewater.Protocol.Message;
import whitewater.Protocol.Role;
import whitewater.Protocol.Snapshot;
import whitewater.Protocol.Status;
import whitewater.Refusal;

/** One node of SOFAJRaft. */
final class Server implements Node {
  private final Host host;
  private final NodeImpl node;
  private final Machine machine;
  private final Network network;
  private final CompletableFuture<Void> started = new CompletableFuture<>();
  private Status status;

  /** Fields of NodeImpl that have no public getter. */
  private enum Inner {
    TERM("currTerm"),
    VOTE("votedId"),
    LEADER("leaderId"),
    CONFIGURATION("conf"),
    READ_LOCK("readLock"),
    BALLOT_BOX("ballotBox"),
    LOG("logManager"),
    CALLER("fsmCaller");

    private final Field field;

    Inner(String name) {
      try {
        field = NodeImpl.class.getDeclaredField(name);
        field.setAccessible(true);
      } catch (NoSuchFieldException e) {
        throw new IllegalStateException(e);
      }
    }

    <T> T of(NodeImpl node, Class<T> type) {
      try {
        return type.cast(field.get(node));
      } catch (IllegalAccessException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  Server(Host host, Call start) {
    this.host = host;
    status = new Status(Role.FOLLOWER, start.term, start.vote, -1, 0);
    machine = new Machine(host, start);
    network = new Network(host);
    node = new NodeImpl("group", Entries.peerOf(start.id));
    NodeOptions options = Settings.optionsOf(host, start);
    options.setFsm(machine);
    NodeManager.getInstance().addAddress(node.getServerId().getEndpoint());
    // A sole voter elects itself in init, and so waits for a write.
    new Thread(() -> init(options), "main").start();
  }

  private void init(NodeOptions options) {
    if (!node.init(options)) {
      host.giveUp("Node.init fails");
    }
    started.complete(null);
  }

  /** While a blocked thread holds the node's lock, what a caller would last have seen. */
  @Override
  public Status status() {
    if (!machine.isWatching()) {
      machine.watch(Inner.LOG.of(node, LogManager.class), Inner.CALLER.of(node, FSMCaller.class));
    }
    machine.reportMemory();
    long committed = Inner.BALLOT_BOX.of(node, BallotBox.class).getLastCommittedIndex();
    long commit = Math.max(machine.applied(), committed);
    Lock lock = Inner.READ_LOCK.of(node, Lock.class);
    if (!lock.tryLock()) {
      // A follower may be on its way to another configuration.
      Members last = status.role() == Role.FOLLOWER ? null : status.members();
      return new Status(status.role(), status.term(), status.vote(), status.leader(), commit, last);
    }
    lock.unlock();
    Role role =
        switch (node.getNodeState()) {
          case STATE_LEADER, STATE_TRANSFERRING -> Role.LEADER;
          case STATE_CANDIDATE -> Role.CANDIDATE;
          default -> Role.FOLLOWER;
        };
    int vote = Entries.idOf(Inner.VOTE.of(node, PeerId.class));
    int leader = Entries.idOf(Inner.LEADER.of(node, PeerId.class));
    status = new Status(role, Inner.TERM.of(node, Long.class), vote, leader, commit, members());
    return status;
  }

  /** Null until {@code init} has loaded the configuration. */
  private Members members() {
    ConfigurationEntry entry = Inner.CONFIGURATION.of(node, ConfigurationEntry.class);
    return entry == null
        ? null
        : Entries.membersOf(entry.getConf().getPeers(), entry.getOldConf().getPeers());
  }

  @Override
  public CompletionStage<?> propose(String data) {
    return call(done -> unlessShutDown(() -> node.apply(new Task(Entries.bytesOf(data), done))));
  }

  @Override
  public CompletionStage<?> change(Members members) {
    try {
      Configuration target = new Configuration(Entries.peersOf(members.voters));
      return call(done -> node.changePeers(target, done));
    } catch (IllegalArgumentException e) {
      throw new Refusal(e.getMessage());
    }
  }

  @Override
  public CompletionStage<?> transfer(int to) {
    return call(done -> done.run(node.transferLeadershipTo(Entries.peerOf(to))));
  }

  private CompletionStage<?> call(Consumer<Closure> request) {
    started.join();
    CompletableFuture<?> outcome = new CompletableFuture<>();
    request.accept(result -> {
      if (result.isOk() || mayTakeEffect(result)) {
        outcome.complete(null);
      } else {
        outcome.completeExceptionally(new Refusal(result.getErrorMsg()));
      }
    });
    return outcome;
  }

  /** A state machine fails only on committed entries, and a new leader may commit older ones. */
  private static boolean mayTakeEffect(com.alipay.sofa.jraft.Status error) {
    return error.getRaftError() == RaftError.ESTATEMACHINE
        || error.getErrorMsg().contains("stepped down");
  }

  @Override
  public CompletionStage<Long> read(boolean byLease) {
    started.join();
    CompletableFuture<Long> outcome = new CompletableFuture<>();
    ReadIndexClosure done =
        new ReadIndexClosure(-1) {
          @Override
          public void run(com.alipay.sofa.jraft.Status result, long index, byte[] context) {
            if (result.isOk()) {
              outcome.complete(index);
            } else {
              outcome.completeExceptionally(new Refusal(result.toString()));
            }
          }
        };
    unlessShutDown(() -> node.readIndex(new byte[0], done));
    return outcome;
  }

  /** The library rejects a proposal or a read during its shutdown with an exception. */
  private static void unlessShutDown(Runnable request) {
    try {
      request.run();
    } catch (IllegalStateException e) {
      boolean isRejected =
          e.getMessage().matches("Node is shutting down|Service already shutdown.*");
      throw isRejected ? new Refusal(e.getMessage()) : e;
    }
  }

  @Override
  public CompletionStage<?> shutdown() {
    started.join();
    node.shutdown();
    try {
      node.join();
      return CompletableFuture.completedFuture(null);
    } catch (InterruptedException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @Override
  public void snapshot(Snapshot snapshot) {
    machine.offer(snapshot);
    call(node::snapshot);
  }

  /** A second snapshot at the same index makes the library drop the entries that it had kept. */
  @Override
  public void compact(long index) {
    if (index == machine.applied()) {
      call(node::snapshot);
    }
  }

  @Override
  public CompletionStage<?> operate(String name, int value) {
    started.join();
    return new Operations(host, node, machine).begin(name, value);
  }

  @Override
  public Message serve(JsonElement body) {
    return network.serve(body);
  }
}
