package whitewater.boot;

import java.util.concurrent.Delayed;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.TimeUnit;

/**
 * The process has one common pool, so each of its tasks gets a thread of the node instead. Any
 * other {@link ForkJoinPool} runs the JDK's own code on the node's threads.
 */
public final class ForkJoinHooks {
  private ForkJoinHooks() {}

  public static boolean isCommon(ForkJoinPool pool) {
    return Jvm.isInside() && pool == ForkJoinPool.commonPool();
  }

  public static boolean forksToCommon() {
    return Jvm.isInside() && !(ThreadHooks.currentThread() instanceof ForkJoinWorkerThread);
  }

  public static Object fork(ForkJoinTask<?> task) {
    Jvm.current.submit(0, () -> Internals.execute(task));
    return task;
  }

  public static Object schedule(ForkJoinTask<?> task) {
    long delay = ((Delayed) task).getDelay(TimeUnit.NANOSECONDS);
    Jvm.current.submit(delay, () -> Internals.execute(task));
    return task;
  }

  /** As with two processors. It decides how a parallel stream is split. */
  public static int parallelism() {
    return 1;
  }

  public static void refuseOnCommon(ForkJoinPool pool) {
    if (isCommon(pool)) {
      throw Jvm.current.refuse(
          "awaits the common pool, or gives it a periodic task", "give the library its own pool");
    }
  }

  public static Thread currentCarrierThread(Object access) {
    return ThreadHooks.currentThread();
  }

  /** The number by which a thread chooses among the queues of a pool. It is never 0. */
  public static int probe() {
    return Jvm.running == null ? Jvm.current.probe : Jvm.running.probe;
  }

  /** A xorshift generator, with Marsaglia's constants. */
  public static int advanceProbe() {
    int probe = probe();
    probe ^= probe << 13;
    probe ^= probe >>> 17;
    probe ^= probe << 5;
    if (Jvm.running == null) {
      Jvm.current.probe = probe;
    } else {
      Jvm.running.probe = probe;
    }
    return probe;
  }
}
