package whitewater;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Real folders for a library's own files, in memory where the system has a place for that. */
final class Scratch {
  private static final String PREFIX = "whitewater-java-";
  private static final Path ROOT = createRoot();
  private static long count;

  private Scratch() {}

  static Path newFolder() {
    try {
      return Files.createDirectory(ROOT.resolve(String.valueOf(count++)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static void remove(File file) {
    File[] children = Files.isSymbolicLink(file.toPath()) ? null : file.listFiles();
    for (File child : children == null ? new File[0] : children) {
      remove(child);
    }
    file.delete();
  }

  private static Path createRoot() {
    Path memory = Path.of("/dev/shm");
    Path parent = Files.isWritable(memory) ? memory : Path.of(System.getProperty("java.io.tmpdir"));
    removeOrphans(parent);
    try {
      Path root = Files.createTempDirectory(parent, PREFIX + ProcessHandle.current().pid() + "-");
      Runtime.getRuntime().addShutdownHook(new Thread(() -> remove(root.toFile())));
      return root;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot create a folder in " + parent, e);
    }
  }

  /** An adapter that was killed has left its folder behind. */
  private static void removeOrphans(Path parent) {
    File[] folders =
        parent.toFile().listFiles((in, name) -> name.matches(PREFIX + "\\d{1,9}-\\d+"));
    for (File folder : folders == null ? new File[0] : folders) {
      long pid = Long.parseLong(folder.getName().substring(PREFIX.length()).split("-")[0]);
      if (ProcessHandle.of(pid).isEmpty()) {
        remove(folder);
      }
    }
  }
}
