package threaded;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Vector;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;

/** Correct Java that the kit cannot run as a plain JVM would. */
public final class RefusedIdioms {
  private static final List<Object> ALL = new ArrayList<>();
  private static int count;

  private RefusedIdioms() {}

  private enum Registered {
    ONLY;

    Registered() {
      ALL.add(this);
    }
  }

  private enum Counted {
    ONLY;

    final int number = count++;
  }

  @Gives("caller uses threaded.RefusedIdioms.ALL in the initializer of an enum")
  static Object anEnumReadsAnObject() {
    return Registered.ONLY;
  }

  @Gives("caller uses threaded.RefusedIdioms.count in the initializer of an enum")
  static Object anEnumWritesAField() {
    return Counted.ONLY;
  }

  @Gives("caller uses a VarHandle for the static field threaded.RefusedIdioms.count")
  static Object varHandle() throws ReflectiveOperationException {
    return MethodHandles.lookup().findStaticVarHandle(RefusedIdioms.class, "count", int.class);
  }

  @Gives(
      "caller uses a primitive accessor of Field for the static field threaded.RefusedIdioms.count")
  static Object primitiveAccessor() throws ReflectiveOperationException {
    return RefusedIdioms.class.getDeclaredField("count").getInt(null);
  }

  @Gives("Thread waits for the monitor of a java.util.Vector")
  static Object vector() throws Exception {
    List<Integer> vector = new Vector<>();
    synchronized (vector) {
      return ThreadIdioms.inThread(() -> vector.add(1)).get();
    }
  }

  @Gives("caller awaits the common pool, or gives it a periodic task")
  static Object commonPool() {
    return ForkJoinPool.commonPool().awaitQuiescence(1, TimeUnit.SECONDS);
  }

  @Gives("caller opens an AsynchronousFileChannel without an executor")
  static Object asynchronousFile() throws IOException {
    return AsynchronousFileChannel.open(Path.of("pom.xml"));
  }

  @Gives("caller opens a WatchService")
  static Object watchService() throws IOException {
    return FileSystems.getDefault().newWatchService();
  }
}
