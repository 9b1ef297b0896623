package whitewater;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * What a node prints. All of it goes to standard error at once, where it outlasts a crash. In a
 * traced run, it also goes into the node's log.
 */
final class Printed extends OutputStream {
  /** Of what a node prints in one call, the end is kept. */
  private static final int BYTES_MAX = 1 << 16;

  static long byteCount;

  private static final ByteArrayOutputStream KEPT = new ByteArrayOutputStream();
  private static PrintStream standardError;
  private static volatile boolean isListening;

  private Printed() {}

  /** Keeps standard output free for answers. */
  static void install() {
    standardError = System.err;
    PrintStream both = new PrintStream(new Printed(), true, StandardCharsets.UTF_8);
    System.setOut(both);
    System.setErr(both);
  }

  /** For what the kit itself prints. */
  static PrintStream unlogged() {
    return standardError == null ? System.err : standardError;
  }

  /** A node begins a call. */
  static void listen(boolean isVerbose) {
    isListening = isVerbose;
  }

  /** The lines since {@link #listen}. */
  static List<String> take() {
    isListening = false;
    if (KEPT.size() == 0) {
      return List.of();
    }
    keepEnd(BYTES_MAX);
    String text = KEPT.toString(StandardCharsets.UTF_8);
    KEPT.reset();
    return text.lines().filter(line -> !line.isBlank()).toList();
  }

  @Override
  public void write(int oneByte) {
    write(new byte[] {(byte) oneByte}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) {
    standardError.write(bytes, offset, length);
    standardError.flush();
    byteCount += length;
    if (isListening) {
      KEPT.write(bytes, offset, length);
      keepEnd(2 * BYTES_MAX);
    }
  }

  private static void keepEnd(int limit) {
    if (KEPT.size() > limit) {
      byte[] all = KEPT.toByteArray();
      KEPT.reset();
      KEPT.writeBytes(
          "(the start of a long output is left out)\n".getBytes(StandardCharsets.UTF_8));
      KEPT.write(all, all.length - BYTES_MAX, BYTES_MAX);
    }
  }
}
