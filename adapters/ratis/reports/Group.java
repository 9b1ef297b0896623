package findings;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.apache.ratis.util.TimeDuration;

/** Servers n0, n1 and so on, with gRPC on loopback. Their state is the last value written. */
final class Group implements AutoCloseable {
  /** A leader with these timeouts sends heartbeats, but is as slow to step down as a paused one. */
  static final Timeouts PATIENT = new Timeouts(1, 600);

  /** The default timeouts are too short for a busy machine. */
  private static final Timeouts USUAL = new Timeouts(1, 2);

  private static final RaftGroupId ID = RaftGroupId.randomId();

  /** The rules run at the receiver. They may block, and a request that they reject fails. */
  volatile Rule<List<LogEntryProto>> appends = (from, to, entries) -> true;

  /** Gets the term of the request, which for a pre-vote is the candidate's present one. */
  volatile Rule<Long> votes = (from, to, term) -> true;

  volatile Rule<Object> snapshots = (from, to, request) -> true;

  /** Makes every AppendEntries fail after its entries were appended. */
  volatile boolean losesResponses;

  private volatile AppendEntriesRequestProto unanswered;
  private final List<RaftPeer> peers = new ArrayList<>();
  private final List<RaftServer> servers = new CopyOnWriteArrayList<>();
  private final Map<String, String> settings;

  record Timeouts(int minSeconds, int maxSeconds) {}

  interface Rule<T> {
    boolean delivers(int from, int to, T request) throws IOException, InterruptedException;
  }

  interface Condition {
    boolean holds() throws IOException, InterruptedException;
  }

  /** Starts the voters, and after them spare servers that are not members yet. */
  Group(Path folder, int voters, int spares, Map<Integer, Timeouts> timeouts) throws IOException {
    this(folder, voters, spares, timeouts, Map.of());
  }

