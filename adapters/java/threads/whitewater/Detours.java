package whitewater;

import static java.util.Map.entry;
import static whitewater.Redirects.FILES;
import static whitewater.Redirects.FORK_JOIN;
import static whitewater.Redirects.JVM;
import static whitewater.Redirects.MONITORS;
import static whitewater.Redirects.POOL;
import static whitewater.Redirects.REFLECTION;
import static whitewater.Redirects.STATICS;
import static whitewater.Redirects.SYSTEM;
import static whitewater.Redirects.THREADS;

import java.util.HashMap;
import java.util.Map;
import whitewater.Redirects.Hook;

/** Which methods of JDK 25 begin with a call of which hook. */
final class Detours {
  /**
   * The method begins with {@code if (guard()) return hook(…)}. A guard may take the receiver, and
   * the hook takes the method's local variables from {@code first} on. Without a guard, the method
   * calls the hook and goes on.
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
  private static final String TIME_UNIT = "Ljava/util/concurrent/TimeUnit;";
  private static final Hook COMMON = new Hook(FORK_JOIN, "isCommon", "(L" + POOL + ";)Z");
  private static final Detour NOT_COMMON =
      new Detour(null, new Hook(FORK_JOIN, "refuseOnCommon", "(L" + POOL + ";)V"), 0);
  private static final Detour NEXT_PROBE = forkJoin(INSIDE, "advanceProbe", "()I", 0);
  private static final Detour NEXT_BYTES =
      new Detour(SEEDED, new Hook(SYSTEM, "nextBytes", "([B)V"), 1);
  private static final String FIELD = "(Ljava/lang/reflect/Field;";
  private static final Hook PER_NODE = new Hook(REFLECTION, "isPerNode", FIELD + ")Z");
  private static final String HANDLER = "Ljava/lang/Thread$UncaughtExceptionHandler;";

  static final Detour CHECK_MONITOR =
      new Detour(null, new Hook(MONITORS, "requireFree", "(Ljava/lang/Object;)V"), 0);

  /** By class, name and parameters. */
  static final Map<String, Detour> ALL =
      withPrimitiveAccessors(
          Map.ofEntries(
              entry("java/lang/Thread.start()", START),
              entry("java/lang/Thread.start(Ljdk/internal/vm/ThreadContainer;)", START),
              entry("java/lang/Thread.isAlive()", threads(STARTED, "isAlive", THREAD + "Z", 0)),
              entry(
                  "java/lang/Thread.getState()",
                  threads(STARTED, "getState", THREAD + "Ljava/lang/Thread$State;", 0)),
              entry(
                  "java/lang/Thread.join(J)",
                  threads(STARTED, "join", "(Ljava/lang/Thread;J)V", 0)),
              entry(
                  "java/lang/Thread.join(Ljava/time/Duration;)",
                  threads(STARTED, "join", "(Ljava/lang/Thread;Ljava/time/Duration;)Z", 0)),
              entry("java/lang/Thread.interrupt()", new Detour(INTERRUPTS, null, 0)),
              entry("java/lang/Thread.sleepNanos(J)", threads(INSIDE, "sleep", "(J)V", 0)),
              entry("java/lang/Thread.yield()", threads(INSIDE, "giveWay", "()V", 0)),
              entry(
                  "java/lang/VirtualThread.start(Ljdk/internal/vm/ThreadContainer;)",
                  threads(INSIDE, "startVirtual", "()V", 0)),
              entry(
                  "java/lang/Thread.setDefaultUncaughtExceptionHandler(" + HANDLER + ")",
                  threads(INSIDE, "setDefaultHandler", "(" + HANDLER + ")V", 0)),
              entry(
                  "java/lang/Thread.getDefaultUncaughtExceptionHandler()",
                  threads(INSIDE, "defaultHandler", "()" + HANDLER, 0)),
              entry(
                  "java/util/concurrent/ForkJoinTask.fork()",
                  forkJoin(new Hook(FORK_JOIN, "forksToCommon", "()Z"), "fork", TASK, 0)),
              entry(
                  POOL + ".poolSubmit(ZLjava/util/concurrent/ForkJoinTask;)",
                  forkJoin(COMMON, "fork", TASK, 2)),
              entry(
                  POOL + ".externalSubmit(Ljava/util/concurrent/ForkJoinTask;)",
                  forkJoin(COMMON, "fork", TASK, 1)),
              entry(
                  POOL
                      + ".scheduleDelayedTask"
                      + "(Ljava/util/concurrent/DelayScheduler$ScheduledForkJoinTask;)",
                  forkJoin(COMMON, "schedule", TASK, 1)),
              entry(POOL + ".getParallelism()", forkJoin(COMMON, "parallelism", "()I", 0)),
              entry(POOL + ".awaitQuiescence(J" + TIME_UNIT + ")", NOT_COMMON),
              entry(POOL + ".awaitTermination(J" + TIME_UNIT + ")", NOT_COMMON),
              entry(
                  POOL + ".scheduleAtFixedRate(Ljava/lang/Runnable;JJ" + TIME_UNIT + ")",
                  NOT_COMMON),
              entry(
                  POOL + ".scheduleWithFixedDelay(Ljava/lang/Runnable;JJ" + TIME_UNIT + ")",
                  NOT_COMMON),
              entry(
                  "java/util/concurrent/ThreadLocalRandom.getProbe()",
                  forkJoin(INSIDE, "probe", "()I", 0)),
              entry("java/util/concurrent/ThreadLocalRandom.advanceProbe(I)", NEXT_PROBE),
              entry("java/util/concurrent/ThreadLocalRandom.nextSecondarySeed()", NEXT_PROBE),
              entry(
                  "java/time/Clock.currentInstant()",
                  system("currentInstant", "()Ljava/time/Instant;", 0)),
              entry("java/util/Random.seedUniquifier()", new Detour(SEEDED, SEED, 0)),
              entry(
                  "java/util/concurrent/ThreadLocalRandom.nextSeed()", new Detour(INSIDE, SEED, 0)),
              entry("java/lang/Math.random()", system("random", "()D", 0)),
              entry("java/util/UUID.randomUUID()", system("randomUuid", "()Ljava/util/UUID;", 0)),
              entry("java/security/SecureRandom.nextBytes([B)", NEXT_BYTES),
              entry(
                  "java/security/SecureRandom.nextBytes([BLjava/security/SecureRandomParameters;)",
                  NEXT_BYTES),
              entry(
                  "java/security/SecureRandom.generateSeed(I)",
                  new Detour(SEEDED, new Hook(SYSTEM, "generateSeed", "(I)[B"), 1)),
              entry(
                  "java/lang/reflect/Field.get(Ljava/lang/Object;)",
                  new Detour(
                      PER_NODE, new Hook(REFLECTION, "get", FIELD + ")Ljava/lang/Object;"), 0)),
              entry(
                  "java/lang/reflect/Field.set(Ljava/lang/Object;Ljava/lang/Object;)",
                  new Detour(
                      PER_NODE,
                      new Hook(REFLECTION, "set", FIELD + "Ljava/lang/Object;Ljava/lang/Object;)V"),
                      0)),
              entry(
                  "java/lang/NoClassDefFoundError.<init>(Ljava/lang/String;)",
                  new Detour(null, new Hook(STATICS, "repeatRefusal", "(Ljava/lang/String;)V"), 1)),
              entry("java/lang/Runtime.exit(I)", EXIT),
              entry("java/lang/Runtime.halt(I)", EXIT),
              entry("java/lang/ProcessBuilder.start()", system("startProcess", "()V", 0)),
              entry("sun/nio/ch/Net.socket(Ljava/net/ProtocolFamily;Z)", SOCKET),
              entry("sun/nio/ch/Net.serverSocket(Ljava/net/ProtocolFamily;)", SOCKET),
              entry("sun/nio/ch/UnixDomainSockets.socket()", SOCKET),
              entry(
                  "java/nio/channels/AsynchronousFileChannel.open(Ljava/nio/file/Path;Ljava/util/Set;"
                      + "Ljava/util/concurrent/ExecutorService;[Ljava/nio/file/attribute/FileAttribute;)",
                  new Detour(
                      null, new Hook(SYSTEM, "openAsynchronous", "(Ljava/lang/Object;)V"), 2)),
              entry(
                  "sun/nio/fs/AbstractWatchService.<init>()",
                  new Detour(null, new Hook(SYSTEM, "watchFiles", "()V"), 0)),
              entry(
                  "java/nio/MappedMemoryUtils.force(Ljava/io/FileDescriptor;JZJJ)",
                  new Detour(
                      null, new Hook(FILES, "syncsMapping", "(Ljava/io/FileDescriptor;J)V"), 0)),
              temporary("java/nio/file/TempFileHelper.generatePath", "Ljava/nio/file/Path;"),
              temporary("java/io/File$TempDirectory.generateFile", "Ljava/io/File;"),
              entry("java/nio/channels/Selector.open()", SOCKET)));

