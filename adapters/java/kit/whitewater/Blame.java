package whitewater;

import com.google.gson.JsonParseException;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import whitewater.Protocol.Frame;
import whitewater.Protocol.Stack;

/** Tells an exception of the adapter's own code from one in which the library may have a part. */
final class Blame {
  private static final List<String> NEUTRAL =
      List.of("java.", "javax.", "jdk.", "sun.", "com.google.gson.", "whitewater.");
  private static final List<Class<?>> SLIPS =
      List.of(
          NullPointerException.class,
          ClassCastException.class,
          IndexOutOfBoundsException.class,
          ArithmeticException.class,
          NumberFormatException.class,
          JsonParseException.class);

  private static final int FRAMES_MAX = 12;

  private final String mainClass;
  private final List<String> packages;

  /** The adapter has declared something for which its node has no method. */
  static final class MissingMethod extends UnsupportedOperationException {
    private static final long serialVersionUID = 1;

    MissingMethod(Class<?> node, String method, String list) {
      super(node.getName() + " lacks `" + method + "`: implement it, or correct `" + list + "`");
    }

    /** Lists of known findings may have this text. */
    @Override
    public String toString() {
      return UnsupportedOperationException.class.getName() + ": " + getMessage();
    }
  }

  /** The adapter is the class that has called {@link Adapter}, and these packages. */
  Blame(Package... own) {
    List<String> kit = List.of(Blame.class.getName(), Adapter.class.getName());
    mainClass =
        Arrays.stream(new Throwable().getStackTrace())
            .map(Blame::outermostClass)
            .filter(name -> !kit.contains(name))
            .findFirst()
            .orElseThrow();
    packages = Arrays.stream(own).map(Package::getName).toList();
  }

  /**
   * The message and the place, if the adapter's code has thrown the root cause. Where the library
   * has called that code, only a slip counts: other exceptions may be how a storage or a logger
   * says that the library is wrong.
   */
  Optional<String> onAdapter(Throwable thrown) {
    Throwable root = rootCause(thrown);
    if (root instanceof MissingMethod) {
      return Optional.of(root.getMessage());
    }
    StackTraceElement[] stack = root.getStackTrace();
    if (SLIPS.stream().noneMatch(slip -> slip.isInstance(root))
        && Arrays.stream(stack).anyMatch(this::isOfLibrary)) {
      return Optional.empty();
    }
    return Arrays.stream(stack)
        .filter(frame -> isOfAdapter(frame) || isOfLibrary(frame))
        .findFirst()
        .filter(this::isOfAdapter)
        .map(frame -> root + " at " + frame.getFileName() + ":" + frame.getLineNumber());
  }

  /** The stack of the root cause, or else that of the exception itself. */
  Optional<Stack> stackOfPanic(Throwable thrown) {
    return stackAt(Stack.At.PANIC, rootCause(thrown)).or(() -> stackAt(Stack.At.PANIC, thrown));
  }

  /** Where the library was when this was made. Empty if no frame is the library's. */
  Optional<Stack> stackAt(Stack.At at, Throwable made) {
    List<Frame> frames =
        Arrays.stream(made.getStackTrace())
            .filter(this::isOfLibrary)
            .limit(FRAMES_MAX)
            .map(Blame::frameOf)
            .toList();
    return frames.isEmpty() ? Optional.empty() : Optional.of(new Stack(at, frames));
  }

  /** The frames of the adapter and the library where this was made. */
  static List<Frame> framesOf(Throwable made) {
    return Arrays.stream(made.getStackTrace())
        .filter(frame -> NEUTRAL.stream().noneMatch(frame.getClassName()::startsWith))
        .limit(FRAMES_MAX)
        .map(Blame::frameOf)
        .toList();
  }

  /** The innermost line outside the JDK and the kit. */
  static String placeOf(StackTraceElement[] stack) {
    return Arrays.stream(stack)
        .filter(frame -> NEUTRAL.stream().noneMatch(frame.getClassName()::startsWith))
        .findFirst()
        .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
        .orElse("a line of the JDK");
  }

  /** Without the numbers of lambdas and anonymous classes, which change if another is added. */
  private static Frame frameOf(StackTraceElement frame) {
    String type = frame.getClassName();
    int name = type.lastIndexOf('.') + 1;
    String method = frame.getMethodName().replaceAll("^lambda\\$|\\$\\d+$", "");
    String file = frame.getFileName() == null ? "" : frame.getFileName();
    return new Frame(
        type.substring(name).replaceAll("\\$\\d+", "") + "." + method,
        type.substring(0, name).replace('.', '/') + file,
        Math.max(0, frame.getLineNumber()));
  }

  private static Throwable rootCause(Throwable thrown) {
    Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Throwable root = thrown;
    while (root.getCause() != null && seen.add(root)) {
      root = root.getCause();
    }
    return root;
  }

  private boolean isOfLibrary(StackTraceElement frame) {
    return !isOfAdapter(frame) && NEUTRAL.stream().noneMatch(frame.getClassName()::startsWith);
  }

  private boolean isOfAdapter(StackTraceElement frame) {
    String name = outermostClass(frame);
    return name.equals(mainClass)
        || packages.contains(name.substring(0, Math.max(0, name.lastIndexOf('.'))));
  }

  private static String outermostClass(StackTraceElement frame) {
    return frame.getClassName().split("\\$", 2)[0];
  }
}
