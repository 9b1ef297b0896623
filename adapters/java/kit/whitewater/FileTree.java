package whitewater;

import java.io.Closeable;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Which file of a folder has which name: now, and after a crash. */
final class FileTree implements Closeable {
  /** A file or a folder, whatever its names are. */
  static final class Inode {
    /** It stays open, so that the system gives its number to no other file. */
    private final Closeable handle;

    // The entries of a folder after a crash, and at the last scan.
    private final Map<String, Inode> durable = new TreeMap<>();
    private final Map<String, Inode> live = new TreeMap<>();

    FileContent synced = FileContent.EMPTY;

    private Inode(Closeable handle) {
      this.handle = handle;
    }

    boolean isFolder() {
      return !(handle instanceof RandomAccessFile);
    }

    FileContent read() throws IOException {
      return handle instanceof RandomAccessFile file ? FileContent.read(file) : FileContent.EMPTY;
    }

    private Set<String> names() {
      Set<String> names = new TreeSet<>(durable.keySet());
      names.addAll(live.keySet());
      return names;
    }
  }

  private final Path path;

  /** All that have a durable or a live name, by the system's key. */
  private final Map<Object, Inode> known = new LinkedHashMap<>();

  private Inode root;

  FileTree(Path path) {
    this.path = path;
  }

  /** Reads the live names. */
  void scan() throws IOException {
    known.values().forEach(file -> file.live.clear());
    root = scanBelow(path);
    Set<Inode> named = new HashSet<>(List.of(root));
    named.addAll(paths(false).values());
    named.addAll(paths(true).values());
    for (Inode file : known.values()) {
      if (!named.contains(file)) {
        file.handle.close();
      }
    }
    known.values().retainAll(named);
  }

  private Inode scanBelow(Path below) throws IOException {
    Inode file = inodeAt(below);
    String[] names = file.isFolder() ? below.toFile().list() : null;
    for (String name : names == null ? new String[0] : names) {
      try {
        file.live.put(name, scanBelow(below.resolve(name)));
      } catch (NoSuchFileException | FileNotFoundException e) {
        // A native thread may have removed it.
        if (Files.exists(below.resolve(name))) {
          throw e;
        }
      }
    }
    return file;
  }

  private Inode inodeAt(Path at) throws IOException {
    var about = Files.readAttributes(at, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    if (about.fileKey() == null) {
      throw new IOException("the files of this system have no identity: use Linux");
    }
    if (!about.isDirectory() && !about.isRegularFile()) {
      throw new IOException(
          at.getFileName()
              + " is a symbolic link or a special file, which the kit cannot restore:"
              + " turn that part of the library off");
    }
    if (!known.containsKey(about.fileKey())) {
      Closeable handle =
          about.isDirectory() ? FileChannel.open(at) : new RandomAccessFile(at.toFile(), "r");
      known.put(about.fileKey(), new Inode(handle));
    }
    return known.get(about.fileKey());
  }

  /** All files and folders by their live or their durable paths. A folder precedes its entries. */
  Map<String, Inode> paths(boolean areLive) {
    Map<String, Inode> all = new LinkedHashMap<>();
    addPaths(root, "", areLive, all);
    return all;
  }

  private static void addPaths(Inode folder, String at, boolean areLive, Map<String, Inode> all) {
    (areLive ? folder.live : folder.durable)
        .forEach((name, file) -> {
          all.put(at + name, file);
          addPaths(file, at + name + "/", areLive, all);
        });
  }

  /** Null if the file is not in this tree. */
  Inode find(Object key) {
    return known.get(key);
  }

  /** A sync. As on ext4, XFS and btrfs, it includes the name of the file. */
  void makeDurable(Inode file) throws IOException {
    settleNamesOf(file);
    settleEntries(file);
    file.synced = file.read();
  }

  void makeAllDurable() throws IOException {
    for (Inode file : known.values()) {
      file.durable.clear();
      file.durable.putAll(file.live);
      file.synced = file.read();
    }
  }

  private void settleEntries(Inode folder) {
    folder.names().forEach(name -> settle(folder, name));
  }

  /** Gives a file its live names, and takes all others away. So a rename is atomic. */
  private void settleNamesOf(Inode file) {
    for (Inode folder : known.values()) {
      for (String name : folder.names()) {
        if (folder.durable.get(name) == file || folder.live.get(name) == file) {
          settle(folder, name);
        }
        if (folder.live.get(name) == file) {
          settleNamesOf(folder);
        }
      }
    }
  }

  /** Makes one entry durable, with all that must have happened before it. */
  private void settle(Inode folder, String name) {
    Inode before = folder.durable.get(name);
    Inode now = folder.live.get(name);
    if (before == now) {
      return;
    }
    folder.durable.remove(name);
    if (now != null) {
      folder.durable.put(name, now);
      settleNamesOf(now);
    }
    if (before != null) {
      settleNamesOf(before);
      // Files that were moved out of a removed folder must not vanish with it.
      if (before.live.isEmpty()) {
        settleEntries(before);
      }
    }
  }

  @Override
  public void close() throws IOException {
    for (Inode file : known.values()) {
      file.handle.close();
    }
  }
}
