package whitewater.boot;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Replaces the JDK's threads. Its locks, queues, futures and pools all end in these methods. */
public final class ThreadHooks {
  private ThreadHooks() {}

  public static Thread currentThread() {
    return Jvm.isInside() && Jvm.running != null ? Jvm.running.thread : Thread.currentThread();
  }

  /** The JDK's own helpers, such as its cleaner, stay real. They run no code of the library. */
  public static boolean isSimulated(Thread thread) {
    return Jvm.isInside() && !thread.getClass().getName().startsWith("jdk.internal.");
  }

  public static boolean isStarted(Thread thread) {
    return Jvm.isInside() && Jvm.current.fiberOf(thread) != null;
  }

  public static void start(Thread thread) {
    Jvm.current.start(thread);
  }

  public static void startVirtual() {
    throw Jvm.current.refuse("starts a virtual thread", "give the library platform threads");
  }

  public static long threadId(Thread thread) {
    return Jvm.isInside() ? Jvm.current.idOf(thread) : 0;
  }

  /** Those among which a {@link ThreadGroup} looks for its own. */
  public static Thread[] getAllThreads() {
    return Jvm.isInside() ? Jvm.current.liveThreads() : Internals.realThreads();
  }

  public static boolean isAlive(Thread thread) {
    return !Jvm.current.fiberOf(thread).isDone();
  }

  public static Thread.State getState(Thread thread) {
    return Jvm.current.fiberOf(thread).state();
  }

  /** Returns false, so that the JDK goes on and sets the flag. */
  public static boolean wakeForInterrupt(Thread thread) {
    if (isStarted(thread)) {
      Jvm.current.fiberOf(thread).wake();
    }
    return false;
  }

  public static void join(Thread thread, long millis) throws InterruptedException {
    Fiber other = Jvm.current.fiberOf(thread);
    if (!other.isDone()) {
      Fiber self = Jvm.blocking();
      other.joiners.add(self);
      self.waitUntil(
          () -> other.isDone() || self.thread.isInterrupted(),
          millis == 0 ? Fiber.FOREVER : nanosOf(millis, 0));
      checkInterrupt();
    }
  }

  public static boolean join(Thread thread, Duration time) throws InterruptedException {
    if (!time.isNegative() && !time.isZero()) {
      join(thread, Math.max(1, time.toMillis()));
    }
    return !isAlive(thread);
  }

  public static void sleep(long nanos) throws InterruptedException {
    Fiber self = Jvm.blocking();
    self.waitUntil(self.thread::isInterrupted, nanos);
    checkInterrupt();
  }

  public static void giveWay() {
    if (Jvm.isInside() && Jvm.running != null) {
      Jvm.running.giveWay();
    }
  }

  public static void park(Object unsafe, boolean isAbsolute, long time) {
    if (!Jvm.isInside()) {
      Internals.park(unsafe, isAbsolute, time);
      return;
    }
    Fiber self = Jvm.blocking();
    long nanos = time == 0 ? Fiber.FOREVER : time;
    if (isAbsolute) {
      nanos = nanosOf(Math.max(0, time - SystemHooks.currentTimeMillis()), 0);
    }
    self.waitUntil(() -> self.hasPermit || self.thread.isInterrupted(), nanos);
    self.hasPermit = false;
  }

  public static void unpark(Object unsafe, Object parked) {
    Thread thread = (Thread) parked;
    if (isStarted(thread)) {
      Fiber fiber = Jvm.current.fiberOf(thread);
      fiber.hasPermit = true;
      fiber.wake();
    } else if (Jvm.isInside() && isParkedFiber(thread)) {
      throw Jvm.current.refuse(
          "wakes a thread of another node",
          "take the class of its pool out of whitewater-shared.txt");
    } else {
      Internals.unpark(unsafe, thread);
    }
  }

  private static boolean isParkedFiber(Thread thread) {
    return thread.getState() == Thread.State.NEW && LockSupport.getBlocker(thread) != null;
  }

  public static void setDefaultHandler(Thread.UncaughtExceptionHandler handler) {
    Jvm.current.defaultHandler = handler;
  }

  public static Thread.UncaughtExceptionHandler defaultHandler() {
    return Jvm.current.defaultHandler;
  }

  static void checkInterrupt() throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
  }

  static long nanosOf(long millis, int nanos) {
    if (millis < 0) {
      throw new IllegalArgumentException("timeout value is negative");
    }
    return millis >= Fiber.FOREVER / 1_000_000 - 1 ? Fiber.FOREVER : millis * 1_000_000 + nanos;
  }
}
