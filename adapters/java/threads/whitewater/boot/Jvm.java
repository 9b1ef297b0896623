package whitewater.boot;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** What a node would have in a JVM of its own. A crash drops it, so no {@code finally} runs. */
public final class Jvm {
  /** Turns of the library's loops, while no time passes and no call arrives. */
  private static final int TURNS_MAX = 10_000_000;

  /** So that threads which wake each other without end also reach the limit. */
  private static final int TURNS_PER_SWITCH = 50;

  /**
   * So many iterations of a counting loop count as one turn toward {@code_TURNS MAX}. Such a loop,
   * for example over the bytes of an array, is likely to end.
   */
  private static final int COUNTS_PER_TURN = 16;

  /** Above the numbers of a node's fibers. */
  private static final long FIRST_EARLY_ID = 1_000_000;

  static final Consumer<Path> NO_LISTENER = path -> {};

  /** Null between the tasks of nodes. */
  static Jvm current;

  /** Null while the kit asks a node for its status. */
  static Fiber running;

  private static Thread carrier;
  private static int turns;
  private static int counts;

  final Kit kit;
  final Monitors monitors = new Monitors();
  final List<FileChannel> files = new ArrayList<>();
  final List<Thread> shutdownHooks = new ArrayList<>();
  Consumer<Path> fileListener = NO_LISTENER;
  Thread.UncaughtExceptionHandler defaultHandler;

  /** How often a thread or a task of the common pool was started or woken. */
  long wakeCount;

  /** The {@link ForkJoinHooks#probe} of code outside any fiber, such as {@code Node.status}. */
  int probe = 1;

  /** Its own, unless the initializer of a shared class is running. */
  Statics statics;

  private final Map<Thread, Fiber> fibers = new IdentityHashMap<>();

  /** Of threads that were asked for their id before they started. */
  private final Map<Thread, Long> earlyIds = new IdentityHashMap<>();

  private final Deque<Caller> idle = new ArrayDeque<>();
  private long lastTime;

  /** A thread for the kit's tasks, and for those of the common pool. */
  private final class Caller implements Runnable {
    final Fiber fiber = add(new Thread(null, null, "caller", 0, false), this);
    Runnable task;

    @Override
    public void run() {
      while (true) {
        task.run();
        task = null;
        Thread.interrupted();
        idle.push(this);
        suspend();
      }
    }
  }

  public Jvm(Kit kit, long seed) {
    this.kit = kit;
    statics = new Statics(seed);
  }

  /** Initializes what the hooks need, before the JDK calls them. */
  public static void prepare() {
    Internals.resume(Internals.newContinuation(Internals::suspend));
  }

  public static void haltProcess() {
    current = null;
    Runtime.getRuntime().halt(2);
  }

  /** Whether a node's code is running on this real thread. If not, hooks leave the JDK alone. */
  public static boolean isInside() {
    return current != null && Thread.currentThread() == carrier;
  }

  /** Runs a task of the node's scheduler, until it ends or blocks. */
  public void run(Runnable task) {
    boolean isStep = task instanceof Kit.Step;
    turns = isStep && kit.now() == lastTime ? turns + TURNS_PER_SWITCH : 0;
    counts = 0;
    lastTime = kit.now();
    inspect(isStep ? task : () -> call(task));
  }

  /** Runs code that must not block, with the node's clock and static fields. */
  public void inspect(Runnable code) {
    carrier = Thread.currentThread();
    current = this;
    try {
      code.run();
    } finally {
      current = null;
    }
  }

  public boolean isLocked(Object object) {
    return monitors.ownerOf(object) != null;
  }

  public void afterFileChange(Consumer<Path> listener) {
    fileListener = listener;
  }

