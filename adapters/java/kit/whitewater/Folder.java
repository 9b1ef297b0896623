package whitewater;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import whitewater.FileTree.Inode;
import whitewater.Protocol.Write;

/** Real files, and images of what a crash may leave of them. Whitewater keeps an image as text. */
final class Folder implements Closeable {
  final Path path;
  private final FileTree tree;
  private final SplittableRandom random;

  /** The last one that was returned. */
  private String image;

  /** A folder has no data. Neither has a further name of the file {@code linkTo}. */
  private record Entry(String path, String linkTo, long size, String data) {}

  private interface Reader {
    FileContent contentOf(Inode file) throws IOException;
  }

  Folder(Path path, long seed) {
    this.path = path;
    tree = new FileTree(path);
    random = new SplittableRandom(~seed);
  }

  /** Fills the empty folder from an image, which may be null. All of it is then durable. */
  void restore(String stored) throws IOException {
    for (Entry entry : Adapter.JSON.fromJson(stored == null ? "[]" : stored, Entry[].class)) {
      Path at = path.resolve(entry.path);
      if (entry.linkTo != null) {
        Files.createLink(at, path.resolve(entry.linkTo));
      } else if (entry.data == null) {
        Files.createDirectory(at);
      } else {
        try (RandomAccessFile file = new RandomAccessFile(at.toFile(), "rw")) {
          file.write(Base64.getDecoder().decode(entry.data));
          file.setLength(entry.size);
        }
      }
    }
    capture();
  }

  /** Makes the file or folder with this key durable. Returns null if that changes nothing. */
  Write sync(Object key) throws IOException {
    tree.scan();
    Inode file = tree.find(key);
    if (file == null) {
      return null;
    }
    String during = partialImage();
    boolean isNews = during != null && !during.equals(image);
    tree.makeDurable(file);
    if (file.synced.has(path.toString())) {
      throw new IOException(
          "a synced file has the path of the node's folder, which changes at each start:"
              + " make the library store relative paths");
    }
    Write write = newImage();
    return write != null && isNews ? write.partialState(during) : write;
  }

  /** Makes everything durable. Returns null if that changes nothing. */
  Write capture() throws IOException {
    tree.scan();
    tree.makeAllDurable();
    return newImage();
  }

  /** Names what a crash would lose now, in order. */
  List<String> unsynced() throws IOException {
    tree.scan();
    List<String> lost = new ArrayList<>();
    Map<String, Inode> durable = tree.paths(false);
    for (Map.Entry<String, Inode> live : tree.paths(true).entrySet()) {
      if (!live.getValue().read().isSameAs(live.getValue().synced)) {
        lost.add("the data of " + live.getKey());
      }
      if (durable.remove(live.getKey()) != live.getValue()) {
        lost.add("the name of " + live.getKey());
      }
    }
    durable.keySet().forEach(name -> lost.add("the removal of " + name));
    return lost.stream().sorted().toList();
  }

  private Write newImage() throws IOException {
    String before = image;
    image = imageOf(false, file -> file.synced);
    return image.equals(before) ? null : new Write().state(image);
  }

  /** Keeps some unsynced changes: all new names or none, because their order is unknown. */
  private String partialImage() throws IOException {
    int choice = random.nextInt(3);
    return choice == 0 ? null : imageOf(choice == 1, this::torn);
  }

  private FileContent torn(Inode file) throws IOException {
    FileContent now = file.read();
    // A file that contains the folder's path is not torn. It may be the library's diagnostic log,
    // which differs from run to run.
    return now.has(path.toString()) ? file.synced : file.synced.tornBy(now, random);
  }

  private String imageOf(boolean hasLiveNames, Reader reader) throws IOException {
    List<Entry> entries = new ArrayList<>();
    Map<Inode, String> firstPaths = new HashMap<>();
    long total = 0;
    for (Map.Entry<String, Inode> named : tree.paths(hasLiveNames).entrySet()) {
      String linkTo = firstPaths.putIfAbsent(named.getValue(), named.getKey());
      if (linkTo != null || named.getValue().isFolder()) {
        entries.add(new Entry(named.getKey(), linkTo, 0, null));
        continue;
      }
      FileContent content = reader.contentOf(named.getValue());
      total += content.data().length;
      String data = Base64.getEncoder().encodeToString(content.data());
      entries.add(new Entry(named.getKey(), null, content.size(), data));
    }
    FileContent.requireSmall(total);
    return Adapter.JSON.toJson(entries);
  }

  @Override
  public void close() throws IOException {
    tree.close();
  }
}
