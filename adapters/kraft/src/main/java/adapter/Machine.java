package adapter;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.apache.kafka.raft.BatchReader;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.snapshot.SnapshotReader;
import whitewater.Host;
import whitewater.Protocol.Call;

/** The library's listener. The state machine itself is in Whitewater. */
final class Machine implements RaftClient.Listener<String> {
  private final Host host;

  Machine(Host host) {
    this.host = host;
  }

  @Override
  public void handleCommit(BatchReader<String> reader) {
    try (reader) {
      reader.forEachRemaining(batch -> Entries.of(batch).forEach(host::apply));
    }
  }

  /** Whitewater has installed it already, when the log stored it. */
  @Override
  public void handleLoadSnapshot(SnapshotReader<String> reader) {
    try (reader) {
      host.access(Call.Access.LOAD);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void handleLoadBootstrap(SnapshotReader<String> reader) {
    reader.close();
  }
}
