package library;

import java.util.List;

/** Code that is neither the kit's nor an adapter's. */
public final class Library {
  private Library() {}

  /** Fails inside the JDK. */
  public static void slip() {
    List.of().get(1);
  }

  /** As a library calls its storage. */
  public static void callBack(Runnable callback) {
    callback.run();
  }
}
