package findings;

import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.RaftStore;
import io.microraft.persistence.RestoredRaftState;
import java.util.ArrayList;
import java.util.List;

/** A disk that loses nothing. It keeps the whole log instead of snapshots. */
final class MemoryStore implements RaftStore, Group.Disk {
  Runnable onFlush = () -> {};

  private final List<LogEntry> log = new ArrayList<>();
  private RaftEndpointPersistentState endpoint;
  private RaftGroupMembersView members;
  private RaftTermPersistentState term;

  @Override
  public RaftStore open() {
    return this;
  }

  @Override
  public RestoredRaftState restore() {
    return new RestoredRaftState(endpoint, members, term, null, List.copyOf(log));
  }

  @Override
  public void persistAndFlushLocalEndpoint(RaftEndpointPersistentState state) {
    endpoint = state;
    flush();
  }

  @Override
  public void persistAndFlushInitialGroupMembers(RaftGroupMembersView view) {
    members = view;
    flush();
  }

  @Override
  public void persistAndFlushTerm(RaftTermPersistentState state) {
    term = state;
    flush();
  }

  @Override
  public void persistLogEntries(List<LogEntry> entries) {
    log.addAll(entries);
  }

  @Override
  public void truncateLogEntriesFrom(long index) {
    log.removeIf(entry -> entry.getIndex() >= index);
  }

  @Override
  public void flush() {
    onFlush.run();
  }

  @Override
  public void persistSnapshotChunk(SnapshotChunk chunk) {}

  @Override
  public void truncateLogEntriesUntil(long index) {}

  @Override
  public void deleteSnapshotChunks(long index, int count) {}
}
