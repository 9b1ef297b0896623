package threaded;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.FileOutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;

/** Each way to sync makes one file durable, which has an x. */
public final class Syncs {
  public static final List<String> NAMES =
      List.of(
          "force",
          "reflection",
          "descriptor",
          "mapping",
          "rws",
          "rwd",
          "stream",
          "positional",
          "transfer",
          "asynchronous");

  private static final byte[] X = {'x'};

  private Syncs() {}

  static void makeAll(Path folder) throws Exception {
    for (String name : NAMES) {
      make(name, folder.resolve(name));
    }
  }

  /** The crash closes the files. */
  private static void make(String name, Path path) throws Exception {
    switch (name) {
      case "force" -> FileChannel.open(Files.write(path, X), WRITE).force(false);
      case "reflection" ->
          FileChannel.class
              .getMethod("force", boolean.class)
              .invoke(FileChannel.open(Files.write(path, X), WRITE), true);
      case "descriptor" -> {
        try (FileOutputStream file = new FileOutputStream(path.toFile())) {
          file.write(X);
          file.getFD().sync();
        }
      }
      case "mapping" -> {
        FileChannel file = FileChannel.open(path, CREATE, READ, WRITE);
        MappedByteBuffer memory = file.map(FileChannel.MapMode.READ_WRITE, 0, 1);
        memory.put(X);
        memory.force();
      }
      case "rws" -> new RandomAccessFile(path.toFile(), "rws").write(X);
      case "rwd" -> new RandomAccessFile(path.toFile(), "rwd").write(X[0]);
      case "stream" -> Files.write(path, X, CREATE, SYNC);
      case "positional" ->
          FileChannel.open(path, CREATE, WRITE, DSYNC).write(ByteBuffer.wrap(X), 0);
      case "transfer" ->
          FileChannel.open(path.resolveSibling("force"))
              .transferTo(0, 1, FileChannel.open(path, CREATE, WRITE, SYNC));
      default ->
          AsynchronousFileChannel.open(
                  Files.write(path, X), Set.of(WRITE), Executors.newSingleThreadExecutor())
              .force(true);
    }
  }
}
