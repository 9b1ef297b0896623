package whitewater.boot;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.lang.ref.Cleaner;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.CopyOption;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** Replaces time, randomness, and what a node sees of its process and its files. */
public final class SystemHooks {
  /** The start of {@code Host.clock}. */
  private static final long EPOCH_NANOS = 1_000_000_000L * 1_000_000_000L;

  private SystemHooks() {}

  public static long nanoTime() {
    return Jvm.isInside() ? EPOCH_NANOS + Jvm.current.kit.now() : System.nanoTime();
  }

  public static long currentTimeMillis() {
    return Jvm.isInside() ? nanoTime() / 1_000_000 : System.currentTimeMillis();
  }

  public static Instant currentInstant() {
    return Instant.ofEpochSecond(0, nanoTime());
  }

  public static long nextSeed() {
    return Jvm.isInside() ? Jvm.current.statics.random.nextLong() : 0;
  }

  public static double random() {
    return Jvm.current.statics.random.nextDouble();
  }

  public static UUID randomUuid() {
    return new UUID(nextSeed() & ~0xf000L | 0x4000L, nextSeed() >>> 2 | Long.MIN_VALUE);
  }

  public static void shuffle(List<?> list) {
    Collections.shuffle(list, new Random(nextSeed()));
  }

  /**
   * Whether a new generator belongs to the node. Not if the JDK makes it once for the process, or
   * for the name of a temporary file, whose folder all processes share.
   */
  public static boolean drawsForNode() {
    return Jvm.isInside()
        && StackWalker.getInstance().walk(frames -> frames.noneMatch(SystemHooks::drawsForJdk));
  }

  private static boolean drawsForJdk(StackWalker.StackFrame frame) {
    String type = frame.getClassName();
    return type.equals("java.nio.file.TempFileHelper")
        || type.equals("java.io.File$TempDirectory")
        || frame.getMethodName().equals("<clinit>") && Jvm.current.statics.outer == null;
  }

  public static void nextBytes(byte[] bytes) {
    Jvm.current.statics.random.nextBytes(bytes);
  }

  public static byte[] generateSeed(int length) {
    byte[] bytes = new byte[length];
    nextBytes(bytes);
    return bytes;
  }

  /** Replaces the counter from which a generator without a seed takes one. */
  public static long nextDefaultSeed(AtomicLong counter, long step) {
    return drawsForNode() ? nextSeed() : counter.getAndAdd(step);
  }

  /** The JDK caches the result in the constant. */
  public static int hashOfEnum(Object constant) {
    return ((Enum<?>) constant).name().hashCode();
  }

  public static int availableProcessors(Runtime runtime) {
    return Jvm.isInside() ? 2 : runtime.availableProcessors();
  }

  public static long pid(ProcessHandle process) {
    return 1;
  }

  public static String nameOfProcess(Object runtimeBean) {
    return "1@node";
  }

  /** It never runs, because a node has no process that could exit. */
  public static void addShutdownHook(Runtime runtime, Thread hook) {
    if (Jvm.isInside()) {
      Jvm.current.shutdownHooks.add(hook);
    }
  }

  public static boolean removeShutdownHook(Runtime runtime, Thread hook) {
    return Jvm.isInside() && Jvm.current.shutdownHooks.remove(hook);
  }

  /** Runs only if it is asked to. The JDK's cleaner would keep a crashed node in memory. */
  public static Cleaner.Cleanable register(Cleaner cleaner, Object object, Runnable action) {
    if (!Jvm.isInside()) {
      return cleaner.register(object, action);
    }
    AtomicBoolean isDone = new AtomicBoolean();
    return () -> {
      if (!isDone.getAndSet(true)) {
        action.run();
      }
    };
  }

  public static void deleteOnExit(File file) {}

  public static void exit(int status) {
    if (Jvm.running != null && Jvm.running.uncaught != null) {
      Jvm.current.kit.uncaught(Jvm.running.name(), Jvm.running.uncaught);
    }
    throw Jvm.current.panic("exits with status " + status);
  }

  public static void openSocket() {
    throw Jvm.current.refuse(
        "opens a socket", "replace the library's transport with Host.send or Host.call");
  }

  public static void startProcess() {
    throw Jvm.current.refuse("starts a process", "turn that part of the library off");
  }

  /** Refuses an asynchronous channel without an executor, for which the JDK uses real threads. */
  public static void openAsynchronous(Object executor) {
    if (Jvm.isInside() && executor == null) {
      throw Jvm.current.refuse(
          "opens an AsynchronousFileChannel without an executor", "give the channel an executor");
    }
  }

  public static void watchFiles() {
    if (Jvm.isInside()) {
      throw Jvm.current.refuse("opens a WatchService", "turn that part of the library off");
    }
  }

  public static FileChannel open(Path path, OpenOption... options) throws IOException {
    return closedAtCrash(FileChannel.open(path, options));
  }

  public static FileChannel getChannel(RandomAccessFile file) {
    return closedAtCrash(file.getChannel());
  }

  private static FileChannel closedAtCrash(FileChannel channel) {
    if (Jvm.isInside()) {
      Jvm.current.files.removeIf(file -> !file.isOpen());
      Jvm.current.files.add(channel);
    }
    return channel;
  }

  /** Nothing has to reach the real disk. Libraries rely on an interrupt to abort the sync. */
  public static void force(FileChannel channel, boolean withMetadata) throws IOException {
    if (!Internals.isOfJdk(channel)) {
      channel.force(withMetadata);
      return;
    }
    if (ThreadHooks.currentThread().isInterrupted()) {
      channel.close();
      throw new ClosedByInterruptException();
    }
    FileHooks.syncInFolder(channel);
    changed(Internals.pathOf(channel));
  }

  public static FileChannel truncate(FileChannel channel, long size) throws IOException {
    channel.truncate(size);
    if (Internals.isOfJdk(channel)) {
      changed(Internals.pathOf(channel));
    }
    return channel;
  }

  public static Path move(Path from, Path to, CopyOption... options) throws IOException {
    Files.move(from, to, options);
    changed(to);
    return to;
  }

  public static void delete(Path path) throws IOException {
    Files.delete(path);
    changed(path);
  }

  public static boolean deleteIfExists(Path path) throws IOException {
    boolean existed = Files.deleteIfExists(path);
    changed(path);
    return existed;
  }

  static void changed(Path path) throws IOException {
    try {
      if (Jvm.isInside()) {
        Jvm.current.fileListener.accept(path);
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }
}
