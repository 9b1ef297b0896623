package whitewater;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.SplittableRandom;

/** The bytes of a file. It leaves out the zeros at their end, because libraries preallocate. */
record FileContent(byte[] data, long size) {
  static final FileContent EMPTY = new FileContent(new byte[0], 0);

  /** A disk writes a sector whole, or not at all. */
  private static final int SECTOR_BYTES = 512;

  private static final int DATA_BYTES_MAX = 1 << 20;
  private static final byte[] CHUNK = new byte[64 << 10];
  private static final byte[] ZEROS = new byte[CHUNK.length];

  static FileContent read(RandomAccessFile file) throws IOException {
    byte[] data = EMPTY.data;
    long size = 0;
    file.seek(0);
    for (int count = file.read(CHUNK); count >= 0; count = file.read(CHUNK)) {
      if (!Arrays.equals(CHUNK, 0, count, ZEROS, 0, count)) {
        requireSmall(size);
        data = Arrays.copyOf(data, (int) size + count);
        System.arraycopy(CHUNK, 0, data, (int) size, count);
      }
      size += count;
    }
    return trimmed(data, size);
  }

  static void requireSmall(long bytes) throws IOException {
    if (bytes > DATA_BYTES_MAX) {
      throw new IOException(
          "the node's files have more than 1 MB of data, and the kit copies them at each sync:"
              + " make the library's files smaller");
    }
  }

  private static FileContent trimmed(byte[] data, long size) {
    int length = data.length;
    while (length > 0 && data[length - 1] == 0) {
      length--;
    }
    return new FileContent(Arrays.copyOf(data, length), size);
  }

  boolean isSameAs(FileContent other) {
    return size == other.size && Arrays.equals(data, other.data);
  }

  boolean has(String text) {
    return new String(data, StandardCharsets.ISO_8859_1).contains(text);
  }

  /**
   * This content, the new one, or some sectors of each. A file that has grown can also end at its
   * old size, or with any sector after that.
   */
  FileContent tornBy(FileContent now, SplittableRandom random) {
    int choice = isSameAs(now) ? 0 : random.nextInt(4);
    if (choice < 2) {
      return choice == 0 ? this : now;
    }
    long end = now.size;
    if (end > size && random.nextBoolean()) {
      end = Math.max(size, random.nextLong(size, end + 1) / SECTOR_BYTES * SECTOR_BYTES);
    }
    byte[] mixed = new byte[(int) Math.min(end, Math.max(data.length, now.data.length))];
    for (int at = 0; at < mixed.length; at += SECTOR_BYTES) {
      byte[] from = random.nextBoolean() ? data : now.data;
      int count = Math.min(SECTOR_BYTES, Math.min(mixed.length, from.length) - at);
      if (count > 0) {
        System.arraycopy(from, at, mixed, at, count);
      }
    }
    return trimmed(mixed, end);
  }
}
