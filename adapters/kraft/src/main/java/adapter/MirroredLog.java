package adapter;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.raft.Isolation;
import org.apache.kafka.raft.LogAppendInfo;
import org.apache.kafka.raft.LogFetchInfo;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.apache.kafka.raft.MetadataLogConfig;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.raft.internals.KafkaRaftLog;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.NotifyingRawSnapshotWriter;
import org.apache.kafka.snapshot.RawSnapshotReader;
import org.apache.kafka.snapshot.RawSnapshotWriter;
import whitewater.Protocol.Snapshot;

/** Kafka's own log, which decides everything. What it changes is passed on to the {@link Disk}. */
final class MirroredLog implements RaftLog {
  static final TopicPartition PARTITION = Topic.CLUSTER_METADATA_TOPIC_PARTITION;
  private static final MetadataLogConfig CONFIG =
      new MetadataLogConfig(new AbstractConfig(MetadataLogConfig.CONFIG_DEF, Map.of(), false));

  private final KafkaRaftLog log;
  private final Disk disk;

  /** Recovers the log from the folder, as after an unclean shutdown. */
  MirroredLog(Disk disk, Platform platform, int id) throws IOException {
    this.disk = disk;
    log =
        KafkaRaftLog.createLog(
            PARTITION,
            Uuid.METADATA_TOPIC_ID,
            disk.folder.toFile(),
            platform,
            platform,
            CONFIG,
            id);
  }

  static OffsetAndEpoch idOf(Snapshot snapshot) {
    return new OffsetAndEpoch(snapshot.index, Math.toIntExact(snapshot.term));
  }

  @Override
  public LogAppendInfo appendAsLeader(Records records, int epoch) {
    return mirror(records, log.appendAsLeader(records, epoch));
  }

  @Override
  public LogAppendInfo appendAsFollower(Records records, int epoch) {
    return mirror(records, log.appendAsFollower(records, epoch));
  }

  /** A fetch may end within a batch, and the log drops batches of later epochs. */
  private LogAppendInfo mirror(Records records, LogAppendInfo appended) {
    for (RecordBatch batch : records.batches()) {
      if (batch.lastOffset() <= appended.lastOffset()) {
        disk.append(Entries.of(batch));
      }
    }
    return appended;
  }

  @Override
  public void flush(boolean forceActiveSegment) {
    log.flush(forceActiveSegment);
    disk.flush();
  }

  @Override
  public void truncateTo(long offset) {
    long end = log.endOffset().offset();
    log.truncateTo(offset);
    if (log.endOffset().offset() < end) {
      disk.truncate(log.endOffset().offset() + 1);
    }
  }

  @Override
  public boolean deleteBeforeSnapshot(OffsetAndEpoch id) {
    return compacting(() -> log.deleteBeforeSnapshot(id));
  }

  @Override
  public boolean maybeClean() {
    return compacting(log::maybeClean);
  }

  private boolean compacting(BooleanSupplier action) {
    long start = log.startOffset();
    boolean result = action.getAsBoolean();
    if (log.startOffset() > start) {
      disk.compact(log.startOffset());
    }
    return result;
  }

  @Override
  public Optional<RawSnapshotWriter> createNewSnapshot(OffsetAndEpoch id) {
    return log.createNewSnapshot(id)
        .map(writer -> new NotifyingRawSnapshotWriter(writer, disk::storeTaken));
  }

  /** The library calls this for a snapshot that it fetches. */
  @Override
  public Optional<RawSnapshotWriter> createNewSnapshotUnchecked(OffsetAndEpoch id) {
    return log.createNewSnapshotUnchecked(id)
        .map(writer -> new NotifyingRawSnapshotWriter(writer, disk::storeReceived));
  }

  @Override
  public void close() {
    log.close();
  }

  @Override
  public LogFetchInfo read(long offset, Isolation isolation, int maxBytes) {
    return log.read(offset, isolation, maxBytes);
  }

  @Override
  public int lastFetchedEpoch() {
    return log.lastFetchedEpoch();
  }

  @Override
  public OffsetAndEpoch endOffsetForEpoch(int epoch) {
    return log.endOffsetForEpoch(epoch);
  }

  @Override
  public LogOffsetMetadata endOffset() {
    return log.endOffset();
  }

  @Override
  public LogOffsetMetadata highWatermark() {
    return log.highWatermark();
  }

  @Override
  public long startOffset() {
    return log.startOffset();
  }

  @Override
  public void initializeLeaderEpoch(int epoch) {
    log.initializeLeaderEpoch(epoch);
  }

  @Override
  public boolean truncateToLatestSnapshot() {
    return log.truncateToLatestSnapshot();
  }

  @Override
  public void updateHighWatermark(LogOffsetMetadata offset) {
    log.updateHighWatermark(offset);
  }

  @Override
  public TopicPartition topicPartition() {
    return log.topicPartition();
  }

  @Override
  public Uuid topicId() {
    return log.topicId();
  }

  @Override
  public Optional<RawSnapshotReader> readSnapshot(OffsetAndEpoch id) {
    return log.readSnapshot(id);
  }

  @Override
  public Optional<RawSnapshotReader> latestSnapshot() {
    return log.latestSnapshot();
  }

  @Override
  public Optional<OffsetAndEpoch> latestSnapshotId() {
    return log.latestSnapshotId();
  }

  @Override
  public Optional<OffsetAndEpoch> earliestSnapshotId() {
    return log.earliestSnapshotId();
  }

  @Override
  public void onSnapshotFrozen(OffsetAndEpoch id) {
    log.onSnapshotFrozen(id);
  }
}
