package adapter;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.RaftMessage;
import org.apache.kafka.raft.RaftMessageQueue;
import whitewater.Host;

/**
 * The library's thread and its inbox. Like {@code KafkaRaftClientDriver} it calls {@code poll}
 * until the client has shut down, but it waits between two polls, and not in the queue.
 */
final class Driver implements RaftMessageQueue {
  /** A change of role asks for the next poll at once. More of that in a row is a busy wait. */
  private static final int IDLE_POLLS_MAX = 4;

  final Executor thread;

  /** Completes when a shutdown has ended, gracefully or by its timeout. */
  final CompletableFuture<Void> closed = new CompletableFuture<>();

  private final Host host;
  private final ScheduledExecutorService timers;
  private final Queue<QueueEntry> inbox = new ArrayDeque<>();
  private KafkaRaftClient<String> client;
  private Future<?> nextPoll;

  /** Whether a poll is running or about to. Nothing polls before {@link #run}. */
  private boolean isPolling = true;

  private boolean isWoken;
  private long waitMs;
  private int idlePolls;

  private record Queued(RaftMessage message, CompletableFuture<RaftMessage> future)
      implements QueueEntry {}

  Driver(Host host, ScheduledExecutorService timers) {
    this.host = host;
    this.timers = timers;
    thread = host.newExecutor(1);
  }

  void run(KafkaRaftClient<String> initialized) {
    client = initialized;
    thread.execute(this::pollOnce);
  }

  private void pollOnce() {
    isWoken = false;
    client.poll();
    if (!client.isRunning()) {
      client.close();
      closed.complete(null);
      return;
    }
    idlePolls = isWoken || waitMs > 0 ? 0 : idlePolls + 1;
    if (isWoken || waitMs <= 0 && idlePolls < IDLE_POLLS_MAX) {
      thread.execute(this::pollOnce);
    } else {
      isPolling = false;
      long delayMs = waitMs > 0 ? waitMs : host.ticks(1).toMillis();
      nextPoll = timers.schedule(this::wakeup, delayMs, MILLISECONDS);
    }
  }

  @Override
  public void wakeup() {
    isWoken = true;
    if (!isPolling) {
      isPolling = true;
      nextPoll.cancel(false);
      thread.execute(this::pollOnce);
    }
  }

  @Override
  public Optional<QueueEntry> poll(long timeoutMs) {
    waitMs = timeoutMs;
    isWoken |= !inbox.isEmpty();
    return Optional.ofNullable(inbox.poll());
  }

  @Override
  public CompletionStage<RaftMessage> add(RaftMessage message) {
    Queued queued = new Queued(message, new CompletableFuture<>());
    inbox.add(queued);
    wakeup();
    return queued.future();
  }

  @Override
  public boolean isEmpty() {
    return inbox.isEmpty();
  }
}
