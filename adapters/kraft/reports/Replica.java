package org.apache.kafka.raft;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.feature.SupportedVersionRange;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.FetchSnapshotResponseData;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.UnalignedFileRecords;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.raft.internals.BlockingMessageQueue;
import org.apache.kafka.raft.internals.KafkaRaftLog;
import org.apache.kafka.raft.internals.StringSerde;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.server.util.KafkaScheduler;
import org.apache.kafka.snapshot.FileRawSnapshotWriter;
import org.apache.kafka.snapshot.RecordsSnapshotWriter;
import org.apache.kafka.snapshot.SnapshotReader;
import org.apache.kafka.snapshot.Snapshots;

/** One KafkaRaftClient with the default settings, on KafkaRaftLog and FileQuorumStateStore. */
final class Replica implements NetworkChannel, RaftClient.Listener<String> {
  static final String CLUSTER_ID = "test";
  static final QuorumConfig CONFIG =
      new QuorumConfig(new AbstractConfig(QuorumConfig.CONFIG_DEF, Map.of(), false));
  private static final ListenerName LISTENER = new ListenerName("CONTROLLER");
  private static final SupportedVersionRange VERSIONS =
      new SupportedVersionRange((short) 0, (short) 1);

  /** The records that handleCommit has received, by offset. */
  final Map<Long, String> committed = new TreeMap<>();

  private final Cluster cluster;
  private final int id;
  private final Path folder;
  private final KafkaRaftLog log;
  private final KafkaRaftClient<String> client;
  private int correlationId;
  private Batch<String> lastCommitted;

  /** It never blocks, because all replicas share one thread. */
  private final RaftMessageQueue inbox =
      new BlockingMessageQueue() {
        @Override
        public Optional<QueueEntry> poll(long timeoutMs) {
          return super.poll(0);
        }
      };

  Replica(Cluster cluster, Path parent, int id, int voterCount) throws IOException {
    this.cluster = cluster;
    this.id = id;
    folder = Files.createDirectories(parent.resolve("__cluster_metadata-0"));
    if (id < voterCount) {
      format(voterCount);
    }
    log =
        KafkaRaftLog.createLog(
            Topic.CLUSTER_METADATA_TOPIC_PARTITION,
            Uuid.METADATA_TOPIC_ID,
            folder.toFile(),
            cluster,
            // It is never started, because the test needs none of the log's background tasks.
            new KafkaScheduler(1),
            new MetadataLogConfig(
                new AbstractConfig(MetadataLogConfig.CONFIG_DEF, Map.of(), false)),
            id);
    // This package-private constructor also takes the queue and a seeded random generator.
    client =
        new KafkaRaftClient<>(
            OptionalInt.of(id),
            keyOf(id).directoryId().orElseThrow(),
            new StringSerde(),
            this,
            inbox,
            log,
            MemoryPool.NONE,
            cluster,
            cluster,
            500,
            true,
            CLUSTER_ID,
            IntStream.range(0, voterCount).mapToObj(Replica::addressOf).toList(),
            endpointsOf(id),
            VERSIONS,
            new LogContext("node " + id + ": "),
            new Random(id),
            CONFIG);
    client.register(this);
    Path quorumFile = folder.resolve(FileQuorumStateStore.DEFAULT_FILE_NAME);
    client.initialize(
        Map.of(), new FileQuorumStateStore(quorumFile.toFile()), new Metrics(), ignored -> {});
  }

  /** Writes the bootstrap snapshot, as `kafka-storage format --initial-controllers` does. */
  private void format(int voterCount) {
    Map<Integer, VoterSet.VoterNode> voters = new HashMap<>();
    for (int voter = 0; voter < voterCount; voter++) {
      voters.put(voter, VoterSet.VoterNode.of(keyOf(voter), endpointsOf(voter), VERSIONS));
    }
    try (RecordsSnapshotWriter<String> writer =
        new RecordsSnapshotWriter.Builder()
            .setTime(cluster)
            .setRawSnapshotWriter(
                FileRawSnapshotWriter.create(folder, Snapshots.BOOTSTRAP_SNAPSHOT_ID))
            .setKraftVersion(KRaftVersion.KRAFT_VERSION_1)
            .setVoterSet(Optional.of(VoterSet.fromMap(voters)))
            .build(new StringSerde())) {
      writer.freeze();
    }
  }

