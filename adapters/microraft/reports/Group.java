package findings;

import io.microraft.Ordered;
import io.microraft.QueryPolicy;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.model.message.RaftMessage;
import io.microraft.persistence.RaftStore;
import io.microraft.persistence.RestoredRaftState;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import java.io.Serializable;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Runs MicroRaft nodes on one thread, with a simulated clock and network, through the public API.
 * Times are in milliseconds. The state machine is a register.
 */
final class Group {
  record Id(int number) implements RaftEndpoint, Serializable {
    @Override
    public Object getId() {
      return number;
    }
  }

  /** How long a message takes, or {@link #LOST}. */
  interface Network {
    long delay(int from, int to, RaftMessage message);
  }

  /** A node's storage, which survives a restart. */
  interface Disk {
    RaftStore open();

    /** What the store that was opened last has recovered. */
    RestoredRaftState restore();
  }

  static final long LOST = -1;

  Network network = (from, to, message) -> 1;

  private final IntFunction<RaftConfig> config;
  private final List<RaftEndpoint> members;
  private final List<RaftEndpoint> voters;
  private final List<Server> servers = new ArrayList<>();
  private final Queue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::due).thenComparingLong(Event::number));
  private final Random random = new Random(1);
  private long now = 1_000_000;
  private long eventCount;

  private enum Operation {
    READ,
    NEW_TERM
  }

  private record Event(long due, long number, Server server, Runnable task) {}

  Group(IntFunction<RaftConfig> config, IntFunction<Disk> disks, int voterCount, int learnerCount) {
    this.config = config;
    members =
        IntStream.range(0, voterCount + learnerCount).<RaftEndpoint>mapToObj(Id::new).toList();
    voters = members.subList(0, voterCount);
    for (int number = 0; number < members.size(); number++) {
      servers.add(new Server(new Id(number), disks.apply(number), false));
    }
  }

  /** Returns a group in which n0 leads, and all nodes have applied the value "old". */
  static Group settled(RaftConfig config, IntFunction<Disk> disks, int voters, int learners) {
    Group group = new Group(node -> config, disks, voters, learners);
    group.elect(0);
    group.write(0, "old");
    group.run(100);
    return group;
  }

  RaftNode node(int number) {
    return servers.get(number).node;
  }

  boolean leads(int number) {
    return new Id(number).equals(node(number).getTerm().getLeaderEndpoint());
  }

  /** The only node that considers itself the leader. */
  int leader() {
    int[] leaders = IntStream.range(0, servers.size()).filter(this::leads).toArray();
    if (leaders.length != 1) {
      throw new AssertionError("expected one leader, but found " + leaders.length);
    }
    return leaders[0];
  }

  boolean hasCommitted(int number) {
    return servers.get(number).applied > 0;
  }

  String value(int number) {
    return servers.get(number).value;
  }

  /** Cuts all links between these nodes and the others. */
  void partition(Integer... side) {
    network =
        (from, to, message) ->
            List.of(side).contains(from) == List.of(side).contains(to) ? 1 : LOST;
  }

  void restart(int number) {
    servers.set(number, new Server(new Id(number), servers.get(number).disk, true));
  }

  /** Blocks the node's thread, as a slow write does. */
  void block(int number, long millis) {
    Server server = servers.get(number);
    server.busyUntil = server.time() + millis;
  }

  void elect(int number) {
    if (!tryToElect(number)) {
      throw new AssertionError("n" + number + " was not elected within a minute");
    }
  }

  /** Drops the requests of all other nodes until this node leads, for at most a minute. */
  boolean tryToElect(int number) {
    Network before = network;
    network =
        (from, to, message) ->
            from == number
                    || to == number && message.getClass().getSimpleName().contains("Response")
                ? before.delay(from, to, message)
                : LOST;
    boolean isElected = happensWithin(60_000, () -> leads(number));
    network = before;
    return isElected;
  }

  /** Returns once the write is acknowledged. */
  void write(int number, String value) {
    await(node(number).replicate(value));
  }

  String read(int number) {
    return query(number, QueryPolicy.LINEARIZABLE);
  }

  String readByLease(int number) {
    return query(number, QueryPolicy.LEADER_LEASE);
  }

  private String query(int number, QueryPolicy policy) {
    return await(
        node(number).<String>query(Operation.READ, policy, Optional.empty(), Optional.empty()));
  }

  <T> T await(CompletableFuture<Ordered<T>> future) {
    await(future::isDone);
    return future.join().getResult();
  }

  void await(BooleanSupplier condition) {
    if (!happensWithin(60_000, condition)) {
      throw new AssertionError("the test did not get there within a minute");
    }
  }

  void run(long millis) {
    happensWithin(millis, () -> false);
  }

  boolean happensWithin(long millis, BooleanSupplier condition) {
    long end = now + millis;
    while (!condition.getAsBoolean()) {
      if (events.isEmpty() || events.peek().due() > end) {
        now = end;
        return false;
      }
      Event event = events.poll();
      now = event.due();
      if (servers.contains(event.server())) {
        event.server().perform(event);
      }
    }
    return true;
  }

  private final class Server implements RaftNodeExecutor, Transport, StateMachine {
    private final Id id;
    private final Disk disk;
    private final RaftNode node;
    private String value = "nothing";
    private long applied;

    /** Ahead of the group's time while its thread waits for the disk. */
    private long busyUntil;

    Server(Id id, Disk disk, boolean isRestart) {
      this.id = id;
      this.disk = disk;
      RaftStore store = disk.open();
      RaftNode.RaftNodeBuilder builder = RaftNode.newBuilder();
      if (isRestart) {
        builder.setRestoredState(disk.restore());
      } else {
        builder.setLocalEndpoint(id).setInitialGroupMembers(members, voters);
      }
      InstantSource clock = () -> Instant.ofEpochMilli(time());
      node =
          builder
              .setGroupId("group")
              .setConfig(config.apply(id.number()))
              .setExecutor(this)
              .setTransport(this)
              .setStore(store)
              .setStateMachine(this)
              .setRandom(random)
              .setClock(clock.withZone(ZoneOffset.UTC))
              .build();
      node.start();
    }

    private long time() {
      return Math.max(now, busyUntil);
    }

    void perform(Event event) {
      if (busyUntil > now) {
        events.add(new Event(busyUntil, event.number(), this, event.task()));
      } else {
        // Like the library's own executor, this keeps an exception in a future that nobody reads.
        new FutureTask<>(event.task(), null).run();
      }
    }

    @Override
    public void execute(Runnable task) {
      submit(task);
    }

    @Override
    public void submit(Runnable task) {
      schedule(task, 0, TimeUnit.MILLISECONDS);
    }

    @Override
    public void schedule(Runnable task, long delay, TimeUnit unit) {
      events.add(new Event(time() + unit.toMillis(delay), eventCount++, this, task));
    }

    @Override
    public void send(RaftEndpoint target, RaftMessage message) {
      Server receiver = servers.get(((Id) target).number());
      long delay = network.delay(id.number(), receiver.id.number(), message);
      if (delay != LOST) {
        events.add(
            new Event(time() + delay, eventCount++, receiver, () -> receiver.node.handle(message)));
      }
    }

    @Override
    public boolean isReachable(RaftEndpoint endpoint) {
      return true;
    }

    @Override
    public Object runOperation(long index, Object operation) {
      applied = index;
      if (operation instanceof String written) {
        value = written;
      }
      return value;
    }

    @Override
    public void takeSnapshot(long index, Consumer<Object> chunks) {
      chunks.accept(value);
    }

    @Override
    public void installSnapshot(long index, List<Object> chunks) {
      value = (String) chunks.get(0);
    }

    @Override
    public Object getNewTermOperation() {
      return Operation.NEW_TERM;
    }
  }
}
