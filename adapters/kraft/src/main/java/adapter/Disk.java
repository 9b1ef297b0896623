package adapter;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.FileQuorumStateStore;
import org.apache.kafka.raft.QuorumStateStore;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.raft.internals.StringSerde;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.FileRawSnapshotWriter;
import org.apache.kafka.snapshot.RecordsSnapshotWriter;
import org.apache.kafka.snapshot.Snapshots;
import org.apache.kafka.storage.internals.log.LogFileUtils;
import whitewater.Adapter;
import whitewater.Host;
import whitewater.Protocol.Call;
import whitewater.Protocol.Entry;
import whitewater.Protocol.Members;
import whitewater.Protocol.Snapshot;
import whitewater.Protocol.Write;

/**
 * Keeps a node's folder and Whitewater's disk equal. A start writes the folder from the disk, and
 * whatever the library syncs in the folder is stored on the disk.
 */
final class Disk implements QuorumStateStore {
  final Path folder;
  private final Host host;
  private final Platform platform;
  private final FileQuorumStateStore quorumFile;
  private final State state;

  /** Appended, and not flushed yet. */
  private List<Entry> unflushed = new ArrayList<>();

  /** What the folder holds besides entries and a snapshot. */
  private static final class State {
    long formatting;
    String quorumFile;

    /** The indexes of entries that are in one batch with the entry before them. */
    TreeSet<Long> batched = new TreeSet<>();
  }

  Disk(Host host, Platform platform, Call start) throws IOException {
    this.host = host;
    this.platform = platform;
    Path parent = host.newFolder();
    folder = Files.createDirectory(parent.resolve(MirroredLog.PARTITION.toString()));
    quorumFile =
        new FileQuorumStateStore(folder.resolve(FileQuorumStateStore.DEFAULT_FILE_NAME).toFile());
    boolean joins = Boolean.TRUE.equals(start.joins);
    if (start.state != null) {
      state = Adapter.JSON.fromJson(start.state, State.class);
      Files.writeString(quorumFile.path(), state.quorumFile);
    } else {
      state = new State();
      state.formatting = joins ? 1L + start.seed : 0;
      makeUpQuorumFile(start);
    }
    writeSegment(start.entries);
    if (start.snapshot != null) {
      writeSnapshot(start.snapshot);
    } else if (!joins) {
      // As `kafka-storage format --initial-controllers` does.
      makeUpSnapshot(Snapshots.BOOTSTRAP_SNAPSHOT_ID, start.members, List.of());
    }
  }

  ReplicaKey keyOf(int id) {
    return Cluster.keyOf(id, state.formatting);
  }

  // From Whitewater's disk into the folder

  private void makeUpQuorumFile(Call start) {
    int epoch = Math.toIntExact(start.term);
    if (epoch > 0) {
      quorumFile.writeElectionState(
          start.vote < 0
              ? ElectionState.withUnknownLeader(epoch, Set.of())
              : ElectionState.withVotedCandidate(epoch, Cluster.keyOf(start.vote, 0), Set.of()),
          KRaftVersion.KRAFT_VERSION_1);
    }
  }

  private void writeSegment(List<Entry> entries) throws IOException {
    if (entries.isEmpty()) {
      return;
    }
    Path path = LogFileUtils.logFile(folder.toFile(), entries.get(0).index - 1).toPath();
    try (OutputStream file = Files.newOutputStream(path)) {
      int from = 0;
      for (int to = 1; to <= entries.size(); to++) {
        if (to == entries.size() || !state.batched.contains(entries.get(to).index)) {
          file.write(Utils.toArray(Entries.toBatch(entries.subList(from, to)).buffer()));
          from = to;
        }
      }
    }
  }

  private void writeSnapshot(Snapshot snapshot) throws IOException {
    OffsetAndEpoch id = MirroredLog.idOf(snapshot);
    if (snapshot.extra == null) {
      makeUpSnapshot(id, snapshot.members, List.of(snapshot.data));
    } else {
      Files.write(Snapshots.snapshotPath(folder, id), Base64.getDecoder().decode(snapshot.extra));
    }
  }

  private void makeUpSnapshot(OffsetAndEpoch id, Members members, List<String> records) {
    try (RecordsSnapshotWriter<String> writer =
        new RecordsSnapshotWriter.Builder()
            .setTime(platform)
            .setMemoryPool(platform)
            .setRawSnapshotWriter(FileRawSnapshotWriter.create(folder, id))
            .setKraftVersion(KRaftVersion.KRAFT_VERSION_1)
            .setVoterSet(Optional.of(Cluster.firstVoters(members)))
            .build(new StringSerde())) {
      if (!records.isEmpty()) {
        writer.append(records);
      }
      writer.freeze();
    }
  }

  // From the folder onto Whitewater's disk

  void append(List<Entry> batch) {
    batch.stream().skip(1).forEach(entry -> state.batched.add(entry.index));
    unflushed.addAll(batch);
  }

  void flush() {
    if (!unflushed.isEmpty()) {
      Write write = new Write().entries(unflushed);
      unflushed = new ArrayList<>();
      if (state.batched.higher(write.entries.get(0).index) == null) {
        tryStore(write);
      } else {
        tryStore(withState(write));
      }
    }
  }

  void truncate(long index) {
    flush();
    state.batched.tailSet(index).clear();
    tryStore(withState(new Write().truncate(index)));
  }

  void compact(long index) {
    state.batched.headSet(index, true).clear();
    host.store(withState(new Write().compact(index)));
  }

  void storeTaken(OffsetAndEpoch id) {
    host.store(new Write().taken(readSnapshot(id)));
  }

  /** The library removes its whole log next, and also does that if it crashes first. */
  void storeReceived(OffsetAndEpoch id) {
    state.batched.clear();
    tryStore(withState(new Write().snapshot(readSnapshot(id))));
  }

  private Snapshot readSnapshot(OffsetAndEpoch id) {
    byte[] file = read(Snapshots.snapshotPath(folder, id));
    Snapshot snapshot = new Snapshot(id.offset(), id.epoch(), new Members(List.of()), "");
    for (RecordBatch batch : MemoryRecords.readableRecords(ByteBuffer.wrap(file)).batches()) {
      for (Entry entry : Entries.of(batch)) {
        snapshot.data = entry.kind == null ? entry.data : snapshot.data;
        snapshot.members = entry.members == null ? snapshot.members : entry.members;
      }
    }
    return snapshot.extra(Base64.getEncoder().encodeToString(file));
  }

  private Write withState(Write write) {
    return write.state(Adapter.JSON.toJson(state));
  }

  /** The folder has the change already, as the page cache does when a sync fails. */
  private void tryStore(Write write) {
    try {
      host.tryStore(write);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static byte[] read(Path path) {
    try {
      return Files.readAllBytes(path);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void writeElectionState(ElectionState election, KRaftVersion version) {
    quorumFile.writeElectionState(election, version);
    state.quorumFile = Utils.utf8(read(quorumFile.path()));
    int vote = election.optionalVotedKey().map(ReplicaKey::id).orElse(-1);
    tryStore(withState(new Write().term(election.epoch()).vote(vote)));
  }

  @Override
  public Optional<ElectionState> readElectionState() {
    return quorumFile.readElectionState();
  }

  @Override
  public Path path() {
    return quorumFile.path();
  }

  @Override
  public void clear() {
    throw new UnsupportedOperationException("the library's client never clears its quorum file");
  }
}
