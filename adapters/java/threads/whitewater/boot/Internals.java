package whitewater.boot;

import java.io.FileDescriptor;
import java.io.RandomAccessFile;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;

/** All that the kit uses of the internals of JDK 25. By reflection, as javac hides them. */
final class Internals {
  private static final Object SCOPE;
  private static final MethodHandle CREATE;
  private static final MethodHandle RUN;
  private static final MethodHandle YIELD;
  private static final MethodHandle STACK;
  private static final MethodHandle OWNER;
  private static final MethodHandle EXECUTE;
  private static final MethodHandle PARK;
  private static final MethodHandle UNPARK;
  private static final MethodHandle THREADS;
  private static final Field PATH;
  private static final Field NUMBER;

  // One for each class of open files.
  private static final List<Field> DESCRIPTORS;
  private static final List<Field> SYNC_FLAGS;

  static {
    try {
      Class<?> continuation = Class.forName("jdk.internal.vm.Continuation");
      Class<?> scope = Class.forName("jdk.internal.vm.ContinuationScope");
      SCOPE = scope.getConstructor(String.class).newInstance("whitewater");
      CREATE =
          erased(
              MethodHandles.lookup()
                  .findConstructor(
                      continuation, MethodType.methodType(void.class, scope, Runnable.class)));
      RUN = handleOf(continuation.getMethod("run"));
      YIELD = handleOf(continuation.getMethod("yield", scope));
      STACK = handleOf(continuation.getMethod("getStackTrace"));
      OWNER =
          handleOf(AbstractOwnableSynchronizer.class.getDeclaredMethod("getExclusiveOwnerThread"));
      EXECUTE = handleOf(ForkJoinTask.class.getDeclaredMethod("doExec"));
      Class<?> unsafe = Class.forName("jdk.internal.misc.Unsafe");
      PARK = handleOf(unsafe.getMethod("park", boolean.class, long.class));
      UNPARK = handleOf(unsafe.getMethod("unpark", Object.class));
      THREADS = handleOf(Thread.class.getDeclaredMethod("getAllThreads"));
      Class<?> channel = Class.forName("sun.nio.ch.FileChannelImpl");
      PATH = opened(channel.getDeclaredField("path"));
      NUMBER = opened(FileDescriptor.class.getDeclaredField("fd"));
      Class<?> asynchronous = Class.forName("sun.nio.ch.AsynchronousFileChannelImpl");
      DESCRIPTORS =
          List.of(
              opened(channel.getDeclaredField("fd")),
              opened(RandomAccessFile.class.getDeclaredField("fd")),
              opened(asynchronous.getDeclaredField("fdObj")));
      SYNC_FLAGS =
          List.of(
              opened(channel.getDeclaredField("sync")),
              opened(RandomAccessFile.class.getDeclaredField("sync")));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private Internals() {}

  static Object newContinuation(Runnable body) {
    try {
      return CREATE.invokeExact(SCOPE, (Object) body);
    } catch (Throwable e) {
      throw rethrow(e);
    }
  }

  static void resume(Object continuation) {
    try {
      RUN.invokeExact(continuation);
    } catch (Throwable e) {
      throw rethrow(e);
    }
  }

  /** Returns when the continuation that calls this is resumed. */
  static boolean suspend() {
    try {
      return (boolean) YIELD.invokeExact(SCOPE);
    } catch (Throwable e) {
      throw rethrow(e);
    }
  }

  static StackTraceElement[] stackOf(Object continuation) {
    try {
      return (StackTraceElement[]) (Object) STACK.invokeExact(continuation);
    } catch (Throwable e) {
      throw rethrow(e);
    }
  }

  static Thread ownerOf(AbstractOwnableSynchronizer lock) {
    try {
      return (Thread) (Object) OWNER.invokeExact((Object) lock);
    } catch (Throwable e) {
      throw rethrow(e);
    }
  }

  /** Runs a task as a worker of its pool would. */
  static void execute(ForkJoinTask<?> task) {
    try {
      EXECUTE.invokeExact((Object) task);
    } catch (Throwable e) {
      throw rethrow(e);
    }
  }

  static void park(Object unsafe, boolean isAbsolute, long time) {
    try {
      PARK.invokeExact(unsafe, isAbsolute, time);
    } catch (Throwable e) {
      throw rethrow(e);
    }
  }

  static void unpark(Object unsafe, Object thread) {
    try {
      UNPARK.invokeExact(unsafe, thread);
    } catch (Throwable e) {
      throw rethrow(e);
    }
  }

  static Thread[] realThreads() {
    try {
      return (Thread[]) (Object) THREADS.invokeExact();
    } catch (Throwable e) {
      throw rethrow(e);
    }
  }

  static Path pathOf(FileChannel channel) {
    try {
      return Path.of((String) PATH.get(channel));
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  /** A library may wrap a channel in one of its own. */
  static boolean isOfJdk(FileChannel channel) {
    return PATH.getDeclaringClass().isInstance(channel);
  }

  static boolean syncsEachWrite(Object file) {
    return Boolean.TRUE.equals(valueIn(file, SYNC_FLAGS));
  }

  /** Of a descriptor, a channel or a {@code RandomAccessFile}. It is -1 once that is closed. */
  static int descriptorOf(Object file) {
    Object descriptor = file instanceof FileDescriptor ? file : valueIn(file, DESCRIPTORS);
    return (int) valueIn(descriptor, List.of(NUMBER));
  }

  /** Null if the object has none of these fields. */
  private static Object valueIn(Object object, List<Field> fields) {
    try {
      for (Field field : fields) {
        if (field.getDeclaringClass().isInstance(object)) {
          return field.get(object);
        }
      }
      return null;
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Throws a checked exception too, as the library's own code has. */
  @SuppressWarnings("unchecked")
  private static <T extends Throwable> RuntimeException rethrow(Throwable thrown) throws T {
    throw (T) thrown;
  }

  private static MethodHandle handleOf(Method method) throws IllegalAccessException {
    return erased(MethodHandles.lookup().unreflect(opened(method)));
  }

  private static MethodHandle erased(MethodHandle handle) {
    return handle.asType(handle.type().erase());
  }

  private static <T extends AccessibleObject> T opened(T member) {
    member.setAccessible(true);
    return member;
  }
}
