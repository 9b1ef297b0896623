package threaded;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.slf4j.LoggerFactory;

/** Correct uses of threads, pools and loops. */
@SuppressWarnings("deprecation") // Libraries still call Thread.getId.
public final class ThreadIdioms {
  private ThreadIdioms() {}

  private static final class Worker extends Thread {
    final List<Boolean> facts = new ArrayList<>();
    volatile long id;

    @Override
    public void run() {
      id = getId();
      facts.add(currentThread() == this);
      synchronized (facts) {
        facts.add(holdsLock(facts));
      }
      while (!currentThread().isInterrupted()) {
        LockSupport.park();
      }
    }
  }

  static <T> Future<T> inThread(Callable<T> body) {
    FutureTask<T> task = new FutureTask<>(body);
    new Thread(task).start();
    return task;
  }

  static boolean nap() {
    try {
      Thread.sleep(5);
      return true;
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void fail() {
    throw new IllegalStateException("again");
  }

  @Gives("[true, true]")
  static Object inheritedStaticMethods() throws InterruptedException {
    Worker worker = new Worker();
    worker.start();
    worker.interrupt();
    worker.join();
    return worker.facts;
  }

  @Gives("true true")
  static Object idsBeforeTheStart() throws InterruptedException {
    Worker worker = new Worker();
    LongSupplier id = worker::getId;
    long before = id.getAsLong();
    worker.start();
    worker.interrupt();
    worker.join();
    return (before == worker.id) + " " + (before != new Worker().getId());
  }

  @Gives("ownStack")
  static Object ownStack() {
    return Thread.currentThread().getStackTrace()[1].getMethodName();
  }

  @Gives("1 0")
  static Object threadGroup() throws InterruptedException {
    ThreadGroup group = new ThreadGroup("workers");
    Thread member = new Thread(group, new Worker());
    member.start();
    int before = group.activeCount();
    group.interrupt();
    member.join();
    return before + " " + group.activeCount();
  }

  @Gives("again")
  static Object handlerThatLogsAndActs() {
    CompletableFuture<String> message = new CompletableFuture<>();
    Thread thread = new Thread(ThreadIdioms::fail);
    thread.setUncaughtExceptionHandler((failed, failure) -> {
      LoggerFactory.getLogger("library").error("restarting");
      inThread(() -> message.complete(failure.getMessage()));
    });
    thread.start();
    return message.join();
  }

  @Gives("null true")
  static Object defaultHandler() throws InterruptedException {
    Object before = Thread.getDefaultUncaughtExceptionHandler();
    AtomicBoolean isHandled = new AtomicBoolean();
    Thread.setDefaultUncaughtExceptionHandler((failed, failure) -> isHandled.set(true));
    Thread thread = new Thread(ThreadIdioms::fail);
    thread.start();
    thread.join();
    return before + " " + isHandled;
  }

  @Gives("true false")
  static Object shutdownHook() {
    Runtime runtime = Runtime.getRuntime();
    Thread hook = new Thread();
    runtime.addShutdownHook(hook);
    return runtime.removeShutdownHook(hook) + " " + runtime.removeShutdownHook(hook);
  }

  @Gives("true <><><> rejected")
  static Object forkJoinPoolOfOne() throws InterruptedException {
    ExecutorService pool = Executors.newWorkStealingPool(1);
    StringBuilder order = new StringBuilder();
    for (int i = 0; i < 3; i++) {
      pool.execute(() -> order.append('<').append(nap() ? '>' : '?'));
    }
    pool.shutdown();
    String ended = pool.awaitTermination(1, TimeUnit.MINUTES) + " " + order;
    try {
      return pool.submit(() -> ended);
    } catch (RejectedExecutionException e) {
      return ended + " rejected";
    }
  }

  @Gives("8")
  static Object forksStayInTheirPool() {
    ForkJoinPool pool = new ForkJoinPool(3);
    IntStream tasks = IntStream.range(0, 8).parallel();
    return pool.submit(() -> tasks.filter(i -> nap() && ForkJoinTask.getPool() == pool).count())
        .join();
  }

  @Gives("true")
  static Object forkJoinPoolIsInterrupted() throws InterruptedException {
    ForkJoinPool pool = new ForkJoinPool();
    CountDownLatch begun = new CountDownLatch(1);
    pool.execute(() -> {
      begun.countDown();
      new Worker().run();
    });
    begun.await();
    pool.shutdownNow();
    return pool.awaitTermination(1, TimeUnit.MINUTES);
  }

  @Gives("12000000")
  static Object longCountingLoop() {
    long sum = 0;
    for (int i = 0; i < 12_000_000; i++) {
      sum++;
    }
    return sum;
  }

  @Gives("true")
  static Object busyWaitForAThread() {
    Worker worker = new Worker();
    inThread(() -> worker.id = nap() ? 1 : 0);
    long turns = 0;
    while (worker.id == 0) {
      turns++;
    }
    return turns >= 0;
  }

  @Gives("true")
  static Object busyWaitForTheClock() {
    long end = System.nanoTime() + 20_000_000;
    long now;
    do {
      now = System.nanoTime();
    } while (now < end);
    return now >= end;
  }
}
