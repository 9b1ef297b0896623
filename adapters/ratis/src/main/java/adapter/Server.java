package adapter;

import com.google.gson.JsonElement;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.util.JavaUtils;
import org.apache.ratis.util.function.CheckedSupplier;
import whitewater.Host;
import whitewater.Node;
import whitewater.Protocol.Call;
import whitewater.Protocol.Members;
import whitewater.Protocol.Message;
import whitewater.Protocol.Role;
import whitewater.Protocol.Snapshot;
import whitewater.Protocol.Status;
import whitewater.RealThreads;
import whitewater.Refusal;

/** One server of Ratis, with one group. */
final class Server implements Node {
  static final RaftGroupId GROUP = RaftGroupId.valueOf(new UUID(1, 1));

  /** Settings, and lines about the process, which differ from run to run. */
  private static final Pattern NOISE =
      Pattern.compile("^INFO (raft\\.|java:|user:|memory:|Thread\\[)|CompletableFuture@");

  private final Host host;
  private final Machine machine;
  private final Network network;
  private final RaftServer server;
  private final RaftServer.Division division;
  private final ClientId client = ClientId.randomId();
  private long calls;
  private Status status;
  private boolean isShuttingDown;

  private Server(Host host, Call start) throws IOException {
    this.host = host;
    host.setTick(Settings.TICK, 1);
    host.filterLog(NOISE.asPredicate().negate());
    Disk disk = new Disk(host, start);
    machine = new Machine(host, start, disk);
    network = new Network(host, host.ticks(start.options.electionTimeoutTicksMin));
    server =
        RaftServer.newBuilder()
            .setServerId(Entries.peerOf(start.id))
            .setGroup(RaftGroup.valueOf(GROUP, Entries.peersOf(disk.group())))
            .setOption(StartupOption.RECOVER)
            .setProperties(Settings.propertiesOf(start.options, disk.root))
            .setParameters(network.parameters())
            .setStateMachine(machine)
            .build();
    server.start();
    division = server.getDivision(GROUP);
  }

  static Server start(Host host, Call start) {
    try {
      return new Server(host, start);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** While a blocked thread holds the server's monitor, what a caller would last have seen. */
  @Override
  public Status status() {
    DivisionInfo info = division.getInfo();
    boolean isClosing = info.getLifeCycleState().isClosingOrClosed();
    if (isClosing && !isShuttingDown) {
      reportEnd();
      return new Status(Role.FOLLOWER, status.term(), status.vote(), -1, status.commit());
    }
    long commit = machine.reportMemory();
    if (RealThreads.isLocked(division)) {
      // A follower may be on its way to another configuration.
      Members last = status.role() == Role.FOLLOWER ? null : status.members();
      status =
          new Status(status.role(), status.term(), status.vote(), status.leader(), commit, last);
      return status;
    }
    long term = info.getCurrentTerm();
    // A server that closes keeps its role and its leader, but acts on neither.
    Role role = info.isLeader() && !isClosing ? Role.LEADER : Role.FOLLOWER;
    int leader = isClosing ? -1 : Entries.idOf(info.getLeaderId());
    if (info.isCandidate()) {
      role = network.asksForVotesIn(term) ? Role.CANDIDATE : Role.PRE_CANDIDATE;
    }
    Members members = Entries.membersOf(division.getRaftConf());
    status = new Status(role, term, voteIn(term), leader, commit, members);
    return status;
  }

  private int voteIn(long term) {
    try {
      RaftStorageMetadata stored = division.getRaftStorage().getMetadataFile().getMetadata();
      return stored.getTerm() == term ? Entries.idOf(stored.getVotedFor()) : -1;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A removed leader closes itself, and so does a candidate that learns of its removal. */
  private void reportEnd() {
    RaftConfiguration members = division.getRaftConf();
    RaftPeer self = members.getPeer(server.getId());
    if (self == null) {
      host.out().stopped = "it is not in the configuration";
    } else if (!division.getInfo().isCandidate()) {
      host.giveUpWithLoggedError("the server closes itself");
    } else if (members.getCurrentPeers().contains(self)) {
      host.out().stopped = "a leader tells it to shut down";
    } else {
      host.out().stopped = "it is only an outgoing voter";
    }
  }

  @Override
  public CompletionStage<?> propose(String data) {
    RaftClientRequest request = requestOf(RaftClientRequest.writeRequestType(), data);
    return outcomeOf(
        () -> server.submitClientRequestAsync(request),
        failure -> machine.wasAppended(request.getCallId()));
  }

  @Override
  public CompletionStage<Long> read(boolean byLease) {
    RaftClientRequest request = requestOf(RaftClientRequest.readRequestType(), "");
    return outcomeOf(() -> server.submitClientRequestAsync(request), failure -> false)
        .thenApply(reply -> Long.parseLong(reply.getMessage().getContent().toStringUtf8()));
  }

  @Override
  public CompletionStage<?> change(Members members) {
    var peers = Entries.peersOf(members.voters);
    var request = new SetConfigurationRequest(client, server.getId(), GROUP, calls++, peers);
    boolean wasLeader = division.getInfo().isLeaderReady();
    return outcomeOf(
        () -> server.setConfigurationAsync(request),
        failure -> wasLeader && failure instanceof NotLeaderException);
  }

  @Override
  public CompletionStage<?> transfer(int to) {
    long millis = division.properties().maxRpcTimeoutMs();
    var request =
        new TransferLeadershipRequest(
            client, server.getId(), GROUP, calls++, Entries.peerOf(to), millis);
    return outcomeOf(() -> server.transferLeadershipAsync(request), failure -> false);
  }

  /** The library compacts its log after each snapshot. */
  @Override
  public void snapshot(Snapshot snapshot) {
    machine.offer(snapshot);
    long millis = division.properties().maxRpcTimeoutMs();
    server.snapshotManagementAsync(
        SnapshotManagementRequest.newCreate(client, server.getId(), GROUP, calls++, millis, 1));
  }

  @Override
  public CompletionStage<?> shutdown() {
    isShuttingDown = true;
    try {
      server.close();
      return CompletableFuture.completedFuture(null);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @Override
  public Message serve(JsonElement body) {
    return network.serve(body);
  }

  private RaftClientRequest requestOf(RaftClientRequest.Type type, String data) {
    return RaftClientRequest.newBuilder()
        .setClientId(client)
        .setServerId(server.getId())
        .setGroupId(GROUP)
        .setCallId(calls++)
        .setMessage(org.apache.ratis.protocol.Message.valueOf(data))
        .setType(type)
        .build();
  }

  /** A failure is a refusal, unless the request may still take effect. */
  private static CompletableFuture<RaftClientReply> outcomeOf(
      CheckedSupplier<CompletableFuture<RaftClientReply>, IOException> request,
      Predicate<Throwable> isOpen) {
    CompletableFuture<RaftClientReply> answer;
    try {
      answer = request.get();
    } catch (IOException e) {
      answer = CompletableFuture.failedFuture(e);
    }
    return answer.handle((reply, thrown) -> {
      Throwable failure =
          thrown == null ? reply.getException() : JavaUtils.unwrapCompletionException(thrown);
      if (isOpen.test(failure) || failure == null) {
        return reply;
      }
      throw new Refusal(failure.getClass().getSimpleName());
    });
  }
}
