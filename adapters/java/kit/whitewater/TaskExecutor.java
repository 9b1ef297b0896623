package whitewater;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.RunnableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongUnaryOperator;

/** A thread pool in a node's own time. A task that waits occupies one of its threads. */
final class TaskExecutor extends AbstractExecutorService implements ScheduledExecutorService {
  private final Scheduler scheduler;
  private final int size;
  private final Queue<Runnable> queue = new ArrayDeque<>();
  private final CompletableFuture<Void> termination = new CompletableFuture<>();
  private int busy;
  private boolean isShutdown;

  TaskExecutor(Scheduler scheduler, int size) {
    if (size < 1) {
      throw new IllegalArgumentException("an executor needs at least 1 thread (got " + size + ")");
    }
    this.scheduler = scheduler;
    this.size = size;
  }

  @Override
  public void execute(Runnable task) {
    requireOpen();
    queue.add(task);
    dispatch();
  }

  private void requireOpen() {
    scheduler.requireOwnThread();
    if (isShutdown) {
      throw new RejectedExecutionException("the executor was shut down");
    }
  }

  private void dispatch() {
    if (busy < size && !queue.isEmpty()) {
      Runnable task = queue.poll();
      busy++;
      scheduler.post(() -> {
        task.run();
        busy--;
        dispatch();
      });
    } else if (isShutdown && busy == 0) {
      termination.complete(null);
    }
  }

  @Override
  protected <T> RunnableFuture<T> newTaskFor(Callable<T> callable) {
    return new Task<>(callable);
  }

  @Override
  protected <T> RunnableFuture<T> newTaskFor(Runnable runnable, T value) {
    return new Task<>(Executors.callable(runnable, value));
  }

  @Override
  public <T> T invokeAny(Collection<? extends Callable<T>> tasks) {
    throw new UnsupportedOperationException("invokeAny would wait for a real lock");
  }

  @Override
  public <V> ScheduledFuture<V> schedule(Callable<V> callable, long delay, TimeUnit unit) {
    requireOpen();
    Task<V> task = new Task<>(callable);
    task.after(unit.toNanos(delay), task);
    return task;
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable command, long delay, TimeUnit unit) {
    return repeat(command, unit.toNanos(delay), null);
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(
      Runnable command, long delay, long period, TimeUnit unit) {
    return repeat(command, unit.toNanos(delay), late -> unit.toNanos(period) - late);
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(
      Runnable command, long delay, long pause, TimeUnit unit) {
    return repeat(command, unit.toNanos(delay), late -> unit.toNanos(pause));
  }

  /**
   * Few callers read the future of a timer, so its exception is a panic, as in {@link #execute}.
   */
  private ScheduledFuture<?> repeat(Runnable command, long delay, LongUnaryOperator nextDelay) {
    requireOpen();
    Task<Void> task = new Task<>(null);
    task.after(
        delay,
        new Runnable() {
          @Override
          public void run() {
            if (task.isDone()) {
              return;
            }
            command.run();
            if (nextDelay == null) {
              task.complete(null);
            } else {
              task.after(nextDelay.applyAsLong(scheduler.now() - task.due), this);
            }
          }
        });
    return task;
  }

  @Override
  public void shutdown() {
    isShutdown = true;
    dispatch();
  }

  @Override
  public List<Runnable> shutdownNow() {
    List<Runnable> dropped = new ArrayList<>(queue);
    queue.clear();
    shutdown();
    return dropped;
  }

  @Override
  public boolean isShutdown() {
    return isShutdown;
  }

  @Override
  public boolean isTerminated() {
    return termination.isDone();
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) {
    return endsWithin(termination, unit.toNanos(timeout));
  }

  private boolean endsWithin(CompletableFuture<?> future, long nanos) {
    CompletableFuture<?> either = future.copy();
    scheduler.postAfter(nanos, () -> either.complete(null));
    scheduler.waitFor(either);
    return future.isDone();
  }

  /** A future whose {@code get} waits in the node's time. */
  private final class Task<V> extends CompletableFuture<V>
      implements RunnableFuture<V>, ScheduledFuture<V> {
    private final Callable<V> callable;
    private long due;

    Task(Callable<V> callable) {
      this.callable = callable;
    }

    void after(long nanos, Runnable action) {
      due = scheduler.now() + nanos;
      scheduler.postAfter(
          nanos,
          () -> {
            if (isShutdown) {
              cancel(false);
            } else if (!isDone()) {
              execute(action);
            }
          });
    }

    @Override
    public void run() {
      try {
        if (!isDone()) {
          complete(callable.call());
        }
      } catch (Exception e) {
        completeExceptionally(e);
      }
    }

    @Override
    public V get() throws InterruptedException, ExecutionException {
      scheduler.waitFor(this);
      return super.get();
    }

    @Override
    public V get(long timeout, TimeUnit unit)
        throws InterruptedException, ExecutionException, TimeoutException {
      if (!endsWithin(this, unit.toNanos(timeout))) {
        throw new TimeoutException();
      }
      return super.get();
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(due - scheduler.now(), TimeUnit.NANOSECONDS);
    }

    @Override
    public int compareTo(Delayed other) {
      return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
    }
  }
}
