package threaded;

import java.io.File;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.Timer;
import java.util.TimerTask;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import whitewater.Host;
import whitewater.Node;
import whitewater.Protocol.Write;

/**
 * A library that knows nothing of the kit's executors. A command names one of its methods, or an
 * idiom as `CLASS#METHOD`.
 */
public final class Scripts implements Node {
  private static final ExecutorService POOL = Executors.newFixedThreadPool(2);
  private static final ThreadLocal<String> LOCAL = ThreadLocal.withInitial(() -> "unset");
  private static long count;

  private final Host host;
  private volatile boolean isSet;

  /** Named in whitewater-shared.txt. */
  static final class Shared {
    static final double DRAWN = Math.random();
    static final ExecutorService POOL = Executors.newSingleThreadExecutor();
    static final List<WeakReference<Host>> HOSTS = new ArrayList<>();

    private Shared() {}
  }

  private enum Colour {
    RED,
    GREEN,
    BLUE,
    BLACK
  }

  private enum Eager {
    ONLY;

    Eager() {
      new Thread(() -> {}).start();
    }
  }

  private static final class Key {
    final int number;

    Key(int number) {
      this.number = number;
    }
  }

  Scripts(Host host) {
    this.host = host;
  }

  @Override
  public CompletionStage<?> propose(String data) {
    try {
      String[] names = data.split("#");
      if (names.length == 1) {
        Scripts.class.getDeclaredMethod(data).invoke(this);
      } else {
        say(Class.forName(names[0]).getDeclaredMethod(names[1]).invoke(null));
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e.getCause());
    }
    return new CompletableFuture<>();
  }

  private void say(Object what) {
    host.log(String.valueOf(what));
  }

  private static Thread start(String name, Callable<?> body) {
    Thread thread =
        new Thread(
            () -> {
              try {
                body.call();
              } catch (RuntimeException e) {
                throw e;
              } catch (Exception e) {
                throw new IllegalStateException(e);
              }
            },
            name);
    thread.start();
    return thread;
  }

  private static Object sleep(long millis) throws InterruptedException {
    Thread.sleep(millis);
    return null;
  }

  void timers() throws InterruptedException {
    long began = System.nanoTime();
    Consumer<String> note = what -> say(what + " " + (System.nanoTime() - began) / 1_000_000);
    new Timer()
        .schedule(
            new TimerTask() {
              @Override
              public void run() {
                note.accept("timer");
              }
            },
            10);
    Executors.newScheduledThreadPool(1)
        .schedule(() -> note.accept("pool"), 20, TimeUnit.MILLISECONDS);
    new CompletableFuture<>()
        .orTimeout(30, TimeUnit.MILLISECONDS)
        .whenCompleteAsync((result, failure) -> note.accept("future"));
    Thread sleeper = start("sleeper", () -> sleep(40));
    sleeper.join();
    note.accept(sleeper.getState().name());
  }

  synchronized void monitors() throws InterruptedException {
    LOCAL.set("caller's");
    start("other", this::signal);
    Thread.sleep(10);
    say("waits");
    wait();
    say(LOCAL.get());
  }

  private synchronized Object signal() {
    notifyAll();
    say(Thread.currentThread().getName() + " " + LOCAL.get());
    return null;
  }

  void interrupts() throws InterruptedException {
    ExecutorService pool = Executors.newCachedThreadPool();
    for (int i = 0; i < 6; i++) {
      int number = i;
      pool.execute(() -> {
        try {
          new CountDownLatch(1).await();
        } catch (InterruptedException e) {
          say(number);
        }
      });
    }
    Thread.yield();
    pool.shutdownNow();
    say(pool.awaitTermination(1, TimeUnit.SECONDS));
  }

  void statics() {
    POOL.execute(() -> say(++count));
  }

  void draws() {
    List<Integer> shuffled = new ArrayList<>(IntStream.range(0, 20).boxed().toList());
    Collections.shuffle(shuffled);
    say(Shared.DRAWN < 1 ? shuffled : null);
    say(new Random().nextLong());
    say(new SplittableRandom().nextLong());
    say(new SecureRandom().nextLong());
    say(ThreadLocalRandom.current().nextLong());
    say(Math.random());
    say(UUID.randomUUID());
    say(RandomGenerator.getDefault().nextLong());
    say(RandomGenerator.of("Xoshiro256PlusPlus").nextLong());
    say(Stream.generate(SplittableRandom::new).findFirst().orElseThrow().nextLong());
    say(Arrays.toString(new SecureRandom().generateSeed(8)));
  }

