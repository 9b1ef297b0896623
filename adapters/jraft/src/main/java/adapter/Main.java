package adapter;

import java.util.List;
import whitewater.Adapter;
import whitewater.Protocol.About;
import whitewater.Protocol.Capability;
import whitewater.Protocol.Contract;
import whitewater.Protocol.Fixed;
import whitewater.Protocol.Model;
import whitewater.Protocol.Setting;

/** Runs nodes of SOFAJRaft in Whitewater. */
public final class Main {
  /** A heartbeat times out after half an election timeout, which must exceed a round trip. */
  private static final int TIMEOUT_TICKS_MIN = 6;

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
            Capability.CONCURRENT_WRITES,
            Capability.WRITE_ERRORS,
            Capability.START_ERRORS,
            Capability.LATE_WRITE_ERRORS,
            Capability.SNAPSHOT_ERRORS,
            Capability.SHUTDOWN);
    List<Setting> options = List.of(Setting.ELECTION_TIMEOUT_TICKS_MAX, Setting.BATCH_ENTRIES_MAX);
    Contract contract =
        new Contract()
            .configuration(Contract.Configuration.APPEND)
            .applies(Contract.Applies.DURING_WRITE)
            .joiners(Contract.Joiners.EMPTY)
            .snapshots(Contract.Snapshots.LIBRARY)
            .rpcTimeout(2);
    Adapter.run(
        new About(5, "SOFAJRaft", "1.4.1", can, options)
            .model(new Model().electionTimeoutTicksMin(TIMEOUT_TICKS_MIN))
            .fixed(new Fixed().preVote(true).checkQuorum(true).jointConsensus(true))
            .operations(Operations.declared())
            .contract(contract),
        Server::new,
        Main.class.getPackage());
  }
}
