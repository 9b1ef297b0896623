package whitewater;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Runs steps one after the other, and lets a step pause in the middle. Only one thread runs at a
 * time, so the order never depends on the operating system. A step that pauses keeps its thread,
 * and another thread goes on with the next step. Steps that do not pause cost no switch of threads.
 */
final class Threads {
  private static final int PATIENCE_SECONDS = 10;

  private final Supplier<Runnable> steps;
  private final Deque<Carrier> idle = new ArrayDeque<>();
  private final CompletableFuture<Boolean> end = new CompletableFuture<>();
  private volatile Carrier running;

  /** A thread that a step starts is in this group too. */
  private final ThreadGroup group = new ThreadGroup("whitewater");

  private final Set<String> harmless = new HashSet<>();

  /** Whether {@code main} has opened a socket, which is none of the nodes' business. */
  private final boolean hadSocket = Sockets.wasOpened();

  /** How many threads the group had when all were last found harmless. */
  private int harmlessCount;

  /** A real thread that has used a node, or null. */
  private volatile Thread intruder;

  /** Null between two steps. */
  private volatile Runnable step;

  /** A thread, and whether it is its turn. */
  final class Carrier extends Thread {
    private final Semaphore turn = new Semaphore(0);

    Carrier() {
      super(group, "carrier");
    }

    @Override
    public void run() {
      turn.acquireUninterruptibly();
      try {
        for (Runnable next = steps.get(); next != null; next = steps.get()) {
          step = next;
          next.run();
          step = null;
        }
        end.complete(true);
      } catch (RuntimeException | Error e) {
        end.completeExceptionally(e);
      }
    }
  }

  /** The steps end when the supplier returns null. */
  Threads(Supplier<Runnable> steps) {
    this.steps = steps;
  }

  /** Returns after the last step. Meanwhile, it says where a step is stuck. */
  void run() {
    running = spare();
    running.turn.release();
    Runnable seen = null;
    while (!end.copy().completeOnTimeout(false, PATIENCE_SECONDS, TimeUnit.SECONDS).join()) {
      if (seen != null && seen == step && System.getenv("WHITEWATER_DEBUGGER") == null) {
        Throwable stuck =
            new IllegalStateException(
                "a task spins, or waits for a real lock, thread or clock: wait with Host.await");
        stuck.setStackTrace(running.getStackTrace());
        stuck.printStackTrace(Printed.unlogged());
      }
      seen = step;
    }
  }

  boolean isOwnThread() {
    return Thread.currentThread() == running;
  }

  /** Returns what to throw at a real thread, which may well swallow it. */
  RuntimeException noteIntruder() {
    intruder = Thread.currentThread();
    return new IllegalStateException(
        "a real thread uses the node, so runs would differ: give the library Host.newExecutor");
  }

  void ignore(String namePrefix) {
    harmless.add(namePrefix);
  }

  /** What to say about a thread or a socket that the kit does not control, or else null. */
  String complaint() {
    if (!hadSocket && Sockets.wasOpened()) {
      return "the library has opened a socket, so runs would differ: replace its transport with"
          + " Host.send or Host.call, or turn off the part that listens";
    }
    Thread found = intruder == null ? stranger() : intruder;
    return found == null
        ? null
        : ("the real thread %s runs beside the kit, so runs would differ: give the library"
                + " Host.newExecutor, or build with `mvn -P threads` as threads/README.md says, or"
                + " call Host.ignoreThreads if it has no effect on the node")
            .formatted(found.getName());
  }

  private Thread stranger() {
    int count = group.activeCount();
    if (count == harmlessCount) {
      return null;
    }
    Thread[] all = new Thread[count];
    int found = group.enumerate(all);
    for (Thread thread : Arrays.copyOf(all, found)) {
      if (!(thread instanceof Carrier)
          && harmless.stream().noneMatch(thread.getName()::startsWith)) {
        return thread;
      }
    }
    harmlessCount = count;
    return null;
  }

  /** The thread of the step that is running. */
  Carrier current() {
    if (step == null) {
      throw new IllegalStateException("Node.status, progress and view must not wait");
    }
    return running;
  }

  /** Returns when a later step calls {@link #resume}. */
  void pause() {
    Runnable own = step;
    step = null;
    handTo(spare());
    step = own;
  }

  /** Must be the last thing that a step does. */
  void resume(Carrier paused) {
    idle.push(running);
    handTo(paused);
  }

  private void handTo(Carrier next) {
    Carrier self = running;
    running = next;
    next.turn.release();
    self.turn.acquireUninterruptibly();
  }

  private Carrier spare() {
    if (!idle.isEmpty()) {
      return idle.pop();
    }
    Carrier carrier = new Carrier();
    carrier.setDaemon(true);
    carrier.start();
    return carrier;
  }
}
