package adapter;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.feature.SupportedVersionRange;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.raft.Endpoints;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.raft.VoterSet;
import whitewater.Protocol.Call;
import whitewater.Protocol.Members;

/** Kafka's names for Whitewater's nodes. No address is ever resolved. */
final class Cluster {
  static final String ID = "whitewater";
  static final ListenerName LISTENER = new ListenerName("CONTROLLER");
  static final SupportedVersionRange VERSIONS = new SupportedVersionRange((short) 0, (short) 1);

  private Cluster() {}

  static InetSocketAddress addressOf(int id) {
    return InetSocketAddress.createUnresolved("n" + id, 9093);
  }

  static int idOf(String hostName) {
    return Integer.parseInt(hostName.substring(1));
  }

  static Endpoints endpointsOf(int id) {
    return Endpoints.fromInetSocketAddresses(Map.of(LISTENER, addressOf(id)));
  }

  /** Each formatting gives a disk a new directory id. That of the first voters is number 0. */
  static ReplicaKey keyOf(int id, long formatting) {
    return ReplicaKey.of(id, new Uuid(formatting, id + 0x100L));
  }

  static VoterSet firstVoters(Members members) {
    return VoterSet.fromMap(
        members.voters.stream()
            .collect(
                Collectors.toMap(
                    id -> id,
                    id -> VoterSet.VoterNode.of(keyOf(id, 0), endpointsOf(id), VERSIONS))));
  }

  /** Where a node asks for the leader: all other nodes up to the highest that its disk names. */
  static List<InetSocketAddress> bootstrapServers(Call start) {
    int highest =
        Stream.concat(Stream.of(start.members), start.entries.stream().map(entry -> entry.members))
            .flatMap(members -> members == null ? Stream.empty() : members.voters.stream())
            .reduce(start.id, Math::max);
    // The library wants at least one.
    return IntStream.rangeClosed(0, highest)
        .filter(id -> id != start.id || highest == 0)
        .mapToObj(Cluster::addressOf)
        .toList();
  }
}
