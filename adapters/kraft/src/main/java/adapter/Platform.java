package adapter;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.raft.ExpirationService;
import org.apache.kafka.server.util.Scheduler;
import whitewater.Host;

/** A node's clock, timers and memory, behind Kafka's interfaces. */
final class Platform implements Time, ExpirationService, Scheduler, MemoryPool {
  /** Kafka's own pool hands out 8 MB for each batch. Its builders grow a smaller buffer. */
  private static final int BUFFER_BYTES = 2048;

  final ScheduledExecutorService timers;
  private final Host host;
  private final Clock clock;

  Platform(Host host) {
    this.host = host;
    clock = host.clock();
    timers = host.newExecutor(1);
  }

  @Override
  public long milliseconds() {
    return clock.millis();
  }

  @Override
  public long nanoseconds() {
    return MILLISECONDS.toNanos(milliseconds());
  }

  @Override
  public void sleep(long ms) {
    host.sleep(Duration.ofMillis(ms));
  }

  @Override
  public <T> CompletableFuture<T> failAfter(long ms) {
    CompletableFuture<T> future = new CompletableFuture<>();
    Runnable expire = () -> future.completeExceptionally(new Expired());
    Future<?> timer = timers.schedule(expire, ms, MILLISECONDS);
    future.whenComplete((result, failure) -> timer.cancel(false));
    return future;
  }

  /** It ends every idle fetch, so it has no stack. */
  private static final class Expired extends TimeoutException {
    private static final long serialVersionUID = 1;

    @Override
    public Throwable fillInStackTrace() {
      return this;
    }
  }

  @Override
  public ScheduledFuture<?> schedule(String name, Runnable task, long delayMs, long periodMs) {
    return periodMs > 0
        ? timers.scheduleAtFixedRate(task, delayMs, periodMs, MILLISECONDS)
        : timers.schedule(task, delayMs, MILLISECONDS);
  }

  @Override
  public void startup() {}

  @Override
  public void shutdown() {}

  @Override
  public void resizeThreadPool(int size) {}

  @Override
  public ByteBuffer tryAllocate(int size) {
    return ByteBuffer.allocate(BUFFER_BYTES);
  }

  @Override
  public void release(ByteBuffer buffer) {}

  @Override
  public long size() {
    return Long.MAX_VALUE;
  }

  @Override
  public long availableMemory() {
    return Long.MAX_VALUE;
  }

  @Override
  public boolean isOutOfMemory() {
    return false;
  }
}
