package adapter;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import com.alipay.sofa.jraft.storage.SnapshotStorage;
import java.time.Duration;
import whitewater.Host;
import whitewater.Protocol.Call;
import whitewater.Protocol.Options;

/** Keeps the library's defaults where it can. README.md gives the reason for each change. */
final class Settings {
  private static final int TICK_MILLIS = 100;

  private Settings() {}

  static NodeOptions optionsOf(Host host, Call start) {
    host.setTick(Duration.ofMillis(TICK_MILLIS), 1);
    Options given = start.options;
    int ticks = given.electionTimeoutTicksMin;
    NodeOptions options = new NodeOptions();
    options.setElectionTimeoutMs(ticks * TICK_MILLIS);
    options.setRpcDefaultTimeout(ticks * TICK_MILLIS);
    options.setRpcInstallSnapshotTimeout(2 * ticks * TICK_MILLIS);
    options.setSharedElectionTimer(true);
    options.setSharedVoteTimer(true);
    options.setSharedStepDownTimer(true);
    options.setSharedSnapshotTimer(true);
    options.setSnapshotIntervalSecs(0);
    options.setSnapshotUri("unused");
    options.setServiceFactory(storageOf(host, start));
    if (!Boolean.TRUE.equals(start.joins)) {
      options.setInitialConf(new Configuration(Entries.peersOf(start.members.voters)));
    }
    RaftOptions raft = options.getRaftOptions();
    raft.setMaxElectionDelayMs(Math.max(1, (given.electionTimeoutTicksMax - ticks) * TICK_MILLIS));
    raft.setElectionHeartbeatFactor((ticks + given.heartbeatTicks - 1) / given.heartbeatTicks);
    raft.setMaxEntriesSize(given.batchEntriesMax);
    raft.setDisruptorBufferSize(1024);
    return options;
  }

  private static DefaultJRaftServiceFactory storageOf(Host host, Call start) {
    return new DefaultJRaftServiceFactory() {
      @Override
      public LogStorage createLogStorage(String uri, RaftOptions options) {
        return new DiskLog(host, start);
      }

      @Override
      public RaftMetaStorage createRaftMetaStorage(String uri, RaftOptions options) {
        return new DiskVote(host, start);
      }

      @Override
      public SnapshotStorage createSnapshotStorage(NodeOptions options) {
        return Snapshots.restore(host, start.snapshot, options.getRaftOptions());
      }
    };
  }
}
