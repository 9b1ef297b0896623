package org.apache.kafka.raft;

import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import org.apache.kafka.common.feature.SupportedVersionRange;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.raft.internals.StringSerde;

/** All that the adapter needs of what is visible only in the library's package. */
public final class Internals {
  private Internals() {}

  /** The public constructor makes its own queue, memory pool and random generator. */
  public static KafkaRaftClient<String> newClient(
      ReplicaKey key,
      NetworkChannel channel,
      RaftMessageQueue queue,
      RaftLog log,
      MemoryPool pool,
      Time time,
      ExpirationService expiration,
      int fetchMaxWaitMs,
      String clusterId,
      List<InetSocketAddress> bootstrapServers,
      Endpoints listeners,
      SupportedVersionRange versions,
      Random random,
      QuorumConfig config) {
    return new KafkaRaftClient<>(
        OptionalInt.of(key.id()),
        key.directoryId().orElseThrow(),
        new StringSerde(),
        channel,
        queue,
        log,
        pool,
        time,
        expiration,
        fetchMaxWaitMs,
        true,
        clusterId,
        bootstrapServers,
        listeners,
        versions,
        new LogContext(""),
        random,
        config);
  }

  /** The role, the epoch and the vote. */
  public static QuorumState quorumOf(KafkaRaftClient<?> client) {
    return client.quorum();
  }

  /** What a leader knows of its voters, as {@code DescribeQuorum} would list them. */
  public static Collection<LeaderState.ReplicaState> votersOf(LeaderState<?> leader) {
    return leader.voterStates().values();
  }

  /** The same for the other nodes that fetch from it. */
  public static Collection<LeaderState.ReplicaState> observersOf(LeaderState<?> leader, long now) {
    return leader.observerStates(now).values();
  }
}
