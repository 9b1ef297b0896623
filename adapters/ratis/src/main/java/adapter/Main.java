package adapter;

import java.util.List;
import whitewater.Adapter;
import whitewater.Protocol.About;
import whitewater.Protocol.Capability;
import whitewater.Protocol.Contract;
import whitewater.Protocol.Fixed;
import whitewater.Protocol.Model;
import whitewater.Protocol.Setting;

/** Runs nodes of Apache Ratis in Whitewater. */
public final class Main {
  /** The next heartbeat leaves half an election timeout after the response to the last. */
  private static final int TIMEOUT_TICKS_MIN = 6;

  private Main() {}

  /** Answers Whitewater's calls. */
  public static void main(String[] args) {
    List<Capability> can =
        List.of(
            Capability.CHANGES,
            Capability.JOINT_CONSENSUS,
            Capability.TRANSFER,
            Capability.READS,
            Capability.SNAPSHOTS,
            Capability.LOST_MESSAGES);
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
            .contract(contract),
        Server::start,
        Main.class.getPackage());
  }
}