  static ReplicaKey keyOf(int id) {
    return ReplicaKey.of(id, new Uuid(1, id));
  }

  static Endpoints endpointsOf(int id) {
    return Endpoints.fromInetSocketAddresses(Map.of(LISTENER, addressOf(id)));
  }

  /** No socket is opened. The port only identifies the node. */
  private static InetSocketAddress addressOf(int id) {
    return InetSocketAddress.createUnresolved("localhost", 9000 + id);
  }

  void poll() {
    do {
      client.poll();
    } while (!inbox.isEmpty());
  }

  boolean isLeader() {
    return client.quorum().isLeader();
  }

  boolean hasCommitted(String record) {
    return committed.containsValue(record);
  }

  void append(String... records) {
    client.prepareAppend(client.leaderAndEpoch().epoch(), List.of(records));
    client.schedulePreparedAppend();
  }

  /** Takes a snapshot at the last committed batch. The library adds the voters to it. */
  void snapshot() {
    var end = new OffsetAndEpoch(lastCommitted.lastOffset() + 1, lastCommitted.epoch());
    try (var writer = client.createSnapshot(end, lastCommitted.appendTimestamp()).orElseThrow()) {
      writer.freeze();
    }
  }

  long logStartOffset() {
    return log.startOffset();
  }

  CompletableFuture<ApiMessage> handle(ApiMessage request) {
    if (request instanceof ApiVersionsRequestData) {
      // Kafka's server answers this request, which a leader sends before it adds a voter.
      ApiVersionsResponseData response = new ApiVersionsResponseData();
      response
          .supportedFeatures()
          .add(
              new ApiVersionsResponseData.SupportedFeatureKey()
                  .setName(KRaftVersion.FEATURE_NAME)
                  .setMinVersion(VERSIONS.min())
                  .setMaxVersion(VERSIONS.max()));
      return CompletableFuture.completedFuture(response);
    }
    short version = request.highestSupportedVersion();
    return client
        .handle(new RaftRequest.Inbound(LISTENER, 0, version, request, cluster.milliseconds()))
        .thenApply(RaftMessage::data)
        .thenApply(this::readSnapshot)
        .toCompletableFuture();
  }

  /** A FetchSnapshot response refers to the snapshot's file until the network layer has read it. */
  private ApiMessage readSnapshot(ApiMessage response) {
    if (response instanceof FetchSnapshotResponseData fetch) {
      var part = fetch.topics().get(0).partitions().get(0);
      if (part.unalignedRecords() instanceof UnalignedFileRecords chunk) {
        var end = new OffsetAndEpoch(part.snapshotId().endOffset(), part.snapshotId().epoch());
        try {
          var file = ByteBuffer.wrap(Files.readAllBytes(Snapshots.snapshotPath(folder, end)));
          var bytes = file.slice((int) part.position(), chunk.sizeInBytes());
          part.setUnalignedRecords(MemoryRecords.readableRecords(bytes));
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
    }
    return response;
  }

  void stop() {
    client.close();
    log.close();
  }

  @Override
  public CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
    return cluster
        .send(id, request.destination().port() - 9000, request.data())
        .thenApply(
            data -> new RaftResponse.Inbound(request.correlationId(), data, request.destination()));
  }

  @Override
  public int newCorrelationId() {
    return correlationId++;
  }

  @Override
  public ListenerName listenerName() {
    return LISTENER;
  }

  @Override
  public void close() {}

  @Override
  public void handleCommit(BatchReader<String> reader) {
    try (reader) {
      while (reader.hasNext()) {
        Batch<String> batch = reader.next();
        lastCommitted = batch;
        long offset = batch.baseOffset();
        for (String record : batch.records()) {
          committed.put(offset++, record);
        }
      }
    }
  }

  @Override
  public void handleLoadSnapshot(SnapshotReader<String> reader) {
    reader.close();
  }

  @Override
  public void handleLoadBootstrap(SnapshotReader<String> reader) {
    reader.close();
  }

  @Override
  public String toString() {
    return "node %d (%s of epoch %d)"
        .formatted(id, isLeader() ? "leader" : "follower", client.leaderAndEpoch().epoch());
  }
}
