package adapter;

import io.microraft.RaftConfig;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import whitewater.Adapter;
import whitewater.Host;
import whitewater.Protocol.About;
import whitewater.Protocol.Addition;
import whitewater.Protocol.Call;
import whitewater.Protocol.Capability;
import whitewater.Protocol.Contract;
import whitewater.Protocol.Fixed;
import whitewater.Protocol.Options;
import whitewater.Protocol.Setting;
import whitewater.Protocol.SettingRange;

/** Runs nodes of MicroRaft in Whitewater. */
public final class Main {
  private static final double GOLDEN_RATIO = (1 + Math.sqrt(5)) / 2;

  // The manual expects snapshots at the same indexes on all nodes. Both numbers size the log,
  // which must have room for a made-up one.
  private static final SettingRange SNAPSHOT_EVERY =
      new SettingRange("commitCountToTakeSnapshot", 16, 100, 20).shared(true);
  private static final SettingRange PENDING_MAX =
      new SettingRange("maxPendingLogEntryCount", 1, 5000, 5000).shared(true);
  private static final SettingRange FROM_FOLLOWERS =
      new SettingRange("transferSnapshotsFromFollowers", 0, 1, 1);

  private Main() {}

  /** Answers Whitewater's calls. */
  public static void main(String[] args) {
    List<Capability> can =
        List.of(
            Capability.CHANGES,
            Capability.REPORTED_CONFIGURATION,
            Capability.LEARNERS,
            Capability.TRANSFER,
            Capability.READS,
            Capability.LEASE_READS,
            Capability.SNAPSHOTS,
            Capability.PROGRESS,
            Capability.EXACT_LEADER,
            Capability.WRITE_ERRORS,
            Capability.SNAPSHOT_ERRORS,
            Capability.START_ERRORS,
            Capability.SHUTDOWN,
            Capability.UNREACHABLE_PEERS,
            Capability.ABORTED_TRANSFERS);
    List<Setting> options =
        List.of(Setting.BATCH_ENTRIES_MAX, Setting.SNAPSHOT_CHUNK_SIZE, Setting.LEASE_READS);
    Contract contract =
        new Contract()
            .configuration(Contract.Configuration.APPEND)
            .commitQuorum(Contract.CommitQuorum.HALF)
            .ids(Contract.Ids.NEVER_REUSED)
            .demotions(Contract.Demotions.IMPOSSIBLE)
            .snapshots(Contract.Snapshots.LIBRARY);
    Adapter.run(
        new About(5, "MicroRaft", "0.9", can, options)
            .failOn(About.FailOn.CONVENTION)
            .added(List.of(new Addition("shutdown", "0.9"), new Addition("snapshot-errors", "0.9")))
            .fixed(new Fixed().preVote(true).checkQuorum(true))
            .settings(List.of(SNAPSHOT_EVERY, PENDING_MAX, FROM_FOLLOWERS))
            // A follower joins chunks from several nodes. See StateMachine.takeSnapshot.
            .identicalSnapshots(true)
            .writeOrder(About.WriteOrder.ENTRIES_FIRST)
            .contract(contract),
        (host, start) -> new Server(host, start, configOf(host, start)),
        Main.class.getPackage());
  }

  /** Keeps the library's defaults where it can. README.md gives the reason for each change. */
  private static RaftConfig configOf(Host host, Call start) {
    Options options = start.options;
    int timeout = options.electionTimeoutTicksMin;
    int ticksPerSecond =
        BigInteger.valueOf(timeout).gcd(BigInteger.valueOf(options.heartbeatTicks)).intValue();
    host.setTick(Duration.ofSeconds(1), ticksPerSecond);
    // Multiples of the golden ratio spread any number of nodes evenly over the range.
    double stretch = 1 + (start.id * GOLDEN_RATIO) % 1;
    return RaftConfig.newBuilder()
        .setLeaderHeartbeatTimeoutSecs(timeout / ticksPerSecond)
        .setLeaderHeartbeatPeriodSecs(options.heartbeatTicks / ticksPerSecond)
        .setLeaderElectionTimeoutMillis((long) (stretch * host.ticks(timeout).toMillis()))
        .setAppendEntriesRequestBatchSize(options.batchEntriesMax)
        .setCommitCountToTakeSnapshot(Adapter.valueOf(SNAPSHOT_EVERY, start))
        .setMaxPendingLogEntryCount(Adapter.valueOf(PENDING_MAX, start))
        .setTransferSnapshotsFromFollowersEnabled(Adapter.valueOf(FROM_FOLLOWERS, start) == 1)
        .build();
  }
}
