package org.apache.kafka.raft;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import org.apache.kafka.common.feature.SupportedVersionRange;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.raft.internals.KRaftControlRecordStateMachine;
import org.apache.kafka.raft.internals.StringSerde;

/** All that the adapter needs of what is visible only in the library's package. */
public final class Internals {
  private static final VarHandle PARTITION_STATE = partitionStateField();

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

  /** The voters that the node uses, in order. */
  public static List<Integer> voterIdsOf(KafkaRaftClient<?> client) {
    var state = (KRaftControlRecordStateMachine) PARTITION_STATE.getVolatile(client);
    return state.lastVoterSet().voterIds().stream().sorted().toList();
  }

  private static VarHandle partitionStateField() {
    try {
      return MethodHandles.privateLookupIn(KafkaRaftClient.class, MethodHandles.lookup())
          .findVarHandle(
              KafkaRaftClient.class, "partitionState", KRaftControlRecordStateMachine.class);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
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
