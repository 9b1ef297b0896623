package adapter;

import com.google.gson.JsonElement;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.raft.Internals;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.raft.QuorumState;
import org.apache.kafka.raft.RaftMessage;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.raft.errors.NotLeaderException;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.SnapshotWriter;
import whitewater.Adapter;
import whitewater.Host;
import whitewater.Node;
import whitewater.Protocol.Call;
import whitewater.Protocol.Members;
import whitewater.Protocol.Options;
import whitewater.Protocol.Role;
import whitewater.Protocol.SettingRange;
import whitewater.Protocol.Snapshot;
import whitewater.Protocol.Status;
import whitewater.Refusal;

/** One {@link KafkaRaftClient}, and what Whitewater asks of it. */
final class Server implements Node {
  /** An empty snapshot has some 400 bytes, so a test's {@code snapshotChunkSize} is too small. */
  static final SettingRange SNAPSHOT_PIECE =
      new SettingRange("fetchSnapshotMaxBytes", 256, 4096, 4096);

  /** Lines with an identity hash, and those that the next repeats. */
  private static final Pattern NOISE = Pattern.compile("Machine@|Attempting durable transition");

  private final Host host;
  private final Call start;
  private final int timeoutMs;
  private final MirroredLog log;
  private final Driver driver;
  private final Network network;
  private final Operator operator;
  private final KafkaRaftClient<String> client;

  /** Null until the library is initialized, for which it writes to its disk. */
  private QuorumState quorum;

  Server(Host host, Call start) {
    this.host = host;
    this.start = start;
    host.ignoreThreads("metrics-meter-tick-thread");
    host.filterLog(NOISE.asPredicate().negate());
    timeoutMs = millisOf(start.options.electionTimeoutTicksMin);
    Platform platform = new Platform(host);
    Disk disk;
    try {
      disk = new Disk(host, platform, start);
      log = new MirroredLog(disk, platform, start.id);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    host.onStop(log::close);
    driver = new Driver(host, platform.timers);
    network = new Network(host, platform, start, timeoutMs, () -> (int) status().term());
    operator = new Operator(host, timeoutMs, this::handle, driver.closed);
    client =
        Internals.newClient(
            disk.keyOf(start.id),
            network,
            driver,
            log,
            platform,
            platform,
            platform,
            millisOf(start.options.heartbeatTicks),
            Cluster.ID,
            Cluster.bootstrapServers(start),
            Cluster.endpointsOf(start.id),
            Cluster.VERSIONS,
            host.random(),
            configOf(start.options));
    driver.thread.execute(() -> {
      client.register(new Machine(host));
      client.initialize(Map.of(), disk, new Metrics(platform), isIgnored -> {});
      quorum = Internals.quorumOf(client);
      driver.run(client);
    });
  }

  private int millisOf(int ticks) {
    return Math.toIntExact(host.ticks(ticks).toMillis());
  }

  /** README.md compares these with Kafka's defaults. */
  private QuorumConfig configOf(Options options) {
    Map<String, Integer> values =
        Map.of(
            QuorumConfig.QUORUM_FETCH_TIMEOUT_MS_CONFIG,
            timeoutMs,
            QuorumConfig.QUORUM_ELECTION_TIMEOUT_MS_CONFIG,
            timeoutMs,
            QuorumConfig.QUORUM_REQUEST_TIMEOUT_MS_CONFIG,
            timeoutMs,
            QuorumConfig.QUORUM_ELECTION_BACKOFF_MAX_MS_CONFIG,
            timeoutMs / 2,
            QuorumConfig.QUORUM_RETRY_BACKOFF_MS_CONFIG,
            timeoutMs / 100,
            QuorumConfig.QUORUM_LINGER_MS_CONFIG,
            0,
            QuorumConfig.QUORUM_FETCH_MAX_BYTES_CONFIG,
            options.batchSizeMax,
            QuorumConfig.QUORUM_FETCH_SNAPSHOT_MAX_BYTES_CONFIG,
            Adapter.valueOf(SNAPSHOT_PIECE, start));
    return new QuorumConfig(new AbstractConfig(QuorumConfig.CONFIG_DEF, values, false));
  }

  @Override
  public Status status() {
    // After a restart, the high watermark begins at the start of the log.
    long commit = Math.max(log.highWatermark().offset(), snapshotIndex());
    if (quorum == null) {
      return new Status(Role.FOLLOWER, start.term, start.vote, -1, commit);
    }
    int vote = quorum.votedKey().map(ReplicaKey::id).orElse(-1);
    Members members = new Members(Internals.voterIdsOf(client));
    return new Status(role(), quorum.epoch(), vote, quorum.leaderIdOrSentinel(), commit, members);
  }

  private long snapshotIndex() {
    return log.latestSnapshotId().map(OffsetAndEpoch::offset).orElse(0L);
  }

  /** A node that is unattached or has resigned counts as a follower. */
  private Role role() {
    if (quorum.isLeader()) {
      return Role.LEADER;
    }
    if (quorum.isCandidate()) {
      return Role.CANDIDATE;
    }
    return quorum.isProspective() ? Role.PRE_CANDIDATE : Role.FOLLOWER;
  }

  @Override
  public void step(JsonElement body) {
    network.receive(body, this::handle);
  }

  @Override
  public void lost(JsonElement body) {
    network.lose(body);
  }

  private CompletionStage<ApiMessage> handle(ApiMessage request) {
    operator.notice(request);
    short version = request.highestSupportedVersion();
    return client
        .handle(
            new RaftRequest.Inbound(Cluster.LISTENER, 0, version, request, host.clock().millis()))
        .thenApply(RaftMessage::data);
  }

  @Override
  public CompletionStage<?> propose(String data) {
    requireStarted();
    try {
      client.prepareAppend(quorum.epoch(), List.of(data));
      client.schedulePreparedAppend();
    } catch (NotLeaderException e) {
      throw new Refusal(e.getMessage());
    }
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public CompletionStage<?> change(Members members) {
    requireStarted();
    return operator.change(quorum, members);
  }

  @Override
  public void stepDown() {
    requireStarted();
    if (!quorum.isLeader()) {
      throw new Refusal("not the leader");
    }
    client.resign(quorum.epoch());
  }

  /** {@code KafkaRaftClientDriver} allows 5 seconds, which are 2.5 of Kafka's fetch timeouts. */
  @Override
  public CompletionStage<?> shutdown() {
    client.shutdown(timeoutMs * 5 / 2);
    return driver.closed;
  }

  private void requireStarted() {
    if (quorum == null) {
      throw new Refusal("still starting");
    }
  }

  @Override
  public void snapshot(Snapshot snapshot) {
    driver.thread.execute(() -> {
      if (snapshot.index > snapshotIndex()) {
        client
            .createSnapshot(MirroredLog.idOf(snapshot), 0)
            .ifPresent(writer -> write(writer, snapshot.data));
      }
    });
  }

  /** Closing a writer before {@code freeze} aborts its snapshot. */
  private void write(SnapshotWriter<String> writer, String state) {
    try (writer) {
      writer.append(List.of(state));
      host.access(Call.Access.SAVE);
      writer.freeze();
    } catch (IOException e) {
      host.log("the snapshot is aborted: " + e.getMessage());
    }
  }

  /** Kafka's log can only begin where a snapshot ends, and not above its high watermark. */
  @Override
  public void compact(long index) {
    driver.thread.execute(() ->
        log.latestSnapshotId()
            .filter(id -> id.offset() <= Math.min(index, log.highWatermark().offset()))
            .ifPresent(log::deleteBeforeSnapshot));
  }
}
