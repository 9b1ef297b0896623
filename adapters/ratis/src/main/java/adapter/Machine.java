package adapter;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.LifeCycle;
import whitewater.Host;
import whitewater.MemoryLog;
import whitewater.Protocol.Call;
import whitewater.Protocol.Entry;
import whitewater.Protocol.Snapshot;

/** The state machine. It also reports the log in the library's memory. */
final class Machine extends BaseStateMachine {
  private final Host host;
  private final Disk disk;
  private final MemoryLog memory;
  private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
  private final Set<Long> appendedCalls = new HashSet<>();
  private RaftServer.Division division;
  private Snapshot offered;
  private long commit;
  private TermIndex reportedEnd;
  private boolean isApplying;

  /** A snapshot that is reported as loaded while its load is still due, or null. */
  private Snapshot announced;

  Machine(Host host, Call start, Disk disk) {
    this.host = host;
    this.disk = disk;
    memory = new MemoryLog(host, start);
  }

  void offer(Snapshot snapshot) {
    offered = snapshot;
  }

  /** Asked once for each call. */
  boolean wasAppended(long callId) {
    return appendedCalls.remove(callId);
  }

  /**
   * Returns the commit index. The library moves its log to a received snapshot before the state
   * machine loads it, but both are one step for Whitewater, so the report waits for the second. If
   * the log takes new entries first, the report cannot wait, since the node acknowledges them.
   */
  long reportMemory() {
    RaftLogBase log = (RaftLogBase) division.getRaftLog();
    if (log.isOpened() && !isApplying && hasAppendedAfter(disk.received(), log)) {
      announced = disk.received();
      memory.load(announced);
    }
    long applied = reportedApplied();
    if (log.isOpened() && log.getSnapshotIndex() <= applied) {
      TermIndex end = log.getLastEntryTermIndex();
      long last = Math.max(log.getSnapshotIndex(), end == null ? -1 : end.getIndex()) + 1;
      long first = end == null ? last + 1 : log.getStartIndex() + 1;
      memory.update(first, last, index -> log.getTermIndex(index - 1).getTerm(), this::entryAt);
      reportedEnd = end;
      commit = log.getLastCommittedIndex() + 1;
    }
    return Math.max(commit, applied + 1);
  }

  private long reportedApplied() {
    return announced == null ? getLastAppliedTermIndex().getIndex() : announced.index - 1;
  }

  /** Whether the snapshot is not reported yet, and new entries follow it. */
  private boolean hasAppendedAfter(Snapshot snapshot, RaftLogBase log) {
    long covered = log.getSnapshotIndex();
    if (snapshot == null || snapshot.index != covered + 1 || covered <= reportedApplied()) {
      return false;
    }
    TermIndex end = log.getLastEntryTermIndex();
    return end != null && end.getIndex() > covered && !end.equals(reportedEnd);
  }

  /** Blocks while the test holds back the state machine. */
  private void apply(Entry entry) {
    isApplying = true;
    try {
      host.apply(entry);
    } finally {
      isApplying = false;
    }
  }

  /** Null if a received snapshot has just replaced it. */
  private Entry entryAt(long index) {
    try {
      LogEntryProto entry = division.getRaftLog().get(index - 1);
      return entry == null ? null : Entries.entryOf(entry);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void initialize(RaftServer server, RaftGroupId group, RaftStorage files)
      throws IOException {
    super.initialize(server, group, files);
    division = server.getDivision(group);
    getLifeCycle().startAndTransition(() -> storage.init(files));
    if (storage.getLatestSnapshot() != null) {
      host.access(Call.Access.LOAD);
      setLastAppliedTermIndex(storage.getLatestSnapshot().getTermIndex());
    }
  }

  @Override
  public StateMachineStorage getStateMachineStorage() {
    return storage;
  }

  @Override
  public TransactionContext preAppendTransaction(TransactionContext transaction) {
    appendedCalls.add(transaction.getClientRequest().getCallId());
    return transaction;
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    apply(Entries.entryOf(transaction.getLogEntry()));
    return super.applyTransaction(transaction);
  }

  @Override
  public void notifyTermIndexUpdated(long term, long index) {
    Entry entry = entryAt(index + 1);
    if (entry != null) {
      apply(entry);
      super.notifyTermIndexUpdated(term, index);
    }
  }

  /** From now on the log rejects every write, but the library leaves it to its host to stop. */
  @Override
  public void notifyLogFailed(Throwable cause, LogEntryProto entry) {
    host.giveUp("the log has failed: " + cause.getMessage());
  }

  /** A read returns how many entries its state has. */
  @Override
  public CompletableFuture<Message> query(Message request) {
    long count = getLastAppliedTermIndex().getIndex() + 1;
    return CompletableFuture.completedFuture(Message.valueOf("" + count));
  }

  @Override
  public long takeSnapshot() throws IOException {
    TermIndex applied = getLastAppliedTermIndex();
    if (offered == null || offered.index != applied.getIndex() + 1) {
      return RaftLog.INVALID_LOG_INDEX;
    }
    host.access(Call.Access.SAVE);
    disk.storeOwn(offered, storage.getSnapshotFile(applied.getTerm(), applied.getIndex()).toPath());
    storage.loadLatestSnapshot();
    return applied.getIndex();
  }

  @Override
  public void pause() {
    if (getLifeCycle().compareAndTransition(LifeCycle.State.RUNNING, LifeCycle.State.PAUSING)) {
      getLifeCycle().transition(LifeCycle.State.PAUSED);
    }
  }

  @Override
  public void reinitialize() throws IOException {
    host.access(Call.Access.LOAD);
    SingleFileSnapshotInfo latest = storage.loadLatestSnapshot();
    if (announced == null || announced.index != latest.getIndex() + 1) {
      memory.load(Disk.snapshotIn(latest.getFile().getPath()));
    }
    announced = null;
    setLastAppliedTermIndex(latest.getTermIndex());
    getLifeCycle().transition(LifeCycle.State.STARTING);
    getLifeCycle().transition(LifeCycle.State.RUNNING);
  }
}
