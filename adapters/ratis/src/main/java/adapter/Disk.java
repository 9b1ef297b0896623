package adapter;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import whitewater.Adapter;
import whitewater.Host;
import whitewater.Protocol.Call;
import whitewater.Protocol.Entry;
import whitewater.Protocol.Snapshot;
import whitewater.Protocol.Write;
import whitewater.RealThreads;

/**
 * The library's own files, in a real folder. Each change to them becomes a write, which blocks the
 * thread that made it. A restart gets new files with what was durable. If a write fails, the
 * library gets the error from its sync or rename.
 */
final class Disk {
  private static final String VOTE_FILE = "raft-meta";
  private static final String CONFIGURATION_FILE = "raft-meta.conf";
  private static final String SNAPSHOT_FOLDER = "sm";
  private static final String CHECKSUM_SUFFIX = ".md5";

  final Path root;
  private final Host host;
  private State state;
  private String storedState;
  private long covered;
  private Snapshot received;

  // The log as last reported. It is empty if `last` is less than `first`.
  private long first;
  private long last;

  /** The peers that the host starts the server with, and the entry in raft-meta.conf, or null. */
  private record State(List<Integer> group, Entry configuration) {}

  /** An error that the test has asked for. */
  private static final class WriteError extends IOException {
    private static final long serialVersionUID = 1;

    WriteError(IOException cause) {
      super(cause.getMessage());
    }
  }

  Disk(Host host, Call start) throws IOException {
    this.host = host;
    root = host.newFolder();
    storedState = start.state;
    boolean isFounder =
        !Boolean.TRUE.equals(start.joins) && start.members.voters.contains(start.id);
    state =
        start.state == null
            ? new State(isFounder ? start.members.voters : List.of(), null)
            : Adapter.JSON.fromJson(start.state, State.class);
    covered = start.snapshot == null ? 0 : start.snapshot.index;
    first = start.entries.isEmpty() ? covered + 1 : start.entries.get(0).index;
    last = first + start.entries.size() - 1;
    restore(root.resolve(Server.GROUP.getUuid().toString()), start);
    RealThreads.afterFileChange(this::changed);
  }

  List<Integer> group() {
    return state.group;
  }

  /** The latest snapshot from a leader that is durable, or null. */
  Snapshot received() {
    return received;
  }

  private void restore(Path folder, Call start) throws IOException {
    Path current = Files.createDirectory(Files.createDirectory(folder).resolve("current"));
    Path snapshots = Files.createDirectory(folder.resolve(SNAPSHOT_FOLDER));
    String votedFor = start.vote < 0 ? "" : Entries.peerOf(start.vote).toString();
    Files.writeString(current.resolve(VOTE_FILE), "term=" + start.term + "\nvotedFor=" + votedFor);
    if (state.configuration != null) {
      byte[] bytes = Entries.protoOf(state.configuration).toByteArray();
      Files.write(current.resolve(CONFIGURATION_FILE), bytes);
    }
    if (start.snapshot != null) {
      String name = SimpleStateMachineStorage.getSnapshotFileName(start.snapshot.term, covered - 1);
      Files.writeString(snapshots.resolve(name), Adapter.JSON.toJson(start.snapshot));
    }
    Segments.write(current, start.entries);
  }

  void storeOwn(Snapshot snapshot, Path file) throws IOException {
    tryStore(new Write().taken(snapshot));
    covered = Math.max(covered, snapshot.index);
    Files.writeString(file, Adapter.JSON.toJson(snapshot));
  }

  static Snapshot snapshotIn(Path file) throws IOException {
    return Adapter.JSON.fromJson(Files.readString(file), Snapshot.class);
  }

  private void changed(Path file) {
    String name = file.getFileName().toString();
    try {
      if (name.startsWith(Segments.PREFIX) && Files.exists(file)) {
        logEndsWith(Segments.firstOf(name), Segments.read(file));
      } else if (name.startsWith(Segments.PREFIX)) {
        segmentDeleted(Segments.firstOf(name), Segments.lastOf(name));
      } else if (name.equals(VOTE_FILE)) {
        voteChanged(file);
      } else if (name.equals(CONFIGURATION_FILE)) {
        configurationChanged(file);
      } else if (name.equals(SNAPSHOT_FOLDER)) {
        snapshotReceived(file);
      } else if (name.endsWith(CHECKSUM_SUFFIX) && Files.exists(file)) {
        snapshotDownloaded();
      }
    } catch (WriteError e) {
      throw new UncheckedIOException(e);
    } catch (IOException e) {
      host.panic("the adapter cannot read " + file + ": " + e);
      throw new UncheckedIOException(e);
    }
  }

  /** The library only ever writes to its last segment. */
  private void logEndsWith(long start, List<Entry> entries) throws WriteError {
    long end = start + entries.size() - 1;
    if (end < last) {
      last = end;
      store(new Write().truncate(end + 1));
    } else if (end > last && !entries.isEmpty()) {
      int known = (int) Math.max(0, last + 1 - start);
      tryStore(new Write().entries(entries.subList(known, entries.size())));
      first = start > last + 1 ? start : first;
      last = end;
    }
  }

  private void segmentDeleted(long start, long end) {
    if (start == first && end <= covered) {
      first = end + 1;
      store(new Write().compact(end));
    } else if (start >= first && start <= last) {
      last = start - 1;
      store(new Write().truncate(start));
    }
  }

  private void voteChanged(Path file) throws IOException {
    Properties stored = new Properties();
    try (Reader reader = Files.newBufferedReader(file)) {
      stored.load(reader);
    }
    long term = Long.parseLong(stored.getProperty("term"));
    int vote = Entries.idOf(stored.getProperty("votedFor"));
    tryStore(new Write().term(term).vote(vote));
  }

  private void configurationChanged(Path file) throws IOException {
    State old = state;
    Entry entry = Entries.entryOf(LogEntryProto.parseFrom(Files.readAllBytes(file)));
    state = new State(state.group, entry);
    if (!Adapter.JSON.toJson(state).equals(storedState)) {
      try {
        tryStore(new Write());
      } catch (WriteError e) {
        state = old;
        throw e;
      }
    }
  }

  /**
   * Lets an injected write error fail the download of a snapshot. This is the last write before the
   * library replaces its older snapshot.
   */
  private void snapshotDownloaded() throws WriteError {
    try {
      host.access(Call.Access.WRITE);
    } catch (IOException e) {
      throw new WriteError(e);
    }
  }

  /** The library has replaced the whole folder. */
  private void snapshotReceived(Path folder) throws IOException {
    Snapshot snapshot;
    try (Stream<Path> files = Files.list(folder)) {
      Path content = files.filter(file -> !("" + file).endsWith(CHECKSUM_SUFFIX)).findAny().get();
      snapshot = snapshotIn(content);
    }
    covered = snapshot.index;
    store(new Write().snapshot(snapshot).keepsLog(true));
    received = snapshot;
  }

  /** For changes whose failure would leave files that the simulated disk cannot hold. */
  private void store(Write write) {
    host.store(withState(write));
  }

  private void tryStore(Write write) throws WriteError {
    String earlier = storedState;
    boolean hasState = withState(write).state != null;
    try {
      host.tryStore(write);
    } catch (IOException e) {
      storedState = hasState ? earlier : storedState;
      throw new WriteError(e);
    }
  }

  private Write withState(Write write) {
    String text = Adapter.JSON.toJson(state);
    write.state = text.equals(storedState) ? null : text;
    storedState = text;
    return write.diskOnly(true);
  }
}
