package adapter;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.FSMCaller;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.storage.LogManager;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import whitewater.Host;
import whitewater.MemoryLog;
import whitewater.Protocol.Call;
import whitewater.Protocol.Entry;
import whitewater.Protocol.Snapshot;

/** The state machine. It also reports the log in the library's memory. */
final class Machine extends StateMachineAdapter {
  private final Host host;
  private final MemoryLog memory;
  private final Map<Long, String> commands = new HashMap<>();

  /** Null until the node has started. */
  private LogManager log;

  private Snapshot offered;
  private long applied;
  private boolean isLogBroken;

  /** How many calls of the operation {@code snapshot} are open. */
  private int unofferedSaves;

  Machine(Host host, Call start) {
    this.host = host;
    memory = new MemoryLog(host, start);
    applied = start.snapshot == null ? 0 : start.snapshot.index;
  }

  boolean isWatching() {
    return log != null;
  }

  void watch(LogManager manager, FSMCaller caller) {
    log = manager;
    caller.addLastAppliedLogIndexListener(this::passTo);
  }

  long applied() {
    return applied;
  }

  void offer(Snapshot snapshot) {
    offered = snapshot;
  }

  /**
   * Until the returned closure runs, a snapshot save fetches the state from Whitewater if
   * Whitewater has not already offered the state at the applied index.
   */
  Closure saveUnoffered(Closure done) {
    unofferedSaves++;
    return result -> {
      unofferedSaves--;
      done.run(result);
    };
  }

  /** Null if the node has applied no command at this index since its start. */
  String commandAt(long index) {
    return commands.get(index);
  }

  /** The library survives a log that it cannot read, so this look at it must not end the node. */
  void reportMemory() {
    try {
      memory.update(log.getFirstLogIndex(), log.getLastLogIndex(), log::getTerm, this::entryAt);
      isLogBroken = false;
    } catch (IllegalStateException e) {
      if (!isLogBroken) {
        host.violate("log-is-readable", "LogManager cannot read its log: " + e.getMessage());
      }
      isLogBroken = true;
    }
  }

  private Entry entryAt(long index) {
    return Entries.entryOf(log.getEntry(index));
  }

  /** The library passes over its own entries without a call. */
  private void passTo(long index) {
    while (applied < index) {
      applied++;
      host.apply(entryAt(applied));
    }
  }

  @Override
  public void onApply(Iterator entries) {
    for (; entries.hasNext(); entries.next()) {
      passTo(entries.getIndex() - 1);
      applied = entries.getIndex();
      String command = Entries.textOf(entries.getData());
      commands.put(applied, command);
      host.apply(new Entry(applied, entries.getTerm()).data(command));
      if (entries.done() != null) {
        entries.done().run(Status.OK());
      }
    }
  }

  @Override
  public void onSnapshotSave(SnapshotWriter writer, Closure done) {
    if (offered == null || offered.index != applied) {
      if (unofferedSaves == 0) {
        done.run(new Status(RaftError.EBUSY, "the state has moved on"));
        return;
      }
      offered = host.snapshotAt(applied);
    }
    try {
      host.access(Call.Access.SAVE);
      Snapshots.addState(writer, offered.data);
      done.run(Status.OK());
    } catch (IOException e) {
      done.run(new Status(RaftError.EIO, e.getMessage()));
    }
  }

  @Override
  public boolean onSnapshotLoad(SnapshotReader reader) {
    try {
      host.access(Call.Access.LOAD);
      // Whitewater knows of the snapshot that a node starts with.
      if (log == null) {
        return true;
      }
      Snapshot snapshot = Snapshots.read(reader.getPath(), reader.load());
      reportMemory();
      memory.load(snapshot);
      applied = snapshot.index;
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public void onError(RaftException error) {
    host.giveUp("the node enters STATE_ERROR: " + error.getStatus());
  }
}
