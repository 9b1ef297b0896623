package whitewater.boot;

import java.io.File;
import java.io.FileDescriptor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reports syncs to the node's folder and to the adapter's listener. The synced file is looked up in
 * Linux's /proc.
 */
public final class FileHooks {
  private FileHooks() {}

  private static boolean isWatched() {
    return Jvm.isInside()
        && (Jvm.current.kit.folder() != null || Jvm.current.fileListener != Jvm.NO_LISTENER);
  }

  /** After a write to a channel or a {@code RandomAccessFile}, which may sync each write. */
  public static void wrote(Object file) throws IOException {
    if (isWatched() && Internals.syncsEachWrite(file)) {
      synced(file);
    }
  }

  /** After a sync of a channel or a descriptor. */
  public static void synced(Object file) throws IOException {
    if (isWatched() && Files.exists(linkTo(file))) {
      Path path = Files.readSymbolicLink(linkTo(file));
      syncInFolder(file);
      SystemHooks.changed(path);
    }
  }

  static void syncInFolder(Object file) {
    if (Jvm.isInside() && Jvm.current.kit.folder() != null) {
      Jvm.current.kit.synced(linkTo(file));
    }
  }

  /** The link in /proc for an open file. The link leads to the file even after a rename. */
  private static Path linkTo(Object file) {
    return Path.of("/proc/self/fd", String.valueOf(Internals.descriptorOf(file)));
  }

  /** Before a sync of a {@code MappedByteBuffer} or a {@code MemorySegment}. */
  public static void syncsMapping(FileDescriptor unused, long address) {
    try {
      Path path = isWatched() ? mappedAt(address) : null;
      if (path != null) {
        Jvm.current.kit.synced(path);
        SystemHooks.changed(path);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Null if the file is removed. */
  private static Path mappedAt(long address) throws IOException {
    Path maps = Path.of("/proc/self/maps");
    byte[] text = Files.exists(maps) ? Files.readAllBytes(maps) : new byte[0];
    for (String line : new String(text, StandardCharsets.UTF_8).split("\n")) {
      int dash = line.indexOf('-');
      int slash = line.indexOf('/');
      if (slash > 0
          && Long.parseUnsignedLong(line, 0, dash, 16) <= address
          && address < Long.parseUnsignedLong(line, dash + 1, line.indexOf(' '), 16)) {
        return line.endsWith(" (deleted)") ? null : Path.of(line.substring(slash));
      }
    }
    return null;
  }

  /** The names of temporary files in the node's folder are part of its disk, so they are seeded. */
  public static boolean isInFolder(String prefix, String suffix, Path parent) {
    Path folder = Jvm.isInside() ? Jvm.current.kit.folder() : null;
    return folder != null && parent.startsWith(folder);
  }

  public static boolean isInFolder(String prefix, String suffix, File parent) {
    return Jvm.isInside() && isInFolder(prefix, suffix, parent.toPath());
  }

  public static Path temporary(String prefix, String suffix, Path parent) {
    return parent.resolve(
        prefix.concat(Long.toUnsignedString(SystemHooks.nextSeed())).concat(suffix));
  }

  public static File temporary(String prefix, String suffix, File parent) {
    return temporary(prefix, suffix, parent.toPath()).toFile();
  }
}