  private Detours() {}

  private static Map<String, Detour> withPrimitiveAccessors(Map<String, Detour> detours) {
    Map<String, Detour> all = new HashMap<>(detours);
    Detour check = new Detour(null, new Hook(REFLECTION, "accessPrimitive", FIELD + ")V"), 0);
    Map.of(
            "Boolean", "Z", "Byte", "B", "Char", "C", "Short", "S", "Int", "I", "Long", "J",
            "Float", "F", "Double", "D")
        .forEach((name, type) -> {
          all.put("java/lang/reflect/Field.get" + name + "(Ljava/lang/Object;)", check);
          all.put("java/lang/reflect/Field.set" + name + "(Ljava/lang/Object;" + type + ")", check);
        });
    return all;
  }

  private static Map.Entry<String, Detour> temporary(String method, String file) {
    String parameters = "(Ljava/lang/String;Ljava/lang/String;" + file + ")";
    Hook guard = new Hook(FILES, "isInFolder", parameters + "Z");
    Hook hook = new Hook(FILES, "temporary", parameters + file);
    return entry(method + parameters, new Detour(guard, hook, 0));
  }

  private static Detour forkJoin(Hook guard, String name, String type, int first) {
    return new Detour(guard, new Hook(FORK_JOIN, name, type), first);
  }

  private static Detour threads(Hook guard, String name, String type, int first) {
    return new Detour(guard, new Hook(THREADS, name, type), first);
  }

  private static Detour system(String name, String type, int first) {
    return new Detour(INSIDE, new Hook(SYSTEM, name, type), first);
  }
}
