package whitewater;

import static java.util.Map.entry;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Which calls and monitors are replaced by which hooks. {@link Detours} has the rest. */
final class Redirects {
  static final String JVM = "whitewater/boot/Jvm";
  static final String MONITORS = "whitewater/boot/Monitors";
  static final String STATICS = "whitewater/boot/Statics";
  static final String THREADS = "whitewater/boot/ThreadHooks";
  static final String SYSTEM = "whitewater/boot/SystemHooks";
  static final String FILES = "whitewater/boot/FileHooks";
  static final String FORK_JOIN = "whitewater/boot/ForkJoinHooks";
  static final String POOL = "java/util/concurrent/ForkJoinPool";
  static final String REFLECTION = "whitewater/boot/ReflectionHooks";
  private static final String REAL_THREADS = "whitewater/RealThreads";

  /** A static method. Without a type, it has that of the call that it replaces. */
  record Hook(String owner, String name, String type) {
    Hook(String owner, String name) {
      this(owner, name, null);
    }
  }

  /** Classes of the JDK that are rewritten besides those with detours, by their beginnings. */
  static final String[] JDK_CLASSES = {
    "java/lang/Enum",
    "java/lang/ThreadGroup",
    "java/lang/ThreadLocal",
    "java/time/Clock",
    "java/util/Date",
    "java/util/GregorianCalendar",
    "java/util/SplittableRandom",
    "java/util/concurrent/",
    "jdk/internal/random/"
  };

  /** Classes of the JDK that wait on monitors, and so are treated as the library's are. */
  static final Set<String> JDK_MONITORS =
      Set.of(
          "java/io/PipedInputStream",
          "java/io/PipedOutputStream",
          "java/io/PipedReader",
          "java/io/PipedWriter",
          "java/util/Timer",
          "java/util/Timer$ThreadReaper",
          "java/util/TimerThread",
          "java/util/concurrent/TimeUnit");

  /**
   * Classes of the JDK whose synchronized methods keep their real monitor, and so cannot wait for a
   * thread of the node. The kit only checks that no other thread holds the node's monitor.
   */
  static final Set<String> CHECKED_MONITORS =
      Set.of("java/lang/StringBuffer", "java/util/Hashtable", "java/util/Vector");

  /** Replaced in all rewritten classes. */
  private static final Map<String, Hook> CALLS =
      Map.of(
          "jdk/internal/misc/Unsafe.park(ZJ)",
          new Hook(THREADS, "park", "(Ljava/lang/Object;ZJ)V"),
          "jdk/internal/misc/Unsafe.unpark(Ljava/lang/Object;)",
          new Hook(THREADS, "unpark", "(Ljava/lang/Object;Ljava/lang/Object;)V"),
          "java/lang/Thread.currentThread()",
          new Hook(THREADS, "currentThread"),
          "java/lang/Thread.getAllThreads()",
          new Hook(THREADS, "getAllThreads"),
          "java/lang/Runtime.availableProcessors()",
          new Hook(SYSTEM, "availableProcessors"),
          "java/lang/ref/Cleaner.register(Ljava/lang/Object;Ljava/lang/Runnable;)",
          new Hook(SYSTEM, "register"),
          "java/lang/System.nanoTime()",
          new Hook(SYSTEM, "nanoTime"),
          "java/lang/System.currentTimeMillis()",
          new Hook(SYSTEM, "currentTimeMillis"));

