package org.apache.kafka.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.message.AddRaftVoterResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.utils.Time;

/** Runs replicas on one thread, with a simulated clock and network. Times are in milliseconds. */
final class Cluster implements Time, ExpirationService, AutoCloseable {
  private static final int STEP = 10;

  final List<Replica> nodes = new ArrayList<>();
  private final TreeMap<Long, List<Runnable>> timers = new TreeMap<>();
  private final Path folder;
  private final int initialVoterCount;
  private long now;
  private Set<Integer> partitioned = Set.of();
  private IntPredicate mayCampaign = id -> true;

  Cluster(Path folder, int initialVoterCount) throws IOException {
    this.folder = folder;
    this.initialVoterCount = initialVoterCount;
    while (nodes.size() < initialVoterCount) {
      startNode();
    }
  }

  private int startNode() throws IOException {
    int id = nodes.size();
    nodes.add(new Replica(this, folder.resolve("node-" + id), id, initialVoterCount));
    return id;
  }

  Replica node(int id) {
    return nodes.get(id);
  }

  /** Cuts all links between these nodes and the others. */
  void partition(Integer... side) {
    partitioned = Set.of(side);
  }

  void heal() {
    partition();
  }

  /** Drops the Vote requests of other nodes until this node leads, and lets followers catch up. */
  void elect(int id) {
    mayCampaign = candidate -> candidate == id;
    await(node(id)::isLeader);
    mayCampaign = candidate -> true;
    run(10_000);
  }

  /** Starts a node, lets it catch up as an observer, and sends AddRaftVoter to the leader. */
  void addVoter(int leader) throws IOException {
    int id = startNode();
    run(10_000);
    ApiMessage request =
        RaftUtil.addVoterRequest(
            Replica.CLUSTER_ID, 10_000, Replica.keyOf(id), Replica.endpointsOf(id), true);
    CompletableFuture<ApiMessage> response = node(leader).handle(request);
    await(response::isDone);
    AddRaftVoterResponseData result = (AddRaftVoterResponseData) response.join();
    assertEquals(Errors.NONE, Errors.forCode(result.errorCode()), result.errorMessage());
  }

  /** A request without a response fails after the request timeout, as in KafkaNetworkChannel. */
  CompletableFuture<ApiMessage> send(int from, int to, ApiMessage request) {
    CompletableFuture<ApiMessage> response = new CompletableFuture<>();
    ApiKeys api = ApiKeys.forId(request.apiKey());
    schedule(
        Replica.CONFIG.requestTimeoutMs() + STEP,
        () -> response.complete(RaftUtil.errorResponse(api, Errors.BROKER_NOT_AVAILABLE)));
    if (!(request instanceof VoteRequestData) || mayCampaign.test(from)) {
      transmit(
          from,
          to,
          () ->
              node(to)
                  .handle(request)
                  .thenApply(Cluster::readRecords)
                  .thenAccept(data -> transmit(to, from, () -> response.complete(data))));
    }
    return response;
  }

  private void transmit(int from, int to, Runnable arrival) {
    if (partitioned.contains(from) == partitioned.contains(to)) {
      schedule(STEP, arrival);
    }
  }

  /** A Fetch response refers to the leader's log file until the network layer has read it. */
  private static ApiMessage readRecords(ApiMessage response) {
    if (response instanceof FetchResponseData fetch) {
      var partition = fetch.responses().get(0).partitions().get(0);
      if (partition.records() instanceof FileRecords file) {
        ByteBuffer bytes = ByteBuffer.allocate(file.sizeInBytes());
        try {
          file.readInto(bytes, 0);
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
        partition.setRecords(MemoryRecords.readableRecords(bytes));
      }
    }
    return response;
  }

  static void assertSameRecords(Replica one, Replica other) {
    for (long offset : one.committed.keySet()) {
      String first = one.committed.get(offset);
      String second = other.committed.get(offset);
      if (!first.equals(second)) {
        fail(
            "split brain at offset %d: %s committed '%s', and %s committed '%s'"
                .formatted(offset, one, first, other, second));
      }
    }
  }

  void await(BooleanSupplier condition) {
    long deadline = now + 60_000;
    while (!condition.getAsBoolean()) {
      assertTrue(now < deadline, "the setup of the test made no progress for a minute");
      run(STEP);
    }
  }

  void run(long duration) {
    for (long end = now + duration; now < end; now += STEP) {
      while (!timers.isEmpty() && timers.firstKey() <= now) {
        timers.pollFirstEntry().getValue().forEach(Runnable::run);
      }
      nodes.forEach(Replica::poll);
    }
  }

  private void schedule(long delay, Runnable task) {
    timers.computeIfAbsent(now + delay, due -> new ArrayList<>()).add(task);
  }

  @Override
  public <T> CompletableFuture<T> failAfter(long delay) {
    CompletableFuture<T> future = new CompletableFuture<>();
    schedule(delay, () -> future.completeExceptionally(new TimeoutException()));
    return future;
  }

  @Override
  public long milliseconds() {
    return now;
  }

  @Override
  public long nanoseconds() {
    return now * 1_000_000;
  }

  @Override
  public void sleep(long duration) {
    now += duration;
  }

  @Override
  public void close() {
    nodes.forEach(Replica::stop);
  }
}
