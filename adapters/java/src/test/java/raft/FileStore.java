package raft;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import raft.Raft.LogEntry;
import whitewater.Adapter;

/** Keeps the vote in a file that it replaces, and the log in one to which it appends. */
final class FileStore {
  private final Path folder;

  /** The step that it leaves out. */
  private final String omitted;

  private final FileChannel log;

  FileStore(Path folder, String omitted) throws IOException {
    this.folder = folder;
    this.omitted = omitted;
    log = FileChannel.open(folder.resolve("log"), CREATE, WRITE);
  }

  Raft.Stored load() throws IOException {
    List<LogEntry> entries = new ArrayList<>();
    String text = Files.readString(folder.resolve("log"), StandardCharsets.ISO_8859_1);
    int end = 0;
    for (String line : text.isEmpty() ? new String[0] : text.split("(?<=\n)")) {
      if (!omitted.equals("tail-check") && (!line.endsWith("\n") || line.contains("\0"))) {
        break;
      }
      LogEntry entry = Adapter.JSON.fromJson(line, LogEntry.class);
      entries.subList(entry.index() - 1, entries.size()).clear();
      entries.add(entry);
      end += line.length();
    }
    log.truncate(end).position(end).force(true);
    Path file = folder.resolve("vote");
    String[] vote = (Files.exists(file) ? Files.readString(file) : "0 -1").split(" ");
    return new Raft.Stored(Long.parseLong(vote[0]), Integer.parseInt(vote[1]), entries);
  }

  void save(Raft.Stored stored) throws IOException {
    if (stored.entries().isEmpty()) {
      saveVote(stored.term() + " " + stored.vote());
      return;
    }
    for (LogEntry entry : stored.entries()) {
      String line = Adapter.JSON.toJson(entry) + "\n";
      log.write(ByteBuffer.wrap(line.getBytes(StandardCharsets.ISO_8859_1)));
    }
    if (!omitted.equals("log-sync")) {
      log.force(false);
    }
  }

  private void saveVote(String text) throws IOException {
    Path temporary = Files.writeString(Files.createTempFile(folder, "vote", null), text);
    sync(temporary, "file-sync");
    Files.move(temporary, folder.resolve("vote"), StandardCopyOption.ATOMIC_MOVE);
    sync(folder, "folder-sync");
  }

  private void sync(Path path, String step) throws IOException {
    try (FileChannel file = FileChannel.open(path, READ)) {
      if (!omitted.equals(step)) {
        file.force(true);
      }
    }
  }
}
