package adapter;

import java.util.List;
import java.util.stream.Stream;
import whitewater.Adapter;
import whitewater.Protocol.About;
import whitewater.Protocol.Addition;
import whitewater.Protocol.Bound;
import whitewater.Protocol.Capability;
import whitewater.Protocol.Contract;
import whitewater.Protocol.Fixed;
import whitewater.Protocol.Model;
import whitewater.Protocol.Setting;

/** Runs nodes of Apache Ratis in Whitewater. */
public final class Main {
  /** The next heartbeat leaves half an election timeout after the response to the last. */
  private static final int TIMEOUT_TICKS_MIN = 6;

  /** A second is 67 ticks, or 12 of the shortest election timeouts. */
  private static final Bound SHUTDOWN_BOUND =
      new Bound(
          "shutdown-hangs", 12, "The log's worker notices a shutdown only once in each second.");

  private Main() {}

  /** Answers Whitewater's calls. */
  public static void main(String[] args) {
    List<Capability> can =
        List.of(
            Capability.CHANGES,
            Capability.REPORTED_CONFIGURATION,
            Capability.JOINT_CONSENSUS,
            Capability.TRANSFER,
            Capability.READS,
            Capability.SNAPSHOTS,
            Capability.LOST_MESSAGES,
            Capability.WRITE_ERRORS,
            Capability.LATE_WRITE_ERRORS,
            Capability.SNAPSHOT_ERRORS,
            Capability.START_ERRORS,
            Capability.SHUTDOWN);
    List<Addition> added =
        Stream.of(
                "write-errors", "late-write-errors", "snapshot-errors", "start-errors", "shutdown")
            .map(name -> new Addition(name, "0.9"))
            .toList();
    List<Setting> options = List.of(Setting.ELECTION_TIMEOUT_TICKS_MAX, Setting.BATCH_ENTRIES_MAX);
    Contract contract =
        new Contract()
            .configuration(Contract.Configuration.APPEND)
            .joiners(Contract.Joiners.EMPTY)
            .snapshots(Contract.Snapshots.LIBRARY)
            .removedLeader(Contract.RemovedLeader.STEPS_DOWN_LATER)
            .heartbeatsPerTimeout(2)
            .rpcTimeout(2);
    Adapter.run(
        new About(5, "Apache Ratis", "3.2.2", can, options)
            .model(new Model().electionTimeoutTicksMin(TIMEOUT_TICKS_MIN))
            .fixed(new Fixed().preVote(true).checkQuorum(true).jointConsensus(true))
            .bounds(List.of(SHUTDOWN_BOUND))
            .added(added)
            .contract(contract),
        Server::start,
        Main.class.getPackage());
  }
}
