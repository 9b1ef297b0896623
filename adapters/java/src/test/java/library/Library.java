package library;

import java.util.Collections;

/** Code that is neither the kit's nor an adapter's. */
public final class Library {
  private Library() {}

  /** Fails at a {@code throw} in the JDK. The JVM may give its own exceptions no stack. */
  public static void slip() {
    Collections.emptyList().get(1);
  }

  /** As a library calls its storage. */
  public static void callBack(Runnable callback) {
    callback.run();
  }
}
