package adapter;

import io.microraft.impl.statemachine.InternalCommitAware;
import io.microraft.model.log.LogEntry;
import io.microraft.statemachine.StateMachine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import whitewater.Host;
import whitewater.Protocol.Call;
import whitewater.Protocol.Snapshot;

/** The library's state machine. The state itself is in Whitewater. */
final class Machine implements StateMachine, InternalCommitAware {
  private final Host host;
  private final Store store;
  private final LongFunction<LogEntry> log;
  private Snapshot offered;

  Machine(Host host, Store store, LongFunction<LogEntry> log) {
    this.host = host;
    this.store = store;
    this.log = log;
  }

  void offer(Snapshot snapshot) {
    offered = snapshot;
  }

  @Override
  public Object runOperation(long index, Object operation) {
    if (operation != Model.Operation.READ) {
      onInternalCommit(index);
    }
    return null;
  }

  /** The library calls this for a change of members. */
  @Override
  public void onInternalCommit(long index) {
    host.apply(Model.entryOf(log.apply(index)));
  }

  @Override
  public void takeSnapshot(long index, Consumer<Object> chunks) {
    access(Call.Access.SAVE);
    Snapshot snapshot =
        offered != null && offered.index == index ? offered : host.snapshotAt(index);
    store.beginTaking(snapshot.data).forEach(chunks);
  }

  /** Whitewater has installed it already, when the store wrote it. */
  @Override
  public void installSnapshot(long index, List<Object> chunks) {
    access(Call.Access.LOAD);
  }

  private void access(Call.Access access) {
    try {
      host.access(access);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Object getNewTermOperation() {
    return Model.Operation.NEW_TERM;
  }
}