  void orders() {
    Set<Key> keys = new HashSet<>(IntStream.range(0, 5).mapToObj(Key::new).toList());
    say(keys.stream().map(key -> key.number).toList());
    say(new HashSet<>(List.of(Colour.values())));
    say(IntStream.range(0, 100).parallel().sum());
    say(System.identityHashCode(new Key(0)) + " " + System.identityHashCode(keys));
  }

  void clocks() {
    LongSupplier reference = System::currentTimeMillis;
    say(
        List.of(
            reference.getAsLong(), new Date().getTime(), Instant.now(), host.clock().instant()));
  }

  void stores() {
    start("disk", this::store);
    System.out.println("not an answer");
  }

  private Object store() {
    try {
      host.store(new Write().state("a"));
      return null;
    } finally {
      say("stored");
    }
  }

  void files() throws IOException {
    Main.afterFileChange(path -> say(path.getFileName()));
    Path folder = Files.createTempDirectory("whitewater-test");
    try (FileChannel file =
        FileChannel.open(
            folder.resolve("a"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      file.force(true);
    }
    Files.delete(Files.move(folder.resolve("a"), folder.resolve("b")));
    say(folder.toFile().delete());
  }

  void syncs() throws Exception {
    Syncs.makeAll(host.folder());
    say("done");
  }

  void syncsForListener() throws Exception {
    Main.afterFileChange(path -> say(path.getFileName()));
    Syncs.makeAll(host.newFolder());
  }

  void temporaryFiles() throws IOException {
    say(Files.createTempFile(host.folder(), "a", null).getFileName());
    say(File.createTempFile("bbb", null, host.folder().toFile()).getName());
  }

  void interruptedSync() throws IOException {
    Path path = Files.createTempFile("whitewater-test", "");
    FileChannel file = FileChannel.open(path, StandardOpenOption.DELETE_ON_CLOSE);
    Thread.currentThread().interrupt();
    try {
      file.force(true);
    } catch (ClosedByInterruptException e) {
      say(file.isOpen());
      say(Thread.interrupted());
    }
  }

  void yields() {
    start("setter", () -> sleep(50) == null && (isSet = true));
    while (!isSet) {
      Thread.onSpinWait();
    }
    say("set");
  }

  void throwsUp() {
    start("worker", () -> List.of().iterator().next());
  }

  void deadlocks() throws InterruptedException {
    ReentrantLock lock = new ReentrantLock();
    synchronized (this) {
      start("worker", () -> lock.tryLock() ? signal() : null);
      Thread.sleep(1);
      lock.lock();
    }
  }

  void spins() {
    start("worker", () -> loop(List.of(1)));
  }

  private static Object loop(List<Integer> list) {
    while (!list.isEmpty()) {
      count--;
    }
    return null;
  }

  void onlyLogs() {
    Thread worker = new Thread(() -> Set.of().iterator().next(), "worker");
    worker.setUncaughtExceptionHandler(
        (thread, failure) -> LoggerFactory.getLogger("library").error("lost"));
    worker.start();
  }

  private Object spin() {
    while (!isSet) {
      count++;
    }
    return null;
  }

  void spinsDuringWrite() {
    start("disk", () -> store() == null && (isSet = true));
    start("worker", () -> spin() == null && sayEnded());
  }

  private boolean sayEnded() {
    say("ended");
    return true;
  }

  /** The JDK registers both with its cleaner. */
  void leavesTasks() {
    Shared.HOSTS.add(new WeakReference<>(host));
    Executors.newSingleThreadExecutor().submit(() -> sleep(1000) == null && isSet);
    new Timer()
        .schedule(
            new TimerTask() {
              @Override
              public void run() {
                say("late");
              }
            },
            1000);
  }

  void collects() {
    System.gc();
    say(Shared.HOSTS.stream().map(one -> one.refersTo(null)).toList());
  }

  void exits() {
    System.exit(3);
  }

  void listens() throws IOException {
    new ServerSocket().setReuseAddress(true);
  }

  void connects() throws IOException {
    new Socket().setTcpNoDelay(true);
  }

  void startsVirtual() {
    Thread.startVirtualThread(() -> {});
  }

  void sharesPool() {
    Shared.POOL.execute(() -> say("ran"));
  }

  void startsInEnum() {
    say(Eager.ONLY);
  }
}
