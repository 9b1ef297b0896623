package whitewater;

import java.nio.file.Path;
import java.util.function.Consumer;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import whitewater.boot.Jvm;
import whitewater.boot.Kit;

/** Runs the threads that a node's library starts on the node's scheduler. */
public final class RealThreads implements Scheduler.Runner, Kit {
  /** Of the node that is running. */
  private static RealThreads active;

  private final Host host;
  private final Jvm jvm;
  private Object beans;

  /** Replaces the platform's server, because all nodes register their beans under one name. */
  public static final class Beans {
    private Beans() {}

    public static MBeanServer server() {
      if (active.beans == null) {
        active.beans = MBeanServerFactory.newMBeanServer();
      }
      return (MBeanServer) active.beans;
    }
  }

  private RealThreads(Host host) {
    this.host = host;
    jvm = new Jvm(this, host.random().nextLong());
    host.onStop(jvm::closeFiles);
  }

  static void install() {
    Scheduler.runners = RealThreads::new;
  }

  /** Whether a blocked thread of this node is inside {@code synchronized (object)}. */
  public static boolean isLocked(Object object) {
    return active.jvm.isLocked(object);
  }

  /**
   * Tells this node's listener of each real file that the library has just synced, truncated,
   * deleted, or moved something to. It runs on the library's thread, and may block. If it throws an
   * {@code UncheckedIOException}, the library's call fails with the cause.
   */
  public static void afterFileChange(Consumer<Path> listener) {
    active.jvm.afterFileChange(listener);
  }

  @Override
  public void run(Runnable task) {
    active = this;
    jvm.run(task);
  }

  @Override
  public void inspect(Runnable code) {
    active = this;
    jvm.inspect(code);
  }

  @Override
  public long now() {
    return host.scheduler.now();
  }

  @Override
  public boolean isWriting() {
    return host.isWriting();
  }

  @Override
  public Path folder() {
    return host.files == null ? null : host.files.path();
  }

  @Override
  public void synced(Path file) {
    if (host.files != null) {
      host.files.synced(file);
    }
  }

  @Override
  public void post(Step step) {
    host.scheduler.post(step);
  }

  @Override
  public void postAfter(long nanos, Step step) {
    host.scheduler.postAfter(nanos, step);
  }

  @Override
  public void panic(String why, Throwable where) {
    host.fail(why, false, where);
  }

  @Override
  public void refuse(String why) {
    host.fail(why, true, new Throwable());
  }

  @Override
  public void uncaught(String thread, Throwable failure) {
    String place = placeOf(failure.getStackTrace());
    host.crash(failure, ", uncaught in the thread " + thread + " at " + place);
  }

  @Override
  public long complaints() {
    return Logs.errorCount + Printed.byteCount;
  }

  @Override
  public String placeOf(StackTraceElement[] stack) {
    return Blame.placeOf(stack);
  }
}
