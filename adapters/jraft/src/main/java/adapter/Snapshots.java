package adapter;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import whitewater.Host;
import whitewater.Protocol.Members;
import whitewater.Protocol.Snapshot;
import whitewater.Protocol.Write;

/** The library's own storage of snapshots, in a real folder. Adds a write to each new one. */
final class Snapshots extends LocalSnapshotStorage {
  private static final String FILE = "state";

  private final Host host;
  private final RaftOptions options;

  /** Closing renames the folder of the snapshot, which is the durable step. */
  private final class Writer extends LocalSnapshotWriter {
    private final boolean isOwn;
    private SnapshotMeta meta;

    Writer(SnapshotWriter plain, boolean isOwn) {
      super(plain.getPath(), Snapshots.this, options);
      this.isOwn = isOwn;
    }

    @Override
    public boolean saveMeta(SnapshotMeta given) {
      meta = given;
      return super.saveMeta(given);
    }

    @Override
    public void close(boolean keepsDataOnError) throws IOException {
      if (isOk() && getSnapshotIndex() != getLastSnapshotIndex()) {
        Snapshot snapshot = read(getPath(), meta);
        Write write = new Write().diskOnly(true);
        try {
          host.tryStore(isOwn ? write.taken(snapshot) : write.snapshot(snapshot).keepsLog(true));
        } catch (IOException e) {
          // As after a failed rename, the library drops the folder, and its caller gets the error.
          setError(RaftError.EIO, e.getMessage());
          super.close(keepsDataOnError);
          throw e;
        }
      }
      super.close(keepsDataOnError);
    }
  }

  private Snapshots(Host host, String folder, RaftOptions options) {
    super(folder, null, options);
    this.host = host;
    this.options = options;
  }

  /** The stored snapshot may be null. */
  static Snapshots restore(Host host, Snapshot stored, RaftOptions options) {
    String folder = host.newFolder().toString();
    if (stored != null) {
      var meta = SnapshotMeta.newBuilder().setLastIncludedIndex(stored.index);
      Entries.peersOf(stored.members.voters).forEach(peer -> meta.addPeers(peer.toString()));
      Entries.peersOf(stored.members.outgoing).forEach(peer -> meta.addOldPeers(peer.toString()));
      try (SnapshotWriter writer = new LocalSnapshotStorage(folder, null, options).create()) {
        writer.saveMeta(meta.setLastIncludedTerm(stored.term).build());
        addState(writer, stored.data);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return new Snapshots(host, folder, options);
  }

  /** For a snapshot that the node takes. */
  @Override
  public SnapshotWriter create() {
    return new Writer(super.create(true), true);
  }

  /** For one that it downloads. */
  @Override
  public SnapshotWriter create(boolean fromEmpty) {
    return new Writer(super.create(fromEmpty), false);
  }

  static void addState(SnapshotWriter writer, String data) {
    try {
      Files.writeString(Path.of(writer.getPath(), FILE), data);
      writer.addFile(FILE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Snapshot read(String folder, SnapshotMeta meta) throws IOException {
    Members members = Entries.membersOf(parse(meta.getPeersList()), parse(meta.getOldPeersList()));
    String data = Files.readString(Path.of(folder, FILE));
    return new Snapshot(meta.getLastIncludedIndex(), meta.getLastIncludedTerm(), members, data);
  }

  private static List<PeerId> parse(List<String> peers) {
    return peers.stream().map(PeerId::parsePeer).toList();
  }
}
