package adapter;

import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import whitewater.Host;
import whitewater.Protocol.Call;
import whitewater.Protocol.Entry;
import whitewater.Protocol.Members;
import whitewater.Protocol.Write;

/** Stands in for RocksDBLogStorage. Each change is one atomic write, and blocks its thread. */
final class DiskLog implements LogStorage {
  private final Host host;
  private final Members firstMembers;
  private final NavigableMap<Long, Entry> log = new TreeMap<>();
  private long first;

  DiskLog(Host host, Call start) {
    this.host = host;
    firstMembers = start.members;
    start.entries.forEach(entry -> log.put(entry.index, entry));
    first = log.isEmpty() ? 1 : log.firstKey();
  }

  @Override
  public boolean init(LogStorageOptions options) {
    ConfigurationManager manager = options.getConfigurationManager();
    // The library's own logs begin with a configuration. One that a test has made up does not.
    if (log.containsKey(1L) && log.get(1L).members == null) {
      manager.setSnapshot(Entries.configurationOf(0, 1, firstMembers));
    }
    for (Entry entry : log.values()) {
      if (entry.members != null) {
        manager.add(Entries.configurationOf(entry.index, entry.term, entry.members));
      }
    }
    return true;
  }

  @Override
  public void shutdown() {}

  @Override
  public long getFirstLogIndex() {
    return first;
  }

  @Override
  public long getLastLogIndex() {
    return log.isEmpty() ? 0 : log.lastKey();
  }

  @Override
  public LogEntry getEntry(long index) {
    return log.containsKey(index) ? Entries.logEntryOf(log.get(index)) : null;
  }

  @Override
  @Deprecated
  public long getTerm(long index) {
    return log.containsKey(index) ? log.get(index).term : 0;
  }

  @Override
  public boolean appendEntry(LogEntry entry) {
    return appendEntries(List.of(entry)) == 1;
  }

  @Override
  public int appendEntries(List<LogEntry> added) {
    List<Entry> entries = added.stream().map(Entries::entryOf).toList();
    // RocksDB overwrites entries and keeps the later ones, which a write would remove.
    List<Entry> written = new ArrayList<>(entries);
    if (!entries.isEmpty()) {
      written.addAll(log.tailMap(entries.getLast().index, false).values());
    }
    if (!store(new Write().entries(written))) {
      return 0;
    }
    entries.forEach(entry -> log.put(entry.index, entry));
    return entries.size();
  }

  @Override
  public boolean truncatePrefix(long firstKept) {
    if (!log.headMap(firstKept).isEmpty() && !store(new Write().compact(firstKept - 1))) {
      return false;
    }
    log.headMap(firstKept).clear();
    first = firstKept;
    return true;
  }

  @Override
  public boolean truncateSuffix(long lastKept) {
    if (!store(new Write().truncate(lastKept + 1))) {
      return false;
    }
    log.tailMap(lastKept + 1).clear();
    return true;
  }

  @Override
  public boolean reset(long next) {
    if (!store(new Write().truncate(next).compact(next - 1))) {
      return false;
    }
    log.clear();
    first = next;
    return true;
  }

  /** A write that is stored in spite of its error shows only after a restart. */
  private boolean store(Write write) {
    try {
      host.tryStore(write.diskOnly(true));
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
