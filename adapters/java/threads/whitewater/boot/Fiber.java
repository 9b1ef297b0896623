package whitewater.boot;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** A thread that is never really started. It is a continuation, which runs until it blocks. */
final class Fiber implements Kit.Step {
  static final long FOREVER = Long.MAX_VALUE;

  /** A thread that yields this often in a row is waiting for time to pass. */
  private static final int YIELDS_MAX = 100;

  private static final long PAUSE_NANOS = 1_000_000;

  /** So many turns of polling loops in a row count as waiting. */
  private static final int POLLS_MAX = 1000;

  final Thread thread;
  final int number;
  final List<Fiber> joiners = new ArrayList<>();

  /** That of {@link LockSupport}. */
  boolean hasPermit;

  /** The monitor that it waits to enter, or null. */
  Monitors.Monitor wanted;

  /** What its handler is dealing with, or null. */
  Throwable uncaught;

  /** See {@link ForkJoinHooks#probe}. */
  int probe;

  private final Jvm jvm;
  private final Object continuation;
  private boolean isDone;
  private boolean isBlocked;
  private long deadline;

  /** When the earliest timer that will wake it is due. */
  private long alarm = FOREVER;

  private int yields;
  private int polls;
  private boolean isBusyWaiting;

  Fiber(Jvm jvm, Thread thread, int number, Runnable body) {
    this.jvm = jvm;
    this.thread = thread;
    this.number = number;
    probe = number * 0x9e3779b9;
    continuation =
        Internals.newContinuation(() -> {
          body.run();
          isDone = true;
          joiners.forEach(Fiber::wake);
        });
  }

  @Override
  public void run() {
    Jvm.running = this;
    try {
      Internals.resume(continuation);
    } finally {
      Jvm.running = null;
    }
  }

  boolean isDone() {
    return isDone;
  }

  Thread.State state() {
    if (!isBlocked) {
      return isDone ? Thread.State.TERMINATED : Thread.State.RUNNABLE;
    }
    if (wanted != null) {
      return Thread.State.BLOCKED;
    }
    return deadline == FOREVER ? Thread.State.WAITING : Thread.State.TIMED_WAITING;
  }

  /** Without the numbers that the JDK counts through the whole process. */
  String name() {
    return thread.getName().replaceFirst("^(Thread|pool|Timer|ForkJoinPool)-\\d+", "$1");
  }

  /** Lets it check again what it waits for. */
  void wake() {
    if (isBlocked) {
      isBlocked = false;
      jvm.wakeCount++;
      jvm.kit.post(this);
    }
  }

  /** Blocks until the condition holds after a {@link #wake}, or until the time has passed. */
  void waitUntil(BooleanSupplier condition, long nanos) {
    long now = jvm.kit.now();
    deadline = nanos >= FOREVER - now ? FOREVER : now + nanos;
    while (!condition.getAsBoolean() && jvm.kit.now() < deadline) {
      if (deadline < alarm) {
        long due = deadline;
        alarm = due;
        jvm.kit.postAfter(due - jvm.kit.now(), () -> ring(due));
      }
      isBlocked = true;
      yields = 0;
      polls = 0;
      isBusyWaiting = false;
      checkDeadlock();
      jvm.suspend();
    }
  }

  void giveWay() {
    if (++yields > YIELDS_MAX) {
      waitUntil(() -> false, PAUSE_NANOS);
      yields = YIELDS_MAX;
    } else {
      jvm.kit.post(this);
      jvm.suspend();
    }
  }

  /** A busy loop may be waiting for a thread that a write blocks. False if there is no write. */
  boolean outwaitWrites() {
    boolean wasWriting = jvm.kit.isWriting();
    while (jvm.kit.isWriting()) {
      waitUntil(() -> false, PAUSE_NANOS);
    }
    return wasWriting;
  }

  /** Notes a turn of a loop that polls. */
  void poll() {
    if (++polls > POLLS_MAX && isBusyWaiting) {
      waitBusily();
    }
  }

  /** Lets time pass while it polls, from now until it blocks. False if it has not been polling. */
  boolean waitBusily() {
    if (polls <= POLLS_MAX) {
      return false;
    }
    waitUntil(() -> false, PAUSE_NANOS);
    isBusyWaiting = true;
    return true;
  }

  private void ring(long due) {
    if (alarm == due) {
      alarm = FOREVER;
      wake();
    }
  }

  /** Who holds the lock for which it waits without a timeout, or null. */
  private Fiber holder() {
    if (!isBlocked || deadline != FOREVER) {
      return null;
    }
    if (wanted != null) {
      return wanted.owner;
    }
    return LockSupport.getBlocker(thread) instanceof AbstractOwnableSynchronizer lock
        ? jvm.fiberOf(Internals.ownerOf(lock))
        : null;
  }

  /** No cycle exists without this fiber, because the one that closed it would have found it. */
  private void checkDeadlock() {
    Fiber last = holder();
    while (last != null && last != this) {
      last = last.holder();
    }
    if (last == null) {
      return;
    }
    Throwable here = new Throwable();
    List<String> waits = new ArrayList<>();
    do {
      var stack = last == this ? here.getStackTrace() : Internals.stackOf(last.continuation);
      waits.add(
          "the thread %s waits at %s for a lock of %s"
              .formatted(last.name(), jvm.kit.placeOf(stack), last.holder().name()));
      last = last.holder();
    } while (last != this);
    jvm.kit.panic("deadlock: " + String.join(", and ", waits), here);
  }
}
