package adapter;

import io.microraft.RaftConfig;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import whitewater.Adapter;
import whitewater.Host;
import whitewater.Protocol.About;
import whitewater.Protocol.Call;
import whitewater.Protocol.Capability;
import whitewater.Protocol.Contract;
import whitewater.Protocol.Fixed;
import whitewater.Protocol.Options;
import whitewater.Protocol.Setting;

/** Runs nodes of MicroRaft in Whitewater. */
public final class Main {
  private static final double GOLDEN_RATIO = (1 + Math.sqrt(5)) / 2;

  private Main() {}

  /** Takes {@code --snapshot-every N}, which is the library's commitCountToTakeSnapshot. */
  public static void main(String[] args) {
    if (!String.join(" ", args).matches("(--snapshot-every [1-9]\\d{0,5})?")) {
      System.err.println("usage: microraft-0.9 [--snapshot-every N], with N from 1 to 999999");
      System.exit(2);
    }
    int snapshotEvery = args.length == 0 ? 20 : Integer.parseInt(args[1]);
    List<Capability> can =
        List.of(
            Capability.CHANGES,
            Capability.LEARNERS,
            Capability.TRANSFER,
            Capability.READS,
            Capability.LEASE_READS,
            Capability.SNAPSHOTS,
            Capability.PROGRESS,
            Capability.EXACT_LEADER);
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
        new About(2, "MicroRaft", "0.9", can, options)
            .fixed(new Fixed().preVote(true).checkQuorum(true))
            .contract(contract),
        (host, start) -> new Server(host, start, configOf(host, start, snapshotEvery)));
  }

  /** Keeps the library's defaults where it can. README.md gives the reason for each change. */
  private static RaftConfig configOf(Host host, Call start, int snapshotEvery) {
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
        .setCommitCountToTakeSnapshot(snapshotEvery)
        .build();
  }
}
