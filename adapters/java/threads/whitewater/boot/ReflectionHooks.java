package whitewater.boot;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;

/** Lets reflection see the classes, static fields and identity hashes of the node. */
public final class ReflectionHooks {
  /** The field that a class gets with its {@code hashCode}. */
  public static final String HASH = "whitewater$hash";

  private static final ClassValue<Boolean> HASHES_BY_IDENTITY =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          try {
            Class<?> owner = type.getMethod("hashCode").getDeclaringClass();
            return owner == Object.class
                || owner == Enum.class
                || Arrays.stream(owner.getDeclaredFields()).anyMatch(f -> f.getName().equals(HASH));
          } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e);
          }
        }
      };

  private ReflectionHooks() {}

  public static Class<?> forName(String name) throws ClassNotFoundException {
    return forName(name, true, ClassLoader.getSystemClassLoader());
  }

  public static Class<?> forName(String name, boolean initializes, ClassLoader loader)
      throws ClassNotFoundException {
    Class<?> type = Class.forName(name, initializes, loader);
    if (initializes) {
      Layout.initialize(type);
    }
    return type;
  }

  public static boolean isPerNode(Field field) {
    return Modifier.isStatic(field.getModifiers())
        && isPerNode(field.getDeclaringClass(), field.getName());
  }

  private static boolean isPerNode(Class<?> owner, String field) {
    Layout layout = Layout.of(owner);
    return layout != null && layout.fields.contains(field);
  }

  public static Object get(Field field) {
    Layout layout = Layout.of(field.getDeclaringClass());
    return Statics.get(layout.number, layout.fields.indexOf(field.getName()));
  }

  public static void set(Field field, Object ignored, Object value) {
    Layout layout = Layout.of(field.getDeclaringClass());
    Statics.put(value, layout.number, layout.fields.indexOf(field.getName()));
  }

  public static void accessPrimitive(Field field) {
    refuseIfPerNode(field.getDeclaringClass(), field.getName(), "a primitive accessor of Field");
  }

  public static VarHandle findStaticVarHandle(
      MethodHandles.Lookup lookup, Class<?> owner, String field, Class<?> type)
      throws NoSuchFieldException, IllegalAccessException {
    refuseIfPerNode(owner, field, "a VarHandle");
    return lookup.findStaticVarHandle(owner, field, type);
  }

  private static void refuseIfPerNode(Class<?> owner, String field, String means) {
    if (Jvm.isInside() && isPerNode(owner, field)) {
      throw Jvm.current.refuse(
          "uses %s for the static field %s.%s".formatted(means, owner.getName(), field),
          "add its class to whitewater-shared.txt if nodes may share its static fields");
    }
  }

  public static int identityHashCode(Object object) {
    if (object == null || !Jvm.isInside()) {
      return System.identityHashCode(object);
    }
    return HASHES_BY_IDENTITY.get(object.getClass())
        ? object.hashCode()
        : Statics.identityOf(object);
  }
}
