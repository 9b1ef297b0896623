package adapter;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys.LeaderElection;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.apache.ratis.server.RaftServerConfigKeys.Read;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;
import whitewater.Protocol.Options;

/** Keeps the library's defaults where it can. README.md gives the reason for each change. */
final class Settings {
  /** Ten ticks are then the library's default for the minimum election timeout. */
  static final Duration TICK = Duration.ofMillis(15);

  static final int SEGMENT_BYTES = 128;
  static final int ENTRY_BYTES_MAX = 32_000;

  private Settings() {}

  static RaftProperties propertiesOf(Options options, Path folder) {
    RaftProperties set = new RaftProperties();
    RaftConfigKeys.Rpc.setType(set, new Network.Type());
    RaftServerConfigKeys.setStorageDir(set, List.of(folder.toFile()));
    Rpc.setTimeoutMin(set, ticks(options.electionTimeoutTicksMin));
    Rpc.setTimeoutMax(set, ticks(options.electionTimeoutTicksMax));
    LeaderElection.setLeaderStepDownWaitTime(set, ticks(options.electionTimeoutTicksMin));
    set.setBoolean(LeaderElection.MEMBER_MAJORITY_ADD_KEY, true);
    Read.setOption(set, Read.Option.LINEARIZABLE);
    Log.setSegmentSizeMax(set, SizeInBytes.valueOf(SEGMENT_BYTES));
    Log.setSegmentCacheNumMax(set, Integer.MAX_VALUE);
    Log.setPurgeGap(set, 1);
    Log.setPurgeUptoSnapshotIndex(set, true);
    Log.setWriteBufferSize(set, SizeInBytes.valueOf(ENTRY_BYTES_MAX + 8));
    Log.Appender.setBufferByteLimit(set, SizeInBytes.valueOf(ENTRY_BYTES_MAX));
    Log.Appender.setBufferElementLimit(set, options.batchEntriesMax);
    return set;
  }

  private static TimeDuration ticks(int count) {
    return TimeDuration.valueOf(count * TICK.toMillis(), TimeUnit.MILLISECONDS);
  }
}
