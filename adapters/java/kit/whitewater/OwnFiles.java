package whitewater;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.stream.Stream;
import whitewater.Protocol.About;
import whitewater.Protocol.Call;
import whitewater.Protocol.Output;
import whitewater.Protocol.Report;
import whitewater.Protocol.Write;

/** Makes a {@link Folder} the disk of a node: each sync becomes a write. */
final class OwnFiles {
  private final Host host;
  private final Folder folder;
  private final boolean seesSyncs;
  private Write lastWrite;

  /** What was logged last. */
  private String unsynced = "";

  OwnFiles(Host host, About about, Call start) {
    this.host = host;
    seesSyncs = about.unseenSyncs == null;
    folder = new Folder(host.newFolder(), start.seed);
    host.onStop(this::close);
    if (host.isReported(Report.WRITES)) {
      fail("it needs `reports` without `writes`");
    } else if (seesSyncs
        && (Scheduler.runners == null || !Files.exists(Path.of("/proc/self/fd")))) {
      fail(
          "it sees syncs only on Linux, and only with the kit's part for threads: build with `mvn"
              + " -P threads package`, or declare `unseenSyncs` to leave durability unchecked");
    }
    try {
      folder.restore(start.state);
    } catch (IOException e) {
      fail(e);
    }
  }

  /** Whether an exception is about a real error of the machine, for which no test has asked. */
  static boolean isOfMachine(String why) {
    return why.contains("No space left on device") || why.contains("Too many open files");
  }

  Path path() {
    return folder.path;
  }

  /** Blocks the library's thread until the file or folder is durable. */
  void synced(Path file) {
    try {
      if (seesSyncs) {
        sync(Files.readAttributes(file, BasicFileAttributes.class).fileKey());
      }
    } catch (NoSuchFileException e) {
      host.log("a sync of a removed file has no effect");
    } catch (IOException e) {
      fail(e);
    }
  }

  private void sync(Object key) throws IOException {
    // Images must reach the disk in order, and an answer holds only one write. So the next image is
    // made only when the current answer has no write.
    while (!host.isStarting && host.hasOutput() && host.out().write != null) {
      host.flush();
    }
    Write write = folder.sync(key);
    if (write != null && host.isStarting) {
      // A sync cannot block while the node starts. Instead, the whole node waits after its start
      // until the write is durable.
      lastWrite = host.write().state(write.state);
      lastWrite.partialState = write.partialState;
    } else if (write != null) {
      lastWrite = write;
      host.store(write);
    } else if (!host.isStarting) {
      // Nothing has changed, but another thread's sync of the same data may still be pending.
      host.flush();
    }
  }

  /** Before an answer is sent, captures or logs the changes that are not synced. */
  void finish(Output out) {
    try {
      if (out.write != null && out.write != lastWrite) {
        fail("the adapter also has another way to write: keep all of a node's state in the folder");
      } else if (showsState(out) && !seesSyncs) {
        out.write = folder.capture();
      } else if (showsState(out) && host.isVerbose()) {
        logUnsynced();
      }
    } catch (IOException e) {
      fail(e);
    }
  }

  /** Whether an answer lets peers, clients or checks learn what the node has stored. */
  private static boolean showsState(Output out) {
    return Stream.of(
            out.status,
            out.messages,
            out.messagesAfterWrite,
            out.applied,
            out.restored,
            out.reads,
            out.returned,
            out.shutDown)
        .anyMatch(Objects::nonNull);
  }

  /** Logs what is not synced yet, so that a user can trace a lost write to the missing sync. */
  private void logUnsynced() {
    String before = unsynced;
    try {
      unsynced = String.join(", ", folder.unsynced());
    } catch (IOException e) {
      // A trace must not change a run, so this error waits for the next sync.
      return;
    }
    if (!unsynced.isEmpty() && !unsynced.equals(before)) {
      host.log("not synced yet: " + unsynced);
    }
  }

  private void close() {
    try {
      folder.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void fail(IOException e) {
    fail(e.getClass() == IOException.class ? e.getMessage() : e.toString());
  }

  private void fail(String why) {
    host.fail("Host.folder: " + why, true, new Throwable());
  }
}
