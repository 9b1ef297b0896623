package whitewater;

import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.lang.reflect.Field;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Gives {@code Set.of}, {@code Set.copyOf}, {@code Map.of} and the like the same order in every
 * process. The JDK draws that order from the clock as it starts, and has no option for it.
 */
public final class ImmutableOrder {
  private static final long SALT = 1;
  private static final long OTHER_SALT = 1L << 30;
  private static Instrumentation instrumentation;

  private ImmutableOrder() {}

  /** Called by {@code java -jar}, because the manifest names this class. */
  public static void agentmain(String arguments, Instrumentation given) {
    use(given);
    Sockets.watch(given);
  }

  static void use(Instrumentation given) {
    instrumentation = given;
  }

  static void fix() {
    try {
      if (instrumentation != null) {
        setOrder(SALT, false);
        // Code that is compiled by now has the old order built in. This discards it.
        instrumentation.retransformClasses(Set.of().getClass().getNestMembers());
      } else if (!triesOrders()) {
        warn("start the adapter with `java -jar`, and with the manifest of the kit's pom.xml");
      }
    } catch (ReflectiveOperationException | UnmodifiableClassException e) {
      warn("use JDK 25, and start the adapter with `java -jar`");
    }
  }

  private static void warn(String remedy) {
    System.err.println("The order of Set.of and Map.of may differ between processes: " + remedy);
  }

  /** Ends with the fixed order, and returns whether each change on the way took effect. */
  private static boolean triesOrders() throws ReflectiveOperationException {
    List<String> salted = examples(OTHER_SALT, false);
    List<String> reversed = examples(SALT, true);
    List<String> fixed = examples(SALT, false);
    // A set of two has no salt.
    return Collections.disjoint(fixed, reversed)
        && Collections.disjoint(fixed.subList(1, fixed.size()), salted);
  }

  private static List<String> examples(long salt, boolean isReversed)
      throws ReflectiveOperationException {
    setOrder(salt, isReversed);
    return List.of(
        Set.of(0, 1).toString(),
        Set.of(0, 1, 2, 3, 4).toString(),
        Map.of(0, 0, 1, 1, 2, 2, 3, 3, 4, 4).toString());
  }

  private static void setOrder(long salt, boolean isReversed) throws ReflectiveOperationException {
    set("SALT32L", "putLong", long.class, salt);
    set("REVERSE", "putBoolean", boolean.class, isReversed);
  }

  private static void set(String name, String method, Class<?> type, Object value)
      throws ReflectiveOperationException {
    Field field = Class.forName("java.util.ImmutableCollections").getDeclaredField(name);
    Object unsafe = unsafe();
    Class<?> unsafeClass = unsafe.getClass();
    Object base = unsafeClass.getMethod("staticFieldBase", Field.class).invoke(unsafe, field);
    Object offset = unsafeClass.getMethod("staticFieldOffset", Field.class).invoke(unsafe, field);
    unsafeClass
        .getMethod(method, Object.class, long.class, type)
        .invoke(unsafe, base, offset, value);
  }

  /** Only an agent can reach the JDK's internal one. By reflection, so that javac does not warn. */
  private static Object unsafe() throws ReflectiveOperationException {
    if (instrumentation != null) {
      return Class.forName("jdk.internal.misc.Unsafe").getMethod("getUnsafe").invoke(null);
    }
    Class<?> deprecated = Class.forName("sun.misc.Unsafe");
    Field hasWarned = deprecated.getDeclaredField("memoryAccessWarned");
    Field instance = deprecated.getDeclaredField("theUnsafe");
    Field.setAccessible(new Field[] {hasWarned, instance}, true);
    // A user can do nothing about the JDK's warning, and `fix` warns if the order is not fixed.
    hasWarned.set(null, true);
    return instance.get(null);
  }
}
