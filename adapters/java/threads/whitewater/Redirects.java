package whitewater;

import static java.util.Map.entry;

import java.util.Map;
import java.util.Set;

/** Which methods of JDK 25 lead to which hooks. */
final class Redirects {
  static final String JVM = "whitewater/boot/Jvm";
  static final String MONITORS = "whitewater/boot/Monitors";
  static final String STATICS = "whitewater/boot/Statics";
  static final String THREADS = "whitewater/boot/ThreadHooks";
  static final String SYSTEM = "whitewater/boot/SystemHooks";
  private static final String REAL_THREADS = "whitewater/RealThreads";

  /** A static method. Without a type, it has that of the call that it replaces. */
  record Hook(String owner, String name, String type) {
    Hook(String owner, String name) {
      this(owner, name, null);
    }
  }

  /**
   * The method begins with {@code if (guard()) return hook(…)}. A guard may take the receiver, and
   * the hook takes the method's local variables from {@code first} on.
   */
  record Detour(Hook guard, Hook hook, int first) {}

  private static final String THREAD = "(Ljava/lang/Thread;)";
  private static final String TASK = "(Ljava/util/concurrent/ForkJoinTask;)Ljava/lang/Object;";
  private static final Hook INSIDE = new Hook(JVM, "isInside", "()Z");
  private static final Hook SIMULATED = new Hook(THREADS, "isSimulated", THREAD + "Z");
  private static final Hook STARTED = new Hook(THREADS, "isStarted", THREAD + "Z");
  private static final Hook INTERRUPTS = new Hook(THREADS, "wakeForInterrupt", THREAD + "Z");
  private static final Hook SEEDED = new Hook(SYSTEM, "drawsForNode", "()Z");
  private static final Detour START = threads(SIMULATED, "start", THREAD + "V", 0);
  private static final Hook SEED = new Hook(SYSTEM, "nextSeed", "()J");
  private static final Detour EXIT = system("exit", "(I)V", 1);
  private static final Detour SOCKET = system("openSocket", "()V", 0);

  /** By class, name and parameters. */
  static final Map<String, Detour> DETOURS =
      Map.ofEntries(
          entry("java/lang/Thread.start()", START),
          entry("java/lang/Thread.start(Ljdk/internal/vm/ThreadContainer;)", START),
          entry("java/lang/Thread.isAlive()", threads(STARTED, "isAlive", THREAD + "Z", 0)),
          entry(
              "java/lang/Thread.getState()",
              threads(STARTED, "getState", THREAD + "Ljava/lang/Thread$State;", 0)),
          entry("java/lang/Thread.join(J)", threads(STARTED, "join", "(Ljava/lang/Thread;J)V", 0)),
          entry(
              "java/lang/Thread.join(Ljava/time/Duration;)",
              threads(STARTED, "join", "(Ljava/lang/Thread;Ljava/time/Duration;)Z", 0)),
          entry("java/lang/Thread.interrupt()", new Detour(INTERRUPTS, null, 0)),
          entry("java/lang/Thread.sleepNanos(J)", threads(INSIDE, "sleep", "(J)V", 0)),
          entry("java/lang/Thread.yield()", threads(INSIDE, "giveWay", "()V", 0)),
          entry(
              "java/lang/VirtualThread.start(Ljdk/internal/vm/ThreadContainer;)",
              threads(INSIDE, "startVirtual", "()V", 0)),
          entry("java/util/concurrent/ForkJoinTask.fork()", threads(INSIDE, "fork", TASK, 0)),
          entry(
              "java/util/concurrent/ForkJoinPool.poolSubmit(ZLjava/util/concurrent/ForkJoinTask;)",
              threads(INSIDE, "fork", TASK, 2)),
          entry(
              "java/util/concurrent/ForkJoinPool.scheduleDelayedTask"
                  + "(Ljava/util/concurrent/DelayScheduler$ScheduledForkJoinTask;)",
              threads(INSIDE, "schedule", TASK, 1)),
          entry(
              "java/time/Clock.currentInstant()",
              system("currentInstant", "()Ljava/time/Instant;", 0)),
          entry("java/util/Random.seedUniquifier()", new Detour(SEEDED, SEED, 0)),
          entry("java/util/concurrent/ThreadLocalRandom.nextSeed()", new Detour(INSIDE, SEED, 0)),
          entry("java/lang/Math.random()", system("random", "()D", 0)),
          entry("java/util/UUID.randomUUID()", system("randomUuid", "()Ljava/util/UUID;", 0)),
          entry(
              "java/security/SecureRandom.nextBytes([B)",
              new Detour(SEEDED, new Hook(SYSTEM, "nextBytes", "([B)V"), 1)),
          entry("java/lang/Runtime.exit(I)", EXIT),
          entry("java/lang/Runtime.halt(I)", EXIT),
          entry("java/lang/ProcessBuilder.start()", system("startProcess", "()V", 0)),
          entry("sun/nio/ch/Net.socket(Ljava/net/ProtocolFamily;Z)", SOCKET),
          entry("sun/nio/ch/Net.serverSocket(Ljava/net/ProtocolFamily;)", SOCKET),
          entry("sun/nio/ch/UnixDomainSockets.socket()", SOCKET),
          entry("java/nio/channels/Selector.open()", SOCKET));

