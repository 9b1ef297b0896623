package threaded;

import static threaded.ThreadIdioms.inThread;
import static threaded.ThreadIdioms.nap;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;

/** Correct uses of static fields and their initializers. */
public final class ClassIdioms {
  private static final List<String> EVENTS = new ArrayList<>();
  private static final String PREFIX = "is ".repeat(1);
  private static long counter;

  private ClassIdioms() {}

  private static final class Late {
    static final Boolean VALUE = nap();
  }

  private static class Parent {
    static final boolean IS_NOTED = EVENTS.add("parent");

    protected Parent() {}
  }

  private static final class Child extends Parent {
    static final boolean IS_NOTED = EVENTS.add("child");
  }

  private static final class Plain extends Parent {
    static Object events() {
      return EVENTS;
    }
  }

  private static final class Broken {
    static final int VALUE = Integer.parseInt("none");
  }

  private enum State {
    UP;

    final String text = PREFIX + name();
  }

  @Gives("true true")
  static Object aThreadWaitsForAnInitializer() throws Exception {
    Future<Boolean> other = inThread(() -> Late.VALUE);
    return Late.VALUE + " " + other.get();
  }

  @Gives("[loaded, parent, child]")
  static Object forNameInitializesTheSuperclassFirst() throws ClassNotFoundException {
    Class.forName(Child.class.getName(), false, Child.class.getClassLoader());
    EVENTS.add("loaded");
    Class.forName(Child.class.getName());
    return EVENTS;
  }

  @Gives("[parent]")
  static Object aStaticMethodInitializesTheSuperclass() {
    return Plain.events();
  }

  @Gives("[ExceptionInInitializerError, NoClassDefFoundError]")
  static Object aFailedInitializerStaysFailed() {
    for (int i = 0; i < 2; i++) {
      try {
        EVENTS.add("" + Broken.VALUE);
      } catch (LinkageError e) {
        EVENTS.add(e.getClass().getSimpleName());
      }
    }
    return EVENTS;
  }

  @Gives("5 true")
  static Object reflectionSeesStaticFields() throws ReflectiveOperationException {
    Field field = ClassIdioms.class.getDeclaredField("counter");
    field.set(null, (Long) field.get(null) + 5);
    return counter + " " + Late.class.getDeclaredField("VALUE").get(null);
  }

  @Gives("is UP")
  static Object anEnumReadsAString() {
    return State.UP.text;
  }

  @Gives("true")
  static Object identityIsTheDefaultHash() {
    Object object = new Plain();
    return System.identityHashCode(object) == object.hashCode();
  }
}
