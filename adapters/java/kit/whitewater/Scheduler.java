package whitewater;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The time of one node, and what it runs next. */
final class Scheduler {
  /** Set by the optional part of the kit for libraries that start threads. */
  static Function<Host, Runner> runners;

  /** Null without that part. */
  Runner runner;

  /** While it is set, no task runs and no time passes. */
  boolean isHeld;

  private final Threads threads;
  private final Queue<Runnable> ready = new ArrayDeque<>();
  private final Queue<Timer> timers =
      new PriorityQueue<>(Comparator.comparingLong(Timer::due).thenComparingLong(Timer::number));
  private final Deque<Threads.Carrier> waiting = new ArrayDeque<>();

  /** Nanoseconds since the node started. Within a tick, it moves from timer to timer. */
  private long now;

  private long endOfTick;
  private long timerCount;
  private boolean isStopped;

  private record Timer(long due, long number, Runnable task) {}

  /** Gives each task a simulated thread, which can block anywhere. */
  interface Runner {
    /** Returns when the task ends or blocks. */
    void run(Runnable task);

    /** Runs code that sees the node as its threads do, but cannot block. */
    void inspect(Runnable code);
  }

  /** Unwinds a task that was waiting when its node crashed. */
  static final class Stopped extends Error {
    private static final long serialVersionUID = 1;

    Stopped() {
      super("the node has crashed", null, false, false);
    }
  }

  Scheduler(Threads threads) {
    this.threads = threads;
  }

  long now() {
    return now;
  }

  boolean isStopped() {
    return isStopped;
  }

  void advance(long nanos) {
    endOfTick += nanos;
  }

  void stop() {
    isStopped = true;
  }

  void post(Runnable task) {
    requireOwnThread();
    ready.add(task);
  }

  void postAfter(long nanos, Runnable task) {
    requireOwnThread();
    long delay = Math.min(Math.max(nanos, 0), Long.MAX_VALUE - now);
    timers.add(new Timer(now + delay, timerCount++, task));
  }

  /** Null when all tasks have ended or wait. */
  Runnable next() {
    if (isStopped) {
      Threads.Carrier carrier = waiting.poll();
      return carrier == null ? null : () -> threads.resume(carrier);
    }
    if (isHeld) {
      return null;
    }
    if (!ready.isEmpty()) {
      return ready.poll();
    }
    if (timers.isEmpty() || timers.peek().due > endOfTick) {
      now = endOfTick;
      return null;
    }
    now = timers.peek().due;
    return timers.poll().task;
  }

  /** Lets other tasks run until the future is done. */
  void waitFor(CompletableFuture<?> future) {
    requireOwnThread();
    if (runner != null) {
      future.handle((result, failure) -> null).join();
      return;
    }
    if (!isStopped && !future.isDone()) {
      Threads.Carrier carrier = threads.current();
      waiting.add(carrier);
      future.whenComplete((result, failure) -> post(() -> resume(carrier)));
      threads.pause();
    }
    if (isStopped) {
      throw new Stopped();
    }
  }

  private void resume(Threads.Carrier carrier) {
    waiting.remove(carrier);
    threads.resume(carrier);
  }

  void requireOwnThread() {
    if (!threads.isOwnThread()) {
      throw threads.noteIntruder();
    }
  }
}