  /** Classes of the JDK that are rewritten besides those with detours, by their beginnings. */
  static final String[] JDK_CLASSES = {
    "java/lang/Enum",
    "java/lang/ThreadLocal",
    "java/time/Clock",
    "java/util/Date",
    "java/util/GregorianCalendar",
    "java/util/concurrent/"
  };

  /** Classes of the JDK that wait on monitors, and so are treated as the library's are. */
  static final Set<String> JDK_MONITORS =
      Set.of(
          "java/util/Timer",
          "java/util/Timer$ThreadReaper",
          "java/util/TimerThread",
          "java/util/concurrent/TimeUnit");

  /** Replaced in all rewritten classes. */
  static final Map<String, Hook> CALLS =
      Map.of(
          "jdk/internal/misc/Unsafe.park(ZJ)",
          new Hook(THREADS, "park", "(Ljava/lang/Object;ZJ)V"),
          "jdk/internal/misc/Unsafe.unpark(Ljava/lang/Object;)",
          new Hook(THREADS, "unpark", "(Ljava/lang/Object;Ljava/lang/Object;)V"),
          "java/lang/Thread.currentThread()",
          new Hook(THREADS, "currentThread"),
          "java/lang/ref/Cleaner.register(Ljava/lang/Object;Ljava/lang/Runnable;)",
          new Hook(SYSTEM, "register"),
          "java/lang/System.nanoTime()",
          new Hook(SYSTEM, "nanoTime"),
          "java/lang/System.currentTimeMillis()",
          new Hook(SYSTEM, "currentTimeMillis"));

  /** Replaced in the library's classes. */
  static final Map<String, Hook> LIBRARY_CALLS =
      Map.ofEntries(
          entry("java/lang/Thread.holdsLock(Ljava/lang/Object;)", new Hook(MONITORS, "holdsLock")),
          entry("java/lang/Thread.onSpinWait()", new Hook(THREADS, "giveWay")),
          entry("java/lang/Thread.getId()", new Hook(THREADS, "threadId")),
          entry("java/lang/Thread.threadId()", new Hook(THREADS, "threadId")),
          call("java/util/Collections", "shuffle", "Ljava/util/List;"),
          call("java/lang/Runtime", "availableProcessors", ""),
          call("java/lang/Runtime", "addShutdownHook", "Ljava/lang/Thread;"),
          call("java/lang/ProcessHandle", "pid", ""),
          entry(
              "java/lang/management/RuntimeMXBean.getName()",
              new Hook(SYSTEM, "nameOfProcess", "(Ljava/lang/Object;)Ljava/lang/String;")),
          entry(
              "java/lang/management/ManagementFactory.getPlatformMBeanServer()",
              new Hook(REAL_THREADS + "$Beans", "server")),
          call("java/io/File", "deleteOnExit", ""),
          call("java/io/RandomAccessFile", "getChannel", ""),
          call(
              "java/nio/channels/FileChannel",
              "open",
              "Ljava/nio/file/Path;[Ljava/nio/file/OpenOption;"),
          call("java/nio/channels/FileChannel", "force", "Z"),
          call("java/nio/channels/FileChannel", "truncate", "J"),
          call(
              "java/nio/file/Files",
              "move",
              "Ljava/nio/file/Path;Ljava/nio/file/Path;[Ljava/nio/file/CopyOption;"),
          call("java/nio/file/Files", "delete", "Ljava/nio/file/Path;"),
          call("java/nio/file/Files", "deleteIfExists", "Ljava/nio/file/Path;"));

  /** Methods of every object, which become those of {@code Monitors} that end in "On". */
  static final Set<String> MONITOR_CALLS =
      Set.of("wait()V", "wait(J)V", "wait(JI)V", "notify()V", "notifyAll()V");

  private Redirects() {}

  static String keyOf(String owner, String name, String type) {
    return owner + "." + name + type.substring(0, type.indexOf(')') + 1);
  }

  private static Detour threads(Hook guard, String name, String type, int first) {
    return new Detour(guard, new Hook(THREADS, name, type), first);
  }

  private static Detour system(String name, String type, int first) {
    return new Detour(INSIDE, new Hook(SYSTEM, name, type), first);
  }

  private static Map.Entry<String, Hook> call(String owner, String name, String parameters) {
    return entry(owner + "." + name + "(" + parameters + ")", new Hook(SYSTEM, name));
  }
}
