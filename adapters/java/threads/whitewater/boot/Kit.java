package whitewater.boot;

import java.nio.file.Path;

/** What the threads of a node need from the rest of the kit, which this package cannot see. */
public interface Kit {
  /** Nanoseconds since the node started. */
  long now();

  /** Whether a write is not durable yet. */
  boolean isWriting();

  /** That of {@code Host.folder}, or null. */
  Path folder();

  /** Blocks until the file is durable, if it is in that folder. */
  void synced(Path file);

  void post(Step step);

  void postAfter(long nanos, Step step);

  /** Ends the node with a failure of the library. */
  void panic(String why, Throwable where);

  /** Ends the node, because the library does what the kit cannot control. */
  void refuse(String why);

  /** Ends the node, and blames the library or the adapter. */
  void uncaught(String thread, Throwable failure);

  /** Grows whenever a node logs an error or prints. */
  long complaints();

  /** The innermost line outside the JDK and the kit, such as {@code Node.java:12}. */
  String placeOf(StackTraceElement[] stack);

  /** A task that needs no thread of its own. */
  interface Step extends Runnable {}
}