  Group(
      Path folder,
      int voters,
      int spares,
      Map<Integer, Timeouts> timeouts,
      Map<String, String> settings)
      throws IOException {
    this.settings = settings;
    injectFaults();
    for (int id = 0; id < voters + spares; id++) {
      try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
        String address = "127.0.0.1:" + free.getLocalPort();
        peers.add(RaftPeer.newBuilder().setId("n" + id).setAddress(address).build());
      }
    }
    for (int id = 0; id < peers.size(); id++) {
      List<RaftPeer> members = peers.subList(0, id < voters ? voters : 0);
      start(id, folder.resolve("n" + id), members, timeouts.getOrDefault(id, USUAL));
    }
  }

  private void injectFaults() {
    CodeInjectionForTesting.put(
        "RaftServerImpl.appendEntries",
        (to, from, arguments) ->
            apply(this::receives, from, to, (AppendEntriesRequestProto) arguments[1]));
    CodeInjectionForTesting.put(
        "RaftServerImpl.requestVote",
        (to, from, arguments) -> apply(votes, from, to, (Long) arguments[0]));
    CodeInjectionForTesting.put(
        "RaftServerImpl.installSnapshot",
        (to, from, arguments) -> apply(snapshots, from, to, arguments[0]));
  }

  private boolean receives(int from, int to, AppendEntriesRequestProto request)
      throws IOException, InterruptedException {
    if (request == unanswered) {
      return true;
    }
    boolean isDelivered = appends.delivers(from, to, request.getEntriesList());
    if (isDelivered && losesResponses) {
      unanswered = request;
      servers.get(to).appendEntries(request);
      return false;
    }
    return isDelivered;
  }

  private static <T> boolean apply(Rule<T> rule, Object from, Object to, T request) {
    try {
      return failUnless(rule.delivers(number(from), number(to), request));
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private static boolean failUnless(boolean isDelivered) {
    if (!isDelivered) {
      throw new IllegalStateException("the message is lost");
    }
    return true;
  }

  private static int number(Object id) {
    return Integer.parseInt(id.toString().substring(1));
  }

  private void start(int id, Path folder, List<RaftPeer> members, Timeouts timeouts)
      throws IOException {
    RaftProperties properties = new RaftProperties();
    properties.set("raft.grpc.server.host", "127.0.0.1");
    properties.set("raft.grpc.server.port", peers.get(id).getAddress().split(":")[1]);
    RaftServerConfigKeys.setStorageDir(properties, List.of(folder.toFile()));
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, seconds(timeouts.minSeconds()));
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, seconds(timeouts.maxSeconds()));
    RaftServerConfigKeys.Rpc.setRequestTimeout(properties, seconds(60));
    RaftServerConfigKeys.Read.setOption(properties, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
    RaftServerConfigKeys.Read.setLeaderLeaseEnabled(properties, false);
    settings.forEach(properties::set);
    servers.add(
        RaftServer.newBuilder()
            .setServerId(peers.get(id).getId())
            .setGroup(RaftGroup.valueOf(ID, members))
            .setOption(StartupOption.FORMAT)
            .setProperties(properties)
            .setStateMachine(new Register())
            .build());
    servers.get(id).start();
  }

  private static TimeDuration seconds(int count) {
    return TimeDuration.valueOf(count, TimeUnit.SECONDS);
  }

  DivisionInfo info(int id) throws IOException {
    return servers.get(id).getDivision(ID).getInfo();
  }

  /** Makes n0 the leader, lets it commit the value "a", and then lets only n0 get votes. */
  void leadWithN0() throws IOException, InterruptedException {
    await(() -> {
      for (int id = 1; id < servers.size(); id++) {
        if (info(id).isLeaderReady()) {
          var request =
              new TransferLeadershipRequest(
                  ClientId.randomId(), peers.get(id).getId(), ID, 0, peers.get(0).getId(), 3000);
          answer(servers.get(id).transferLeadershipAsync(request), 5);
        }
      }
      return write(0, "a");
    });
    votes = (from, to, term) -> from == 0;
    settle(0);
  }

  /** Waits until a leader has committed the metadata entry after its last write. */
  long settle(int leader) throws IOException, InterruptedException {
    RaftLog log = servers.get(leader).getDivision(ID).getRaftLog();
    await(() -> {
      long commit = log.getLastCommittedIndex();
      return commit == log.getNextIndex() - 1 && log.get(commit).hasMetadataEntry();
    });
    return log.getLastCommittedIndex();
  }

  CompletableFuture<RaftClientReply> reconfigure(int leader, int... voters) throws IOException {
    List<RaftPeer> members = IntStream.of(voters).mapToObj(peers::get).toList();
    var request =
        new SetConfigurationRequest(ClientId.randomId(), peers.get(leader).getId(), ID, 0, members);
    return servers.get(leader).setConfigurationAsync(request);
  }

  boolean takeSnapshot(int id) throws IOException {
    var request =
        SnapshotManagementRequest.newCreate(
            ClientId.randomId(), peers.get(id).getId(), ID, 0, 10_000, 1);
    return servers.get(id).snapshotManagement(request).isSuccess();
  }

  CompletableFuture<RaftClientReply> beginWrite(int id, String value) throws IOException {
    return submit(id, RaftClientRequest.writeRequestType(), value);
  }

  boolean write(int id, String value) throws IOException, InterruptedException {
    return answer(beginWrite(id, value), 5) != null;
  }

  /** Returns null if the read fails. */
  String read(int id) throws IOException, InterruptedException {
    RaftClientReply reply = answer(submit(id, RaftClientRequest.readRequestType(), ""), 5);
    return reply == null ? null : reply.getMessage().getContent().toStringUtf8();
  }

  private CompletableFuture<RaftClientReply> submit(
      int id, RaftClientRequest.Type type, String text) throws IOException {
    RaftClientRequest request =
        RaftClientRequest.newBuilder()
            .setClientId(ClientId.randomId())
            .setServerId(peers.get(id).getId())
            .setGroupId(ID)
            .setMessage(Message.valueOf(text))
            .setType(type)
            .build();
    return servers.get(id).submitClientRequestAsync(request);
  }

  /** Returns null unless the request succeeds in time. */
  static RaftClientReply answer(CompletableFuture<RaftClientReply> request, int seconds)
      throws InterruptedException {
    try {
      RaftClientReply reply = request.get(seconds, TimeUnit.SECONDS);
      return reply.isSuccess() ? reply : null;
    } catch (ExecutionException | TimeoutException e) {
      return null;
    }
  }

  static boolean carries(List<LogEntryProto> entries, String value) {
    return entries.stream().anyMatch(entry -> valueOf(entry).equals(value));
  }

  private static String valueOf(LogEntryProto entry) {
    return entry.getStateMachineLogEntry().getLogData().toStringUtf8();
  }

  static void await(Condition condition) throws IOException, InterruptedException {
    long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
    while (!condition.holds()) {
      assertTrue(System.nanoTime() - end < 0, "the setup of the test has failed");
      Thread.sleep(100);
    }
  }

  @Override
  public void close() throws IOException {
    for (RaftServer server : servers) {
      server.close();
    }
  }

  /** No test gets as far as loading a snapshot. */
  private static final class Register extends BaseStateMachine {
    private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
    private volatile String value = "";

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage files)
        throws IOException {
      super.initialize(server, group, files);
      storage.init(files);
    }

    @Override
    public SimpleStateMachineStorage getStateMachineStorage() {
      return storage;
    }

    @Override
    public long takeSnapshot() throws IOException {
      TermIndex last = getLastAppliedTermIndex();
      Files.writeString(storage.getSnapshotFile(last.getTerm(), last.getIndex()).toPath(), value);
      storage.loadLatestSnapshot();
      return last.getIndex();
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
      LogEntryProto entry = transaction.getLogEntry();
      value = valueOf(entry);
      updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
      return CompletableFuture.completedFuture(Message.EMPTY);
    }

    @Override
    public CompletableFuture<Message> query(Message request) {
      return CompletableFuture.completedFuture(Message.valueOf(value));
    }
  }
}