  public void closeFiles() {
    try {
      for (FileChannel file : files) {
        file.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Called wherever the library's code jumps back. */
  public static void turn() {
    if (++turns > TURNS_MAX) {
      turns = 0;
      if (isInside() && running != null && !running.outwaitWrites() && !running.waitBusily()) {
        current.panic("loops without blocking");
      }
    }
  }

  public static void countingTurn() {
    if (++counts % COUNTS_PER_TURN == 0) {
      turn();
    }
  }

  /** For a loop that reads the clock, or what another thread may change. */
  public static void pollingTurn() {
    if (running != null && isInside()) {
      running.poll();
    }
    turn();
  }

  private void call(Runnable task) {
    Caller caller = idle.isEmpty() ? new Caller() : idle.pop();
    caller.task = task;
    caller.fiber.run();
  }

  void submit(long delay, Runnable task) {
    requireOwnStatics("uses a pool");
    wakeCount++;
    if (delay > 0) {
      kit.postAfter(delay, () -> call(task));
    } else {
      kit.post(() -> call(task));
    }
  }

  void start(Thread thread) {
    requireOwnStatics("starts a thread");
    if (fibers.containsKey(thread)) {
      throw new IllegalThreadStateException();
    }
    wakeCount++;
    kit.post(add(thread, () -> runToEnd(thread)));
  }

  private void runToEnd(Thread thread) {
    try {
      thread.run();
    } catch (Throwable failure) {
      if (failure instanceof Error || !isHandled(thread, failure)) {
        kit.uncaught(running.name(), failure);
      }
    }
  }

  /** Calls the thread's handler. One that only logs or prints has handled nothing. */
  private boolean isHandled(Thread thread, Throwable failure) {
    Thread.UncaughtExceptionHandler handler = thread.getUncaughtExceptionHandler();
    if (handler.getClass() == ThreadGroup.class && defaultHandler == null) {
      return false;
    }
    long complaints = kit.complaints();
    long wakes = wakeCount;
    running.uncaught = failure;
    try {
      handler.uncaughtException(thread, failure);
    } catch (Throwable again) {
      return false;
    }
    return kit.complaints() == complaints || wakeCount > wakes;
  }

  private Fiber add(Thread thread, Runnable body) {
    Fiber fiber = new Fiber(this, thread, fibers.size() + 1, body);
    fibers.put(thread, fiber);
    return fiber;
  }

  /** Null if this node has not started the thread. */
  Fiber fiberOf(Thread thread) {
    return fibers.get(thread);
  }

  long idOf(Thread thread) {
    if (fibers.containsKey(thread) && !earlyIds.containsKey(thread)) {
      return fibers.get(thread).number;
    }
    earlyIds.putIfAbsent(thread, FIRST_EARLY_ID + earlyIds.size());
    return earlyIds.get(thread);
  }

  Thread[] liveThreads() {
    return fibers.values().stream()
        .filter(fiber -> !fiber.isDone() && idle.stream().noneMatch(one -> one.fiber == fiber))
        .sorted(Comparator.comparingInt(fiber -> fiber.number))
        .map(fiber -> fiber.thread)
        .toArray(Thread[]::new);
  }

  /** The fiber that is about to block. */
  static Fiber blocking() {
    if (!isInside() || running == null) {
      throw new IllegalStateException("only a node's threads can wait, and Node.status cannot");
    }
    return running;
  }

  void suspend() {
    requireOwnStatics("waits");
    Internals.suspend();
  }

  /** Ends the node, and says what the running thread does and where. */
  Error panic(String what) {
    Throwable here = new Throwable();
    kit.panic(describe(what, here), here);
    return abandon();
  }

  /** Ends the node with an error of the adapter. */
  Error refuse(String what, String remedy) {
    String why = describe(what, new Throwable()) + ", which the kit cannot control: " + remedy;
    statics.remember(why);
    kit.refuse(why);
    return abandon();
  }

  private String describe(String what, Throwable here) {
    String who = running == null ? "Node.status" : "the thread " + running.name();
    return who + " " + what + " at " + kit.placeOf(here.getStackTrace());
  }

  /** Never returns in a fiber, because libraries catch errors and try again. */
  private Error abandon() {
    if (running != null && statics.outer == null) {
      Internals.suspend();
    }
    throw new Error("the node has ended");
  }

  private void requireOwnStatics(String what) {
    if (statics.outer != null) {
      throw refuse(
          what + " in the initializer of an enum or a shared class",
          "take the class out of whitewater-shared.txt, or keep the library from using it");
    }
  }
}
