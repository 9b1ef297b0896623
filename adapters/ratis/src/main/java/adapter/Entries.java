package adapter;

import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import whitewater.Protocol.Entry;
import whitewater.Protocol.Members;

/** Translates nodes and entries. The library counts entries from 0, and Whitewater from 1. */
final class Entries {
  private Entries() {}

  static RaftPeerId peerOf(int id) {
    return RaftPeerId.valueOf("n" + id);
  }

  static int idOf(RaftPeerId peer) {
    return peer == null ? -1 : idOf(peer.toString());
  }

  static int idOf(String name) {
    return name.isEmpty() ? -1 : Integer.parseInt(name.substring(1));
  }

  static List<RaftPeer> peersOf(List<Integer> ids) {
    return ids.stream().map(id -> RaftPeer.newBuilder().setId(peerOf(id)).build()).toList();
  }

  /** A metadata entry, which stores the commit index, is a no-op with that index as its data. */
  static Entry entryOf(LogEntryProto from) {
    Entry entry = new Entry(from.getIndex() + 1, from.getTerm());
    if (from.hasStateMachineLogEntry()) {
      return entry.data(from.getStateMachineLogEntry().getLogData().toStringUtf8());
    }
    if (from.hasMetadataEntry()) {
      return entry.kind(Entry.Kind.NO_OP).data("" + (from.getMetadataEntry().getCommitIndex() + 1));
    }
    RaftConfigurationProto proto = from.getConfigurationEntry();
    Members members = new Members(idsOf(proto.getPeersList()));
    members.outgoing = proto.getOldPeersCount() == 0 ? null : idsOf(proto.getOldPeersList());
    return entry.kind(Entry.Kind.CONFIGURATION).members(members);
  }

  static Members membersOf(RaftConfiguration configuration) {
    return new Members(idsOfPeers(configuration.getCurrentPeers()))
        .outgoing(idsOfPeers(configuration.getPreviousPeers()));
  }

  private static List<Integer> idsOfPeers(Collection<RaftPeer> peers) {
    return peers.stream().map(peer -> idOf(peer.getId())).sorted().toList();
  }

  static LogEntryProto protoOf(Entry from) {
    var entry = LogEntryProto.newBuilder().setIndex(from.index - 1).setTerm(from.term);
    if (from.members != null) {
      entry.setConfigurationEntry(
          RaftConfigurationProto.newBuilder()
              .addAllPeers(protosOf(from.members.voters))
              .addAllOldPeers(protosOf(from.members.outgoing)));
    } else if (from.kind != null) {
      long commit = from.data == null ? 0 : Long.parseLong(from.data);
      entry.setMetadataEntry(MetadataProto.newBuilder().setCommitIndex(commit - 1));
    } else {
      // No request is ever repeated with its id, so any distinct ones do.
      entry.setStateMachineLogEntry(
          StateMachineLogEntryProto.newBuilder()
              .setClientId(ClientId.valueOf(new UUID(1, from.term)).toByteString())
              .setCallId(from.index)
              .setLogData(ByteString.copyFromUtf8(from.data == null ? "" : from.data)));
    }
    return entry.build();
  }

  private static List<Integer> idsOf(List<RaftPeerProto> peers) {
    return peers.stream().map(peer -> idOf(peer.getId().toStringUtf8())).sorted().toList();
  }

  private static List<RaftPeerProto> protosOf(List<Integer> ids) {
    return ids == null ? List.of() : peersOf(ids).stream().map(RaftPeer::getRaftPeerProto).toList();
  }
}
