package whitewater;

import java.lang.instrument.Instrumentation;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Set;

/** Notices the first socket of the process, because the JDK then initializes a class of its own. */
final class Sockets {
  private static Object unsafe;
  private static Method isUnused;
  private static Class<?> net;

  private Sockets() {}

  static void watch(Instrumentation jvm) {
    Map<String, Set<Module>> exports =
        Map.of("jdk.internal.misc", Set.of(Sockets.class.getModule()));
    jvm.redefineModule(Object.class.getModule(), Set.of(), exports, Map.of(), Set.of(), Map.of());
    try {
      Class<?> type = Class.forName("jdk.internal.misc.Unsafe");
      unsafe = type.getMethod("getUnsafe").invoke(null);
      isUnused = type.getMethod("shouldBeInitialized", Class.class);
      net = Class.forName("sun.nio.ch.Net", false, null);
    } catch (ReflectiveOperationException e) {
      System.err.println("On this JDK, the kit cannot notice sockets: use JDK 25");
    }
  }

  /** False without {@link #watch}. */
  static boolean wasOpened() {
    try {
      return net != null && !(boolean) isUnused.invoke(unsafe, net);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
