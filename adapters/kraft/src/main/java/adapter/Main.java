package adapter;

import java.util.List;
import whitewater.Adapter;
import whitewater.Protocol.About;
import whitewater.Protocol.Capability;
import whitewater.Protocol.Contract;
import whitewater.Protocol.Fixed;
import whitewater.Protocol.Setting;
import whitewater.Protocol.Waiver;

/** Runs nodes of Kafka's KRaft in Whitewater. */
public final class Main {
  private static final List<Waiver> WAIVERS =
      List.of(
          new Waiver(
              "vote-cleared",
              "A leader stores that it leads in place of its vote. A node that has stored a leader"
                  + " grants no vote in that epoch, also after a restart."),
          new Waiver(
              "claims-better-log",
              "A leader that resigns before its first append names its epoch as that of its log."
                  + " It won that epoch, so it has every entry that was committed up to its end."),
          new Waiver(
              "leads-without-quorum",
              "A leader collects fetches for 1.5 fetch timeouts, so it may lead for 3 after its"
                  + " quorum's last one. It has no lease, and commits nothing meanwhile."));

  private Main() {}

  /** Answers Whitewater's calls. */
  public static void main(String[] args) {
    List<Capability> can =
        List.of(
            Capability.CHANGES,
            Capability.SNAPSHOTS,
            Capability.STEP_DOWN,
            Capability.LOST_MESSAGES);
    List<Setting> options = List.of(Setting.BATCH_SIZE_MAX);
    Contract contract =
        new Contract()
            .configuration(Contract.Configuration.APPEND)
            .joiners(Contract.Joiners.EMPTY)
            .snapshots(Contract.Snapshots.LIBRARY)
            .rpcTimeout(2);
    Adapter.run(
        new About(3, "Kafka KRaft", "4.4.0", can, options)
            .failOn(About.FailOn.CONVENTION)
            .waivers(WAIVERS)
            .settings(List.of(Server.SNAPSHOT_PIECE))
            .fixed(new Fixed().preVote(true).checkQuorum(true).noOp(true))
            .contract(contract),
        Server::new,
        Main.class.getPackage());
  }
}
