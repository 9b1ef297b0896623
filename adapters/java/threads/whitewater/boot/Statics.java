package whitewater.boot;

import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.Pattern;

/**
 * The static fields, random numbers and identity hashes of a node. Each node runs the initializer
 * of a class when it first uses the class.
 */
public final class Statics {
  /** Classes of which any instance with the same contents does as well. */
  private static final Pattern VALUES =
      Pattern.compile(
          "java\\.lang\\.(String|Boolean|Character|Byte|Short|Integer|Long|Float|Double|Class)"
              + "|(java\\.math|java\\.time|java\\.util\\.regex|sun\\.nio\\.cs)\\..*"
              + "|whitewater\\.Logs.*");

  /** For code that runs outside every node. */
  private static final Statics OUTSIDE = new Statics(0);

  /**
   * The refusals that have aborted the initializer of a shared class. The key is the message of the
   * {@link NoClassDefFoundError} that the JVM throws at each later use of that class.
   */
  private static final Map<String, String> REFUSALS = new HashMap<>();

  final SplittableRandom random;

  /** The statics that these replace while a shared class is initialized, or null. */
  final Statics outer;

  private final Class<?> shared;

  /** Whether {@code shared} is an enum that the adapter has not listed as shared. */
  private final boolean isOfEnum;

  /** Of the classes that are initialized. */
  private Object[][] values = new Object[0][];

  private final Map<Layout, Initialization> unfinished = new IdentityHashMap<>();
  private final Map<Object, Integer> identities = new IdentityHashMap<>();
  private int[] instanceCounts = new int[0];

  /** Its monitor makes other threads wait for the initializer. */
  private static final class Initialization {
    final Object[] fields;
    Throwable failure;

    Initialization(Object[] fields) {
      this.fields = fields;
    }
  }

  Statics(long seed) {
    this(seed, null, null, false);
  }

  private Statics(long seed, Statics outer, Class<?> shared, boolean isOfEnum) {
    random = new SplittableRandom(seed);
    this.outer = outer;
    this.shared = shared;
    this.isOfEnum = isOfEnum;
  }

  private static Statics own() {
    return Jvm.isInside() ? Jvm.current.statics : OUTSIDE;
  }

  public static Object[] fieldsOf(int type) {
    return own().fields(type);
  }

  public static Object get(int type, int field) {
    Statics own = own();
    Object value = own.fields(type)[field];
    if (own.isOfEnum && !isValue(value)) {
      own.refuseInEnum(type, field);
    }
    return value;
  }

  public static void put(Object value, int type, int field) {
    Statics own = own();
    own.fields(type)[field] = value;
    if (own.isOfEnum) {
      own.refuseInEnum(type, field);
    }
  }

  private Object[] fields(int type) {
    Object[] fields = type < values.length ? values[type] : null;
    return fields == null ? initialize(Layout.ALL.get(type)) : fields;
  }

  /** Follows section 12.4.2 of the Java Language Specification. */
  private Object[] initialize(Layout layout) {
    Initialization begun = unfinished.get(layout);
    if (begun != null) {
      Monitors.enter(begun);
      Monitors.exit(begun);
      if (begun.failure != null) {
        throw (Error) new NoClassDefFoundError(messageFor(layout.name)).initCause(begun.failure);
      }
      return begun.fields;
    }
    Initialization own = new Initialization(layout.zeros.clone());
    unfinished.put(layout, own);
    Monitors.enter(own);
    try {
      layout.runInitializers();
    } catch (Throwable e) {
      own.failure = e;
      throw e instanceof Error error ? error : new ExceptionInInitializerError(e);
    } finally {
      Monitors.exit(own);
    }
    unfinished.remove(layout);
    if (layout.number >= values.length) {
      values = Arrays.copyOf(values, Layout.ALL.size());
    }
    values[layout.number] = own.fields;
    return own.fields;
  }

  private static String messageFor(String failedClass) {
    return "Could not initialize class " + failedClass;
  }

  private static boolean isValue(Object value) {
    return value == null
        || value instanceof Enum
        || VALUES.matcher(value.getClass().getName()).matches();
  }

  /**
   * Refuses an enum's initializer that uses a static field of which each node has its own copy.
   * Nodes share enums, so the enum would use a further copy that belongs to no node. Initializers
   * of other classes that run meanwhile may use such fields, because each node runs them again.
   */
  private void refuseInEnum(int type, int field) {
    if (unfinished.isEmpty()) {
      Layout layout = Layout.ALL.get(type);
      throw Jvm.current.refuse(
          "uses %s.%s in the initializer of an enum"
              .formatted(layout.name, layout.fields.get(field)),
          ("nodes share enums, so add %s to whitewater-shared.txt if they may share its static"
                  + " fields too, or %s if a copy of that field does no harm")
              .formatted(layout.name, shared.getName()));
    }
  }

  /** Counts for each class, so that objects which only a logger creates shift no other hash. */
  public static int nextHash(int type) {
    Statics own = own();
    if (type >= own.instanceCounts.length) {
      own.instanceCounts = Arrays.copyOf(own.instanceCounts, Layout.ALL.size());
    }
    return ++own.instanceCounts[type];
  }

  /** For an object whose {@code hashCode} is not its identity. */
  static int identityOf(Object object) {
    Map<Object, Integer> identities = own().identities;
    identities.putIfAbsent(object, identities.size() + 1);
    return identities.get(object);
  }

  /**
   * A shared class is initialized once, in whichever run comes first. That must leave no trace in
   * the node, and take nothing from it.
   */
  public static void beginShared(Object type) {
    begin(type, false);
  }

  public static void beginEnum(Object type) {
    begin(type, true);
  }

  private static void begin(Object type, boolean isEnum) {
    if (Jvm.isInside()) {
      Jvm.current.statics = new Statics(0, Jvm.current.statics, (Class<?>) type, isEnum);
    }
  }

  public static void endShared(Object type) {
    if (Jvm.isInside()) {
      Jvm.current.statics = Jvm.current.statics.outer;
    }
  }

  /**
   * Remembers why the kit has refused the library while shared classes were being initialized. The
   * JVM will not try to initialize those classes again, so later nodes need the same refusal.
   */
  void remember(String refusal) {
    for (Statics next = this; next.outer != null; next = next.outer) {
      REFUSALS.putIfAbsent(messageFor(next.shared.getName()), refusal);
    }
  }

  /** Called for each new {@link NoClassDefFoundError}, which must not count as the library's. */
  public static void repeatRefusal(String message) {
    if (Jvm.isInside() && REFUSALS.containsKey(message)) {
      Jvm.current.statics.remember(REFUSALS.get(message));
      Jvm.current.kit.refuse(REFUSALS.get(message));
    }
  }
}