  /** Replaced in the library's classes. */
  private static final Map<String, Hook> LIBRARY_CALLS =
      Map.ofEntries(
          entry("java/lang/Thread.holdsLock(Ljava/lang/Object;)", new Hook(MONITORS, "holdsLock")),
          entry("java/lang/Thread.onSpinWait()", new Hook(THREADS, "giveWay")),
          entry("java/lang/Thread.getId()", new Hook(THREADS, "threadId")),
          entry("java/lang/Thread.threadId()", new Hook(THREADS, "threadId")),
          call("java/util/Collections", "shuffle", "Ljava/util/List;"),
          entry("java/lang/Class.forName(Ljava/lang/String;)", new Hook(REFLECTION, "forName")),
          entry(
              "java/lang/Class.forName(Ljava/lang/String;ZLjava/lang/ClassLoader;)",
              new Hook(REFLECTION, "forName")),
          entry(
              "java/lang/invoke/MethodHandles$Lookup.findStaticVarHandle"
                  + "(Ljava/lang/Class;Ljava/lang/String;Ljava/lang/Class;)",
              new Hook(REFLECTION, "findStaticVarHandle")),
          call("java/lang/Runtime", "addShutdownHook", "Ljava/lang/Thread;"),
          call("java/lang/Runtime", "removeShutdownHook", "Ljava/lang/Thread;"),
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

  private static final String IDENTITY = "java/lang/System.identityHashCode(Ljava/lang/Object;)";
  private static final String CARRIER = "jdk/internal/access/JavaLangAccess.currentCarrierThread()";
  private static final String NEXT_SEED = "java/util/concurrent/atomic/AtomicLong.getAndAdd(J)";

  /** Of all methods for which {@link #hookOf} may have a hook. */
  static final Set<String> CALLED_NAMES =
      namesOf(
          List.of(CALLS.keySet(), LIBRARY_CALLS.keySet(), Set.of(IDENTITY, CARRIER, NEXT_SEED)));

  private Redirects() {}

  /** What replaces a call in the class {@code caller}, or null. */
  static Hook hookOf(String caller, String key) {
    if (key.equals(IDENTITY) && caller.equals("java/lang/Enum")) {
      return new Hook(SYSTEM, "hashOfEnum");
    } else if (key.equals(IDENTITY)) {
      // A class that all nodes share keeps the JVM's identity hashes, because it may store a hash
      // for longer than a node lives.
      boolean isOwn = ClassInfo.isOfLibrary(caller) && !ClassInfo.isListedAsShared(caller);
      return isOwn ? new Hook(REFLECTION, "identityHashCode") : null;
    } else if (key.equals(CARRIER) && caller.equals(POOL)) {
      return new Hook(FORK_JOIN, "currentCarrierThread", "(Ljava/lang/Object;)Ljava/lang/Thread;");
    } else if (key.equals(NEXT_SEED)) {
      boolean isGenerator =
          caller.startsWith("jdk/internal/random/") || caller.equals("java/util/SplittableRandom");
      return isGenerator ? new Hook(SYSTEM, "nextDefaultSeed") : null;
    }
    // The id of a thread decides in which order a pool cancels its tasks.
    boolean seesNode =
        ClassInfo.isOfLibrary(caller) || caller.equals(POOL) && key.endsWith(".threadId()");
    return CALLS.getOrDefault(key, seesNode ? LIBRARY_CALLS.get(key) : null);
  }

  /**
   * Whether this class of the JDK holds a monitor while it calls the library, or shares one with
   * it. Real threads use it too, so it takes the node's monitor and then the real one.
   */
  static boolean addsMonitors(String name) {
    return name.startsWith("java/util/Collections$Synchronized")
        || name.equals("java/util/concurrent/ConcurrentHashMap")
        || name.startsWith("java/util/concurrent/CopyOnWriteArrayList");
  }

  static String keyOf(String owner, String name, String type) {
    return owner + "." + signatureOf(name, type);
  }

  static String signatureOf(String name, String type) {
    return name + type.substring(0, type.indexOf(')') + 1);
  }

  private static Set<String> namesOf(List<Set<String>> tables) {
    Set<String> names = new HashSet<>();
    for (Set<String> keys : tables) {
      keys.forEach(key -> names.add(key.substring(key.indexOf('.') + 1, key.indexOf('('))));
    }
    return names;
  }

  private static Map.Entry<String, Hook> call(String owner, String name, String parameters) {
    return entry(owner + "." + name + "(" + parameters + ")", new Hook(SYSTEM, name));
  }
}
