package findings;

import io.microraft.RaftEndpoint;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.RaftStore;
import io.microraft.persistence.RaftStoreSerializer;
import io.microraft.persistence.RestoredRaftState;
import io.microraft.store.sqlite.RaftSqliteStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.nio.file.Path;

/** MicroRaft's own SQLite store, with Java's serialization. */
final class SqliteDisk implements Group.Disk, RaftStoreSerializer {
  private final Path file;
  private RaftSqliteStore store;

  SqliteDisk(Path folder, int node) {
    file = folder.resolve("n" + node + ".db");
  }

  /** The store locks its file, so a node must terminate before it restarts. */
  @Override
  public RaftStore open() {
    store = RaftSqliteStore.create(file.toFile(), new DefaultRaftModelFactory(), this);
    return store;
  }

  @Override
  public RestoredRaftState restore() {
    return store.getRestoredRaftState(false).orElseThrow();
  }

  @Override
  public Serializer<RaftGroupMembersView> raftGroupMembersViewSerializer() {
    return new JavaSerializer<>(RaftGroupMembersView.class);
  }

  @Override
  public Serializer<RaftEndpoint> raftEndpointSerializer() {
    return new JavaSerializer<>(RaftEndpoint.class);
  }

  @Override
  public Serializer<LogEntry> logEntrySerializer() {
    return new JavaSerializer<>(LogEntry.class);
  }

  @Override
  public Serializer<SnapshotChunk> snapshotChunkSerializer() {
    return new JavaSerializer<>(SnapshotChunk.class);
  }

  @Override
  public Serializer<RaftEndpointPersistentState> raftEndpointPersistentStateSerializer() {
    return new JavaSerializer<>(RaftEndpointPersistentState.class);
  }

  @Override
  public Serializer<RaftTermPersistentState> raftTermPersistentState() {
    return new JavaSerializer<>(RaftTermPersistentState.class);
  }

  private record JavaSerializer<T>(Class<T> type) implements Serializer<T> {
    @Override
    public byte[] serialize(T value) {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
        out.writeObject(value);
      } catch (IOException e) {
        throw new IllegalStateException(e);
      }
      return bytes.toByteArray();
    }

    @Override
    public T deserialize(byte[] bytes) {
      try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes))) {
        return type.cast(in.readObject());
      } catch (IOException | ClassNotFoundException e) {
        throw new IllegalStateException(e);
      }
    }
  }
}
