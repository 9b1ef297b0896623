package adapter;

import java.util.List;
import whitewater.Adapter;
import whitewater.Protocol.About;
import whitewater.Protocol.Addition;
import whitewater.Protocol.Bound;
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
              "A new leader replaces its persisted vote with its id as the leader. A node that has"
                  + " persisted a leader grants no vote in that epoch, even after a restart."),
          new Waiver(
              "claims-better-log",
              "A leader that resigns before its first append reports its epoch as the last epoch of"
                  + " its log. It won that epoch, so it has every entry committed up to that"
                  + " epoch."),
          new Waiver(
              "leader-drops-claimed-entry",
              "A candidate that reports an epoch in which it led but appended nothing can win. It"
                  + " never had an entry of that epoch, so it has dropped none."));

  private static final List<Bound> BOUNDS =
      List.of(
          new Bound(
              "leads-without-quorum",
              3,
              "CheckQuorum runs every 1.5 fetch timeouts, so a leader may step down only 3 timeouts"
                  + " after it lost its quorum. It has no lease, and commits nothing meanwhile."));

  private static final List<Addition> ADDED =
      List.of(
          new Addition("shutdown", "0.9"),
          new Addition("write-errors", "0.9"),
          new Addition("late-write-errors", "0.9"),
          new Addition("snapshot-errors", "0.9"),
          new Addition("start-errors", "0.9"));

  private Main() {}

  /** Answers Whitewater's calls. */
  public static void main(String[] args) {
    List<Capability> can =
        List.of(
            Capability.CHANGES,
            Capability.REPORTED_CONFIGURATION,
            Capability.SNAPSHOTS,
            Capability.STEP_DOWN,
            Capability.LOST_MESSAGES,
            Capability.SHUTDOWN,
            Capability.WRITE_ERRORS,
            Capability.LATE_WRITE_ERRORS,
            Capability.SNAPSHOT_ERRORS,
            Capability.START_ERRORS);
    List<Setting> options = List.of(Setting.BATCH_SIZE_MAX);
    Contract contract =
        new Contract()
            .configuration(Contract.Configuration.APPEND)
            .joiners(Contract.Joiners.EMPTY)
            .snapshots(Contract.Snapshots.LIBRARY)
            .rpcTimeout(2);
    Adapter.run(
        new About(5, "Kafka KRaft", "4.4.0", can, options)
            .failOn(About.FailOn.CONVENTION)
            .added(ADDED)
            .waivers(WAIVERS)
            .bounds(BOUNDS)
            .settings(List.of(Server.SNAPSHOT_PIECE))
            .fixed(new Fixed().preVote(true).checkQuorum(true).noOp(true))
            .contract(contract),
        Server::new,
        Main.class.getPackage());
  }
}
