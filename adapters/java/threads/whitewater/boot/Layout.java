package whitewater.boot;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The static fields and the initializer of a class. {@link Statics} has the values. */
public final class Layout {
  /** The name that the initializer gets. */
  public static final String INITIALIZER = "whitewater$initialize";

  static final List<Layout> ALL = new ArrayList<>();
  private static final Map<String, Layout> PER_NODE = new HashMap<>();

  final int number = ALL.size();
  final String name;
  final List<String> fields;
  final Object[] zeros;
  private final boolean hasInitializer;
  private MethodHandle initializer;

  private Layout(String name, List<String> fields, Object[] zeros, boolean hasInitializer) {
    this.name = name;
    this.fields = fields;
    this.zeros = zeros;
    this.hasInitializer = hasInitializer;
  }

  /** Returns the number by which rewritten code names the class. */
  public static synchronized int register(
      String name, List<String> fields, Object[] zeros, boolean hasInitializer, boolean isPerNode) {
    Layout layout = new Layout(name, fields, zeros, hasInitializer);
    ALL.add(layout);
    if (isPerNode) {
      PER_NODE.put(name, layout);
    }
    return layout.number;
  }

  /** Null unless each node has its own static fields of this class. */
  static Layout of(Class<?> type) {
    boolean isOnClassPath = type.getClassLoader() == ClassLoader.getSystemClassLoader();
    return isOnClassPath ? PER_NODE.get(type.getName()) : null;
  }

  /** Initializes the class, or else its nearest superclass that each node has for itself. */
  static void initialize(Class<?> type) {
    for (Class<?> next = type; next != null; next = next.getSuperclass()) {
      Layout layout = of(next);
      if (layout != null) {
        Statics.fieldsOf(layout.number);
        return;
      }
    }
  }

  /** The superclass comes first, as in the JVM. */
  void runInitializers() throws Throwable {
    Class<?> type = Class.forName(name, false, ClassLoader.getSystemClassLoader());
    initialize(type.getSuperclass());
    if (hasInitializer) {
      if (initializer == null) {
        initializer =
            MethodHandles.privateLookupIn(type, MethodHandles.lookup())
                .findStatic(type, INITIALIZER, MethodType.methodType(void.class));
      }
      initializer.invokeExact();
    }
  }
}
