package whitewater.boot;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The static fields, random numbers and identity hashes of a node. Each node runs the initializer
 * of a class when it first uses the class.
 */
public final class Statics {
  /** The name that such an initializer gets. */
  public static final String INITIALIZER = "whitewater$initialize";

  private static final List<Layout> LAYOUTS = new ArrayList<>();

  /** For code that runs outside every node. */
  private static final Statics OUTSIDE = new Statics(0, null);

  final SplittableRandom random;

  /** The statics that these replace while a shared class is initialized, or null. */
  final Statics outer;

  private Object[][] values = new Object[0][];
  private int[] instanceCounts = new int[0];

  private static final class Layout {
    final String name;
    final Object[] zeros;
    final boolean hasInitializer;
    MethodHandle initializer;

    Layout(String name, Object[] zeros, boolean hasInitializer) {
      this.name = name;
      this.zeros = zeros;
      this.hasInitializer = hasInitializer;
    }

    void initialize() throws Throwable {
      if (initializer == null) {
        Class<?> type = Class.forName(name, false, ClassLoader.getSystemClassLoader());
        initializer =
            MethodHandles.privateLookupIn(type, MethodHandles.lookup())
                .findStatic(type, INITIALIZER, MethodType.methodType(void.class));
      }
      initializer.invokeExact();
    }
  }

  Statics(long seed, Statics outer) {
    random = new SplittableRandom(seed);
    this.outer = outer;
  }

  /** Returns the number by which rewritten code names the class. */
  public static synchronized int register(String name, Object[] zeros, boolean hasInitializer) {
    LAYOUTS.add(new Layout(name, zeros, hasInitializer));
    return LAYOUTS.size() - 1;
  }

  private static Statics own() {
    return Jvm.isInside() ? Jvm.current.statics : OUTSIDE;
  }

  public static Object[] fieldsOf(int type) {
    Statics own = own();
    Object[] fields = type < own.values.length ? own.values[type] : null;
    return fields == null ? own.initialize(type) : fields;
  }

  public static void put(Object value, int type, int field) {
    fieldsOf(type)[field] = value;
  }

  private Object[] initialize(int type) {
    if (type >= values.length) {
      values = Arrays.copyOf(values, LAYOUTS.size());
    }
    Layout layout = LAYOUTS.get(type);
    Object[] fields = layout.zeros.clone();
    values[type] = fields;
    try {
      if (layout.hasInitializer) {
        layout.initialize();
      }
    } catch (Throwable e) {
      throw e instanceof Error error ? error : new ExceptionInInitializerError(e);
    }
    return fields;
  }

  /** Counts for each class, so that objects which only a logger creates shift no other hash. */
  public static int nextHash(int type) {
    Statics own = own();
    if (type >= own.instanceCounts.length) {
      own.instanceCounts = Arrays.copyOf(own.instanceCounts, LAYOUTS.size());
    }
    return ++own.instanceCounts[type];
  }

  /**
   * A shared class is initialized once, in whichever run comes first. That must leave no trace in
   * the node, and take nothing from it.
   */
  public static void beginShared(Object type) {
    if (Jvm.isInside()) {
      Jvm.current.statics = new Statics(0, Jvm.current.statics);
    }
  }

  public static void endShared(Object type) {
    if (Jvm.isInside()) {
      Jvm.current.statics = Jvm.current.statics.outer;
    }
  }
}
