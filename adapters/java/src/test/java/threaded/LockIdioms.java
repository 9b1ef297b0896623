package threaded;

import static threaded.ThreadIdioms.inThread;
import static threaded.ThreadIdioms.nap;

import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/** Correct uses of the monitors inside the JDK. */
public final class LockIdioms {
  private LockIdioms() {}

  @Gives("1 1")
  static Object twoThreadsComputeOneValue() throws Exception {
    Map<String, Integer> map = new ConcurrentHashMap<>();
    AtomicInteger calls = new AtomicInteger();
    Callable<Integer> get = () -> map.computeIfAbsent("", k -> nap() ? calls.incrementAndGet() : 0);
    Future<Integer> other = inThread(get);
    return get.call() + " " + other.get();
  }

  @Gives("[a, b, c]")
  static Object aWrapperSharesItsMonitor() throws Exception {
    List<String> list = Collections.synchronizedList(new ArrayList<>(List.of("a")));
    Future<?> other;
    synchronized (list) {
      other = inThread(() -> list.add("c"));
      nap();
      list.add("b");
    }
    other.get();
    return list;
  }

  @Gives("[b]")
  static Object aFilterBlocks() throws Exception {
    List<String> list = new CopyOnWriteArrayList<>(List.of("a"));
    Future<?> other = inThread(() -> list.add("b"));
    list.removeIf(item -> nap() && item.equals("a"));
    other.get();
    return list;
  }

  @Gives("7")
  static Object pipe() throws Exception {
    PipedOutputStream output = new PipedOutputStream();
    PipedInputStream input = new PipedInputStream(output);
    Future<Integer> reader = inThread(input::read);
    nap();
    output.write(7);
    output.close();
    return reader.get();
  }

  @Gives("woken")
  static Object aReferenceToNotify() throws InterruptedException {
    List<String> lock = new ArrayList<>();
    Runnable wake = lock::notifyAll;
    synchronized (lock) {
      inThread(() -> {
        synchronized (lock) {
          wake.run();
          return lock.add("woken");
        }
      });
      while (lock.isEmpty()) {
        lock.wait();
      }
    }
    return lock.get(0);
  }
}
