package whitewater.boot;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/** Replaces {@code synchronized}, {@code wait} and {@code notify}. Outside fibers, all are free. */
public final class Monitors {
  /** Only those that a thread holds or waits on, which are few. */
  private final List<Monitor> used = new ArrayList<>();

  static final class Monitor {
    final Object object;
    final Queue<Fiber> entering = new ArrayDeque<>(0);
    final Queue<Fiber> waiting = new ArrayDeque<>(0);
    Fiber owner;
    int depth;

    Monitor(Object object) {
      this.object = object;
    }
  }

  Fiber ownerOf(Object object) {
    Monitor monitor = find(object);
    return monitor == null ? null : monitor.owner;
  }

  private Monitor find(Object object) {
    for (int i = used.size() - 1; i >= 0; i--) {
      if (used.get(i).object == object) {
        return used.get(i);
      }
    }
    return null;
  }

  private static boolean isInFiber() {
    return Jvm.isInside() && Jvm.running != null;
  }

  private static Monitor held(Object object) {
    Monitor monitor = Jvm.current.monitors.find(object);
    if (monitor == null || monitor.owner != Jvm.running) {
      throw new IllegalMonitorStateException("current thread is not owner");
    }
    return monitor;
  }

  public static void enter(Object object) {
    if (object == null) {
      throw new NullPointerException("cannot synchronize on null");
    }
    if (!isInFiber()) {
      return;
    }
    Fiber self = Jvm.running;
    Monitor found = Jvm.current.monitors.find(object);
    Monitor monitor = found == null ? new Monitor(object) : found;
    if (found == null) {
      Jvm.current.monitors.used.add(monitor);
    } else if (monitor.owner != null && monitor.owner != self) {
      monitor.entering.add(self);
      self.wanted = monitor;
      self.waitUntil(() -> monitor.owner == self, Fiber.FOREVER);
      self.wanted = null;
    }
    monitor.owner = self;
    monitor.depth++;
  }

  public static void exit(Object object) {
    // No exception here: the handler of a synchronized block covers itself, and would loop.
    Monitor monitor = isInFiber() ? Jvm.current.monitors.find(object) : null;
    if (monitor != null && --monitor.depth == 0) {
      monitor.owner = monitor.entering.poll();
      if (monitor.owner != null) {
        monitor.owner.wake();
      } else if (monitor.waiting.isEmpty()) {
        Jvm.current.monitors.used.remove(monitor);
      }
    }
  }

  /**
   * Refuses the library if another thread holds the node's monitor of an object. The caller cannot
   * wait for that thread, because it already holds the real monitor, which that thread may need.
   */
  public static void requireFree(Object object) {
    Fiber owner = isInFiber() ? Jvm.current.monitors.ownerOf(object) : null;
    if (owner != null && owner != Jvm.running) {
      throw Jvm.current.refuse(
          "waits for the monitor of a " + object.getClass().getName(),
          "put that call into a synchronized block on the same object");
    }
  }

  public static boolean holdsLock(Object object) {
    return !isInFiber() || Jvm.current.monitors.ownerOf(object) == Jvm.running;
  }

  public static void waitOn(Object object) throws InterruptedException {
    waitOn(object, 0, 0);
  }

  public static void waitOn(Object object, long millis) throws InterruptedException {
    waitOn(object, millis, 0);
  }

  public static void waitOn(Object object, long millis, int nanos) throws InterruptedException {
    Fiber self = Jvm.blocking();
    Monitor monitor = held(object);
    long timeout = millis == 0 && nanos == 0 ? Fiber.FOREVER : ThreadHooks.nanosOf(millis, nanos);
    int depth = monitor.depth;
    monitor.waiting.add(self);
    monitor.depth = 1;
    exit(object);
    self.waitUntil(() -> !monitor.waiting.contains(self) || self.thread.isInterrupted(), timeout);
    boolean wasNotified = !monitor.waiting.remove(self);
    enter(object);
    held(object).depth = depth;
    if (!wasNotified) {
      ThreadHooks.checkInterrupt();
    }
  }

  public static void notifyOn(Object object) {
    Fiber first = isInFiber() ? held(object).waiting.poll() : null;
    if (first != null) {
      first.wake();
    }
  }

  public static void notifyAllOn(Object object) {
    while (isInFiber() && !held(object).waiting.isEmpty()) {
      notifyOn(object);
    }
  }
}
