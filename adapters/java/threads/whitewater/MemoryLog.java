package whitewater;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import whitewater.Protocol.Call;
import whitewater.Protocol.Entry;
import whitewater.Protocol.MemoryChange;
import whitewater.Protocol.Snapshot;

/**
 * Reports the log in a library's memory, if a thread writes it to disk later. Those writes are then
 * {@code diskOnly}. It compares the log with what it last reported, by index and term.
 */
public final class MemoryLog {
  private final Host host;

  /** Of the reported entries after {@link #loaded}. */
  private final NavigableMap<Long, Long> terms = new TreeMap<>();

  /** The end of the snapshot that the state machine has last loaded. */
  private long loaded;

  private long compacted;

  public MemoryLog(Host host, Call start) {
    this.host = host;
    start.entries.forEach(entry -> terms.put(entry.index, entry.term));
    compacted = terms.isEmpty() ? 0 : terms.firstKey() - 1;
    if (start.snapshot != null) {
      continueAfter(start.snapshot);
    }
  }

  /** Call it from {@link Node#status} and before {@link #load}, with the library's log. */
  public void update(long first, long last, LongUnaryOperator termAt, LongFunction<Entry> entryAt) {
    long end = terms.isEmpty() ? loaded : terms.lastKey();
    long hidden = Math.max(loaded, first - 1);
    long same = Math.max(loaded, Math.min(end, last));
    while (same > hidden && termAt.applyAsLong(same) != terms.get(same)) {
      same--;
    }
    MemoryChange change = new MemoryChange();
    if (same < end) {
      change.truncate = same + 1;
      terms.tailMap(same, false).clear();
    }
    for (long index = Math.max(same, hidden) + 1; index <= last; index++) {
      Entry entry = entryAt.apply(index);
      change.entries = change.entries == null ? new ArrayList<>() : change.entries;
      change.entries.add(entry);
      terms.put(index, entry.term);
    }
    if (first - 1 > compacted) {
      compacted = first - 1;
      change.compact = compacted;
    }
    if (change.truncate != null || change.entries != null || change.compact != null) {
      report(change);
    }
  }

  /** The state machine loads a snapshot from the leader. */
  public void load(Snapshot snapshot) {
    report(new MemoryChange().snapshot(snapshot).keepsLog(continueAfter(snapshot)));
  }

  /** Returns whether the log leads to the snapshot. */
  private boolean continueAfter(Snapshot snapshot) {
    boolean isKept =
        compacted == snapshot.index
            || loaded == snapshot.index
            || terms.getOrDefault(snapshot.index, -1L) == snapshot.term;
    if (!isKept) {
      terms.clear();
      compacted = snapshot.index;
    }
    loaded = snapshot.index;
    terms.headMap(loaded, true).clear();
    return isKept;
  }

  private void report(MemoryChange change) {
    List<MemoryChange> earlier = host.out().memory;
    host.out().memory = Host.with(earlier, change);
  }
}
