package adapter;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import java.nio.ByteBuffer;
import java.util.List;
import whitewater.Protocol.Entry;
import whitewater.Protocol.Members;

/** Translates nodes, configurations and entries. */
final class Entries {
  private static final int FIRST_PORT = 1000;

  private Entries() {}

  /** Only a name: no socket is opened. */
  static PeerId peerOf(int id) {
    return id < 0 ? PeerId.emptyPeer() : new PeerId("127.0.0.1", FIRST_PORT + id);
  }

  static int idOf(PeerId peer) {
    return peer.isEmpty() ? -1 : idAt(peer.getPort());
  }

  static int idAt(int port) {
    return port - FIRST_PORT;
  }

  static List<PeerId> peersOf(List<Integer> ids) {
    return ids == null ? List.of() : ids.stream().map(Entries::peerOf).toList();
  }

  static Members membersOf(List<PeerId> voters, List<PeerId> old) {
    return new Members(idsOf(voters)).outgoing(old == null || old.isEmpty() ? null : idsOf(old));
  }

  private static List<Integer> idsOf(List<PeerId> peers) {
    return peers.stream().map(Entries::idOf).sorted().toList();
  }

  static ConfigurationEntry configurationOf(long index, long term, Members members) {
    return new ConfigurationEntry(
        new LogId(index, term),
        new Configuration(peersOf(members.voters)),
        new Configuration(peersOf(members.outgoing)));
  }

  static String textOf(ByteBuffer data) {
    return UTF_8.decode(data.duplicate()).toString();
  }

  static ByteBuffer bytesOf(String data) {
    return ByteBuffer.wrap((data == null ? "" : data).getBytes(UTF_8));
  }

  static Entry entryOf(LogEntry from) {
    Entry entry = new Entry(from.getId().getIndex(), from.getId().getTerm());
    return switch (from.getType()) {
      case ENTRY_TYPE_DATA -> entry.data(textOf(from.getData()));
      case ENTRY_TYPE_CONFIGURATION ->
          entry
              .kind(Entry.Kind.CONFIGURATION)
              .members(membersOf(from.getPeers(), from.getOldPeers()));
      default -> entry.kind(Entry.Kind.NO_OP);
    };
  }

  static LogEntry logEntryOf(Entry from) {
    LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_NO_OP);
    entry.setId(new LogId(from.index, from.term));
    if (from.kind == null) {
      entry.setType(EntryType.ENTRY_TYPE_DATA);
      entry.setData(bytesOf(from.data));
    } else if (from.members != null) {
      entry.setType(EntryType.ENTRY_TYPE_CONFIGURATION);
      entry.setPeers(peersOf(from.members.voters));
      entry.setOldPeers(from.members.outgoing == null ? null : peersOf(from.members.outgoing));
    }
    return entry;
  }
}
