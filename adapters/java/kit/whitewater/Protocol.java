package whitewater;

import com.google.gson.JsonElement;
import com.google.gson.annotations.SerializedName;
import java.util.List;

/** The protocol's calls and answers. Generated from its schema: do not edit. */
public final class Protocol {
  private Protocol() {}

  /** Any call. The fields of other calls are null. */
  public static final class Call {
    public enum Name {
      @SerializedName("hello") HELLO,
      @SerializedName("start") START,
      @SerializedName("stop") STOP,
      @SerializedName("tick") TICK,
      @SerializedName("step") STEP,
      @SerializedName("written") WRITTEN,
      @SerializedName("propose") PROPOSE,
      @SerializedName("read") READ,
      @SerializedName("change") CHANGE,
      @SerializedName("transfer") TRANSFER,
      @SerializedName("campaign") CAMPAIGN,
      @SerializedName("stepDown") STEP_DOWN,
      @SerializedName("forgetLeader") FORGET_LEADER,
      @SerializedName("configure") CONFIGURE,
      @SerializedName("timeout") TIMEOUT,
      @SerializedName("snapshot") SNAPSHOT,
      @SerializedName("compact") COMPACT,
      @SerializedName("delivered") DELIVERED,
      @SerializedName("lost") LOST,
      @SerializedName("unreachable") UNREACHABLE,
      @SerializedName("apply") APPLY,
      @SerializedName("failStorage") FAIL_STORAGE,
      @SerializedName("pause") PAUSE,
      @SerializedName("shutdown") SHUTDOWN,
      @SerializedName("operate") OPERATE,
    }

    public enum Joint {
      @SerializedName("stay") STAY,
      @SerializedName("leave") LEAVE,
    }

    public enum Access {
      @SerializedName("write") WRITE,
      @SerializedName("read") READ,
      @SerializedName("save") SAVE,
      @SerializedName("load") LOAD,
    }

    public enum When {
      @SerializedName("late") LATE,
      @SerializedName("stored") STORED,
    }

    public enum Goroutines {
      @SerializedName("next") NEXT,
      @SerializedName("all") ALL,
      @SerializedName("none") NONE,
    }

    public Name call;

    /** The version of the protocol. */
    public Integer protocol;

    /** The handle by which later calls name this node. Always new. */
    public Integer node;

    /** Its id in configurations, votes and messages. */
    public Integer id;

    /** The seed of all its random choices. Below 2^31. */
    public Integer seed;

    /**
     * The settings of the test. Times are in ticks. Ignore those that {@code hello} did not list.
     */
    public Options options;

    /** A configuration. */
    public Members members;

    /** The stored term; 0 at first. */
    public Long term;

    /** The stored vote, or -1. */
    public Integer vote;

    /** The commit index stored with the last write. */
    public Long commit;

    /** A snapshot, which replaces the start of the log. */
    public Snapshot snapshot;

    public List<Entry> entries;

    /** The last durable {@code write.state}. */
    public String state;

    /**
     * The position of a durable state machine that is ahead of the snapshot. Report only later
     * entries as committed.
     */
    public Applied applied;

    /** A value for each setting in {@code hello}. */
    public List<SettingValue> settings;

    /** The calls {@code pause} that are in effect. */
    public List<Pauses> pauses;

    /**
     * What its clock shows, in ticks, with downtime. Needs {@code choices}, or {@code wantsClock}.
     */
    public Integer clock;

    /** How the node's runtime behaves. Needs {@code wantsChoices}. */
    public Choices choices;

    /** The node is not an initial member, so it must not bootstrap. */
    public Boolean joins;

    /** {@code log} and {@code view} will be shown. It must change nothing else. */
    public Boolean verbose;

    /** {@code stacks} will be shown. It must change nothing else. */
    public Boolean stacks;

    /**
     * The calls {@code failStorage} that are in effect before the library first uses its storage.
     */
    public List<Failing> failing;

    public List<Integer> nodes;

    /** How many ticks, at least 1. */
    public Integer count;

    /** The {@code body} of a message to this node. */
    public JsonElement body;

    /** A command. */
    public String data;

    /** The id of the read, for {@code reads}. */
    public String request;

    /** A leader with a lease may confirm it at once. */
    public Boolean lease;

    /**
     * {@code stay}: enter a joint configuration, even for one member, and stay in it. {@code
     * leave}: end it, and ignore {@code members}.
     */
    public Joint joint;

    /** The next leader. */
    public Integer to;

    /** Skip pre-vote and leader stickiness, as after a TimeoutNow. */
    public Boolean force;

    /** The length of the current election timeout. 0: expired. */
    public Integer ticks;

    /** The last entry to remove. The snapshot covers it. */
    public Long index;

    /** Whether the snapshot-request reached it. */
    public Boolean arrived;

    /**
     * The receiver is down, and its machine refused the connection. Needs {@code choices} in
     * {@code start}, but not {@code lost-messages}.
     */
    public Boolean refused;

    /** The last index that may be applied, or -1 for no limit. */
    public Long limit;

    public Access access;

    /**
     * Delays the error of a {@code write}: report a write, and give the library the error at its
     * {@code written}. With {@code late}, report an empty write, so nothing is stored. With {@code
     * stored}, report the library's write, so it is stored despite the error.
     */
    public When when;

    /** One of {@code places} in {@code hello}. */
    public String place;

    /** Which of them wait there. With {@code none}, those that wait go on. */
    public Goroutines goroutines;

    /** One of {@code operations} in {@code hello}. */
    public String name;

    /** Within its range, or 0 if it takes no number. */
    public Integer value;

    public Call(Name call) {
      this.call = call;
    }
  }

  /**
   * The settings of the test. Times are in ticks. Ignore those that {@code hello} did not list.
   */
  public static final class Options {
    /** The minimum election timeout. */
    public int electionTimeoutTicksMin;

    /** The maximum election timeout. */
    public int electionTimeoutTicksMax;

    /** The heartbeat interval. */
    public int heartbeatTicks;

    /** Use pre-vote. */
    public boolean preVote;

    /** Use check-quorum and leader stickiness. */
    public boolean checkQuorum;

    /** The most bytes of entries in one message. */
    public int batchSizeMax;

    /** The most unacknowledged appends per peer. */
    public int inflightMax;

    /** A new leader appends a no-op. */
    public Boolean noOp;

    /** Use joint consensus instead of single-server changes. */
    public Boolean jointConsensus;

    /** The most entries in one message. */
    public Integer batchEntriesMax;

    /** The most bytes of a snapshot in one message. */
    public Integer snapshotChunkSize;

    /** Serve reads under a leader lease. */
    public Boolean leaseReads;

    /** How much slower a leader's clock may run than a follower's. */
    public Integer leaseDriftPercent;

    public Options(int electionTimeoutTicksMin, int electionTimeoutTicksMax, int heartbeatTicks, boolean preVote, boolean checkQuorum, int batchSizeMax, int inflightMax) {
      this.electionTimeoutTicksMin = electionTimeoutTicksMin;
      this.electionTimeoutTicksMax = electionTimeoutTicksMax;
      this.heartbeatTicks = heartbeatTicks;
      this.preVote = preVote;
      this.checkQuorum = checkQuorum;
      this.batchSizeMax = batchSizeMax;
      this.inflightMax = inflightMax;
    }
  }

  /** A configuration. */
  public static final class Members {
    /** The voters; C-new in a joint configuration. */
    public List<Integer> voters;

    /** C-old in a joint configuration. */
    public List<Integer> outgoing;

    /** The learners, including voters that a joint configuration is demoting. */
    public List<Integer> learners;

    /** The configuration stays joint until a {@code change} has {@code joint: "leave"}. */
    public Boolean staysJoint;

    public Members(List<Integer> voters) {
      this.voters = voters;
    }

    public Members outgoing(List<Integer> outgoing) {
      this.outgoing = outgoing;
      return this;
    }

    public Members learners(List<Integer> learners) {
      this.learners = learners;
      return this;
    }

    public Members staysJoint(boolean staysJoint) {
      this.staysJoint = staysJoint;
      return this;
    }
  }

  /** A snapshot, which replaces the start of the log. */
  public static final class Snapshot {
    /** The last entry that it covers. */
    public long index;

    /** The term of that entry. */
    public long term;

    /** A configuration. */
    public Members members;

    /** The state machine, exactly as Whitewater gave it. */
    public String data;

    /** Anything else that the library stores with it. */
    public String extra;

    public Snapshot(long index, long term, Members members, String data) {
      this.index = index;
      this.term = term;
      this.members = members;
      this.data = data;
    }

    public Snapshot extra(String extra) {
      this.extra = extra;
      return this;
    }
  }

  /**
   * A log entry. A {@code configuration} entry has the resulting {@code members}: always in
   * {@code committed}, and also in {@code write} if configurations take effect on append.
   */
  public static final class Entry {
    public enum Kind {
      @SerializedName("no-op") NO_OP,
      @SerializedName("configuration") CONFIGURATION,
    }

    /** Its position in the log, from 1. */
    public long index;

    /** The term in which it was created. */
    public long term;

    /** Omitted for a command. */
    public Kind kind;

    /** A command exactly as proposed, or else anything that the library needs back. */
    public String data;

    /** A configuration. */
    public Members members;

    public Entry(long index, long term) {
      this.index = index;
      this.term = term;
    }

    public Entry kind(Kind kind) {
      this.kind = kind;
      return this;
    }

    public Entry data(String data) {
      this.data = data;
      return this;
    }

    public Entry members(Members members) {
      this.members = members;
      return this;
    }
  }

  /**
   * The position of a durable state machine that is ahead of the snapshot. Report only later
   * entries as committed.
   */
  public record Applied(long index, Members members) {}

  public record SettingValue(String name, int value) {}

  public record Pauses(String place, Goroutines goroutines) {
    public enum Goroutines {
      @SerializedName("next") NEXT,
      @SerializedName("all") ALL,
      @SerializedName("none") NONE,
    }
  }

  /** How the node's runtime behaves. Needs {@code wantsChoices}. */
  public record Choices(boolean interleavesIo, boolean splitsStreams) {}

  public static final class Failing {
    public enum Access {
      @SerializedName("write") WRITE,
      @SerializedName("read") READ,
      @SerializedName("save") SAVE,
      @SerializedName("load") LOAD,
    }

    public enum When {
      @SerializedName("late") LATE,
      @SerializedName("stored") STORED,
    }

    public Access access;

    /**
     * Delays the error of a {@code write}: report a write, and give the library the error at its
     * {@code written}. With {@code late}, report an empty write, so nothing is stored. With {@code
     * stored}, report the library's write, so it is stored despite the error.
     */
    public When when;

    public Failing(Access access) {
      this.access = access;
    }

    public Failing when(When when) {
      this.when = when;
      return this;
    }
  }

  public enum Report {
    @SerializedName("status") STATUS,
    @SerializedName("messages") MESSAGES,
    @SerializedName("writes") WRITES,
  }

  public record Waiver(String rule, String reason) {}

  public record Bound(String rule, int timeouts, String reason) {}

  public record Places(String name, String where) {}

  public enum ExcludableFault {
    @SerializedName("reordering") REORDERING,
    @SerializedName("duplication") DUPLICATION,
    @SerializedName("mixed-options") MIXED_OPTIONS,
    @SerializedName("disk-faults") DISK_FAULTS,
    @SerializedName("timing-faults") TIMING_FAULTS,
    @SerializedName("crashes") CRASHES,
    @SerializedName("clients") CLIENTS,
  }

  /** The library's fault model. It limits the faults of random runs, and never the rules. */
  public static final class Model {
    /** Faults that the library's manual rules out. */
    public List<ExcludableFault> excludes;

    /** The allowed numbers of initial voters. Default: all. */
    public List<Integer> clusterSizes;

    /**
     * The shortest election timeout with which it works if a message takes one tick. Above 10,
     * each tick of a test is several ticks of the adapter.
     */
    public Integer electionTimeoutTicksMin;

    public Model() {}

    public Model excludes(List<ExcludableFault> excludes) {
      this.excludes = excludes;
      return this;
    }

    public Model clusterSizes(List<Integer> clusterSizes) {
      this.clusterSizes = clusterSizes;
      return this;
    }

    public Model electionTimeoutTicksMin(int electionTimeoutTicksMin) {
      this.electionTimeoutTicksMin = electionTimeoutTicksMin;
      return this;
    }
  }

  public enum Capability {
    @SerializedName("campaign") CAMPAIGN,
    @SerializedName("timeouts") TIMEOUTS,
    @SerializedName("changes") CHANGES,
    @SerializedName("joint-consensus") JOINT_CONSENSUS,
    @SerializedName("learners") LEARNERS,
    @SerializedName("transfer") TRANSFER,
    @SerializedName("reads") READS,
    @SerializedName("snapshots") SNAPSHOTS,
    @SerializedName("concurrent-writes") CONCURRENT_WRITES,
    @SerializedName("progress") PROGRESS,
    @SerializedName("forced-campaigns") FORCED_CAMPAIGNS,
    @SerializedName("step-down") STEP_DOWN,
    @SerializedName("forget-leader") FORGET_LEADER,
    @SerializedName("lease-reads") LEASE_READS,
    @SerializedName("changing-options") CHANGING_OPTIONS,
    @SerializedName("exact-leader") EXACT_LEADER,
    @SerializedName("exact-snapshots") EXACT_SNAPSHOTS,
    @SerializedName("stalled-disks") STALLED_DISKS,
    @SerializedName("probing-heartbeats") PROBING_HEARTBEATS,
    @SerializedName("prompt-answers") PROMPT_ANSWERS,
    @SerializedName("steady-quorum-checks") STEADY_QUORUM_CHECKS,
    @SerializedName("lost-messages") LOST_MESSAGES,
    @SerializedName("explicit-joint") EXPLICIT_JOINT,
    @SerializedName("slow-apply") SLOW_APPLY,
    @SerializedName("durable-state-machine") DURABLE_STATE_MACHINE,
    @SerializedName("write-errors") WRITE_ERRORS,
    @SerializedName("read-errors") READ_ERRORS,
    @SerializedName("unreachable-peers") UNREACHABLE_PEERS,
    @SerializedName("aborted-transfers") ABORTED_TRANSFERS,
    @SerializedName("late-write-errors") LATE_WRITE_ERRORS,
    @SerializedName("snapshot-errors") SNAPSHOT_ERRORS,
    @SerializedName("shutdown") SHUTDOWN,
    @SerializedName("start-errors") START_ERRORS,
    @SerializedName("reported-configuration") REPORTED_CONFIGURATION,
  }

  public enum Setting {
    @SerializedName("electionTimeoutTicksMax") ELECTION_TIMEOUT_TICKS_MAX,
    @SerializedName("preVote") PRE_VOTE,
    @SerializedName("checkQuorum") CHECK_QUORUM,
    @SerializedName("batchSizeMax") BATCH_SIZE_MAX,
    @SerializedName("inflightMax") INFLIGHT_MAX,
    @SerializedName("noOp") NO_OP,
    @SerializedName("jointConsensus") JOINT_CONSENSUS,
    @SerializedName("batchEntriesMax") BATCH_ENTRIES_MAX,
    @SerializedName("snapshotChunkSize") SNAPSHOT_CHUNK_SIZE,
    @SerializedName("leaseReads") LEASE_READS,
    @SerializedName("leaseDriftPercent") LEASE_DRIFT_PERCENT,
  }

  public static final class SettingRange {
    /** Letters and digits, such as {@code asyncWrites}. */
    public String name;

    /** The lowest value. A switch goes from 0 to 1. */
    public int min;

    /** The highest value. */
    public int max;

    /** The default value. */
    public int usual;

    /** All nodes must have the same value, for the life of the cluster. */
    public Boolean shared;

    /** Only scenarios change it. Random runs keep the default. */
    public Boolean scripted;

    public SettingRange(String name, int min, int max, int usual) {
      this.name = name;
      this.min = min;
      this.max = max;
      this.usual = usual;
    }

    public SettingRange shared(boolean shared) {
      this.shared = shared;
      return this;
    }

    public SettingRange scripted(boolean scripted) {
      this.scripted = scripted;
      return this;
    }
  }

  /** The values of options that cannot be changed. */
  public static final class Fixed {
    /** Default: off. */
    public Boolean preVote;

    /** Default: off. */
    public Boolean checkQuorum;

    /**
     * Whether a new leader appends a no-op. Default: on. If declared {@code true}, each term of a
     * test's initial logs also begins with a no-op.
     */
    public Boolean noOp;

    /** Whether even a change of one voter is joint. Default: off. */
    public Boolean jointConsensus;

    public Fixed() {}

    public Fixed preVote(boolean preVote) {
      this.preVote = preVote;
      return this;
    }

    public Fixed checkQuorum(boolean checkQuorum) {
      this.checkQuorum = checkQuorum;
      return this;
    }

    public Fixed noOp(boolean noOp) {
      this.noOp = noOp;
      return this;
    }

    public Fixed jointConsensus(boolean jointConsensus) {
      this.jointConsensus = jointConsensus;
      return this;
    }
  }

  /** Design choices that Raft leaves open, which the checks follow. */
  public static final class Contract {
    public enum Configuration {
      @SerializedName("append") APPEND,
      @SerializedName("apply") APPLY,
    }

    public enum Applies {
      @SerializedName("after-write") AFTER_WRITE,
      @SerializedName("during-write") DURING_WRITE,
    }

    public enum RemovedLeader {
      @SerializedName("steps-down") STEPS_DOWN,
      @SerializedName("steps-down-later") STEPS_DOWN_LATER,
      @SerializedName("keeps-leading") KEEPS_LEADING,
    }

    public enum RemovedNodes {
      @SerializedName("not-told") NOT_TOLD,
      @SerializedName("told") TOLD,
      @SerializedName("stopped-by-host") STOPPED_BY_HOST,
    }

    public enum Ids {
      @SerializedName("reusable") REUSABLE,
      @SerializedName("never-reused") NEVER_REUSED,
    }

    public enum Demotions {
      @SerializedName("possible") POSSIBLE,
      @SerializedName("impossible") IMPOSSIBLE,
    }

    public enum CommitQuorum {
      @SerializedName("majority") MAJORITY,
      @SerializedName("half") HALF,
    }

    public enum Joiners {
      @SerializedName("first-members") FIRST_MEMBERS,
      @SerializedName("empty") EMPTY,
    }

    public enum FirstEntry {
      @SerializedName("none") NONE,
      @SerializedName("members") MEMBERS,
    }

    public enum FirstLeader {
      @SerializedName("elected") ELECTED,
      @SerializedName("founder") FOUNDER,
    }

    public enum Snapshots {
      @SerializedName("host") HOST,
      @SerializedName("library") LIBRARY,
    }

    public enum Terms {
      @SerializedName("plain") PLAIN,
      @SerializedName("mapped") MAPPED,
    }

    /** When a configuration takes effect. Default {@code apply}. */
    public Configuration configuration;

    /**
     * Whether a node may apply entries that it is still writing. Default {@code after-write}.
     */
    public Applies applies;

    /**
     * What a leader does once its removal is committed. If it keeps leading, Whitewater stops it.
     * Default {@code steps-down}.
     */
    public RemovedLeader removedLeader;

    /**
     * Whether a leader replicates to a removed node until the node learns of its removal. {@code
     * stopped-by-host}: it does not, and the library's manual tells the host to stop that node.
     * Default {@code not-told}.
     */
    public RemovedNodes removedNodes;

    /** Whether a removed node can be added again. Default {@code reusable}. */
    public Ids ids;

    /** Whether a voter can become a learner. Default {@code possible}. */
    public Demotions demotions;

    /**
     * With {@code half}, 2 of 4 voters commit, while an election needs 3. Default {@code
     * majority}.
     */
    public CommitQuorum commitQuorum;

    /**
     * Whether a joining node starts with the initial configuration. Default {@code first-members},
     * or {@code empty} with a {@code firstEntry}.
     */
    public Joiners joiners;

    /**
     * With {@code members}, each initial node bootstraps by writing a {@code configuration} entry
     * at index 1, in its first answer to {@code start}. Default {@code none}.
     */
    public FirstEntry firstEntry;

    /**
     * With {@code founder}, the initial voter with the lowest id leads term 1 without votes when
     * it starts with an empty disk. No other node may win that term. Default {@code elected}.
     */
    public FirstLeader firstLeader;

    /** Who decides when to take a snapshot and to compact. Default {@code host}. */
    public Snapshots snapshots;

    /**
     * With {@code mapped}, a term of the library can have several leaders, and the adapter reports
     * a separate term for each. Default {@code plain}.
     */
    public Terms terms;

    /**
     * If a node sends a peer one request at a time: its longest wait for a response, with
     * back-off, in minimum election timeouts, rounded up.
     */
    public Integer rpcTimeout;

    /**
     * If the library ignores {@code heartbeatTicks}: the fewest heartbeats per minimum election
     * timeout.
     */
    public Integer heartbeatsPerTimeout;

    public Contract() {}

    public Contract configuration(Configuration configuration) {
      this.configuration = configuration;
      return this;
    }

    public Contract applies(Applies applies) {
      this.applies = applies;
      return this;
    }

    public Contract removedLeader(RemovedLeader removedLeader) {
      this.removedLeader = removedLeader;
      return this;
    }

    public Contract removedNodes(RemovedNodes removedNodes) {
      this.removedNodes = removedNodes;
      return this;
    }

    public Contract ids(Ids ids) {
      this.ids = ids;
      return this;
    }

    public Contract demotions(Demotions demotions) {
      this.demotions = demotions;
      return this;
    }

    public Contract commitQuorum(CommitQuorum commitQuorum) {
      this.commitQuorum = commitQuorum;
      return this;
    }

    public Contract joiners(Joiners joiners) {
      this.joiners = joiners;
      return this;
    }

    public Contract firstEntry(FirstEntry firstEntry) {
      this.firstEntry = firstEntry;
      return this;
    }

    public Contract firstLeader(FirstLeader firstLeader) {
      this.firstLeader = firstLeader;
      return this;
    }

    public Contract snapshots(Snapshots snapshots) {
      this.snapshots = snapshots;
      return this;
    }

    public Contract terms(Terms terms) {
      this.terms = terms;
      return this;
    }

    public Contract rpcTimeout(int rpcTimeout) {
      this.rpcTimeout = rpcTimeout;
      return this;
    }

    public Contract heartbeatsPerTimeout(int heartbeatsPerTimeout) {
      this.heartbeatsPerTimeout = heartbeatsPerTimeout;
      return this;
    }
  }

  public static final class Operation {
    /** Letters and digits, such as {@code reloadConfig}. */
    public String name;

    /** The lowest value of its number. Default 0. */
    public Integer min;

    /** The highest value. Without it, the operation takes no number. */
    public Integer max;

    /** Only scenarios call it, and random runs do not. */
    public Boolean scripted;

    public Operation(String name) {
      this.name = name;
    }

    public Operation min(int min) {
      this.min = min;
      return this;
    }

    public Operation max(int max) {
      this.max = max;
      return this;
    }

    public Operation scripted(boolean scripted) {
      this.scripted = scripted;
      return this;
    }
  }

  public record Addition(String name, String edition) {}

  /** The answer to {@code hello}. */
  public static final class About {
    public enum FailOn {
      @SerializedName("outcome") OUTCOME,
      @SerializedName("act") ACT,
      @SerializedName("convention") CONVENTION,
    }

    public enum WriteOrder {
      @SerializedName("atomic") ATOMIC,
      @SerializedName("entries-first") ENTRIES_FIRST,
      @SerializedName("state-first") STATE_FIRST,
      @SerializedName("any") ANY,
    }

    /** The version of the protocol, which is 5. Older adapters name a lower one. */
    public int protocol;

    /** The name of the library, such as {@code etcd raft}. */
    public String name;

    /** Its exact version. */
    public String version;

    /** What the adapter reports beyond a black box. Default: all three. */
    public List<Report> reports;

    /**
     * The weakest evidence that fails a test, unless {@code --fail-on} is given. Default {@code
     * act}.
     */
    public FailOn failOn;

    /** Rules that the library breaks safely, each with the reason. */
    public List<Waiver> waivers;

    /** Timing rules for which the library needs longer. They fail after that. */
    public List<Bound> bounds;

    /**
     * Where {@code pause} can pause goroutines. The kits for {@code lab} and for Go servers list
     * them.
     */
    public List<Places> places;

    /** The library reads the time of day, so {@code start} should have {@code clock}. */
    public Boolean wantsClock;

    /**
     * The adapter simulates a server's sockets and files, so {@code start} should have {@code
     * choices}.
     */
    public Boolean wantsChoices;

    /** The library's fault model. It limits the faults of random runs, and never the rules. */
    public Model model;

    /** Its capabilities. Tests that need others are skipped. */
    public List<Capability> can;

    /**
     * The options that it supports, besides {@code electionTimeoutTicksMin} and {@code
     * heartbeatTicks}.
     */
    public List<Setting> options;

    /** The library's own settings. Tests choose them, and random runs vary them. */
    public List<SettingRange> settings;

    /** The order in which a host may store the parts of one write. Default {@code atomic}. */
    public WriteOrder writeOrder;

    /** The values of options that cannot be changed. */
    public Fixed fixed;

    /** Design choices that Raft leaves open, which the checks follow. */
    public Contract contract;

    /**
     * What makes syncs that the adapter cannot see, such as {@code RocksDB}. Durability is then
     * not checked.
     */
    public String unseenSyncs;

    /** The library's own calls, which tests make with {@code operate}. */
    public List<Operation> operations;

    /** What random runs of earlier editions leave out. */
    public List<Addition> added;

    /**
     * The library requires that all nodes' snapshots at one index have the same {@code data}.
     */
    public Boolean identicalSnapshots;

    public About(int protocol, String name, String version, List<Capability> can, List<Setting> options) {
      this.protocol = protocol;
      this.name = name;
      this.version = version;
      this.can = can;
      this.options = options;
    }

    public About reports(List<Report> reports) {
      this.reports = reports;
      return this;
    }

    public About failOn(FailOn failOn) {
      this.failOn = failOn;
      return this;
    }

    public About waivers(List<Waiver> waivers) {
      this.waivers = waivers;
      return this;
    }

    public About bounds(List<Bound> bounds) {
      this.bounds = bounds;
      return this;
    }

    public About places(List<Places> places) {
      this.places = places;
      return this;
    }

    public About wantsClock(boolean wantsClock) {
      this.wantsClock = wantsClock;
      return this;
    }

    public About wantsChoices(boolean wantsChoices) {
      this.wantsChoices = wantsChoices;
      return this;
    }

    public About model(Model model) {
      this.model = model;
      return this;
    }

    public About settings(List<SettingRange> settings) {
      this.settings = settings;
      return this;
    }

    public About writeOrder(WriteOrder writeOrder) {
      this.writeOrder = writeOrder;
      return this;
    }

    public About fixed(Fixed fixed) {
      this.fixed = fixed;
      return this;
    }

    public About contract(Contract contract) {
      this.contract = contract;
      return this;
    }

    public About unseenSyncs(String unseenSyncs) {
      this.unseenSyncs = unseenSyncs;
      return this;
    }

    public About operations(List<Operation> operations) {
      this.operations = operations;
      return this;
    }

    public About added(List<Addition> added) {
      this.added = added;
      return this;
    }

    public About identicalSnapshots(boolean identicalSnapshots) {
      this.identicalSnapshots = identicalSnapshots;
      return this;
    }
  }

  public enum Role {
    @SerializedName("follower") FOLLOWER,
    @SerializedName("pre-candidate") PRE_CANDIDATE,
    @SerializedName("candidate") CANDIDATE,
    @SerializedName("leader") LEADER,
  }

  /**
   * A node's Raft state. Report it in the answer to {@code start}, and after each change. With
   * {@code reported-configuration}, {@code members} is the configuration that the node uses.
   */
  public record Status(Role role, long term, int vote, int leader, long commit, Members members) {
    public Status(Role role, long term, int vote, int leader, long commit) {
      this(role, term, vote, leader, commit, null);
    }

    public Status members(Members members) {
      return new Status(role, term, vote, leader, commit, members);
    }
  }

  /**
   * A disk write, which Whitewater confirms with {@code written}. A new commit index needs no
   * write: it is stored with the next one.
   */
  public static final class Write {
    /** They replace the log from their first index on. */
    public List<Entry> entries;

    /** A snapshot, which replaces the start of the log. */
    public Snapshot snapshot;

    /** The received {@code snapshot} does not replace the log. */
    public Boolean keepsLog;

    /** An offered snapshot that the library now stores. */
    public Snapshot taken;

    /** Removes the entries from this index on. */
    public Long truncate;

    /** Removes the entries up to this index. A snapshot must cover them. */
    public Long compact;

    /** The stored term. Default: that of the latest status. */
    public Long term;

    /** The stored vote, or -1. Default: that of the latest status. */
    public Integer vote;

    /** Anything else to store. It replaces the previous {@code state}. */
    public String state;

    /**
     * If {@code reports} lacks {@code writes}: {@code state} as it is when only a part of this
     * write is on disk. The node restarts with it after a crash that comes while this is the
     * oldest pending write.
     */
    public String partialState;

    /** It leaves the log and the state machine in memory as they are. */
    public Boolean diskOnly;

    public Write() {}

    public Write entries(List<Entry> entries) {
      this.entries = entries;
      return this;
    }

    public Write snapshot(Snapshot snapshot) {
      this.snapshot = snapshot;
      return this;
    }

    public Write keepsLog(boolean keepsLog) {
      this.keepsLog = keepsLog;
      return this;
    }

    public Write taken(Snapshot taken) {
      this.taken = taken;
      return this;
    }

    public Write truncate(long truncate) {
      this.truncate = truncate;
      return this;
    }

    public Write compact(long compact) {
      this.compact = compact;
      return this;
    }

    public Write term(long term) {
      this.term = term;
      return this;
    }

    public Write vote(int vote) {
      this.vote = vote;
      return this;
    }

    public Write state(String state) {
      this.state = state;
      return this;
    }

    public Write partialState(String partialState) {
      this.partialState = partialState;
      return this;
    }

    public Write diskOnly(boolean diskOnly) {
      this.diskOnly = diskOnly;
      return this;
    }
  }

  public enum MessageKind {
    @SerializedName("pre-vote-request") PRE_VOTE_REQUEST,
    @SerializedName("pre-vote-response") PRE_VOTE_RESPONSE,
    @SerializedName("vote-request") VOTE_REQUEST,
    @SerializedName("vote-response") VOTE_RESPONSE,
    @SerializedName("append-request") APPEND_REQUEST,
    @SerializedName("append-response") APPEND_RESPONSE,
    @SerializedName("snapshot-request") SNAPSHOT_REQUEST,
    @SerializedName("snapshot-response") SNAPSHOT_RESPONSE,
    @SerializedName("timeout-now") TIMEOUT_NOW,
    @SerializedName("read-request") READ_REQUEST,
    @SerializedName("read-response") READ_RESPONSE,
    @SerializedName("other") OTHER,
  }

  /**
   * A message to another node. Everything but {@code to} and {@code body} is for checks and
   * diagrams.
   */
  public static final class Message {
    /**
     * A heartbeat is an append-request, and a message that Raft does not have is {@code other}.
     */
    public MessageKind kind;

    /** The receiver. */
    public int to;

    /** The term it carries. */
    public long term;

    /**
     * vote-request: lastLogIndex. append-request: prevLogIndex. append-response: the last matching
     * index, or the rejected index. snapshot-request: lastIncludedIndex.
     */
    public Long index;

    /** The term of the entry at {@code index}. */
    public Long logTerm;

    /** append-request: the number of entries. */
    public Integer entries;

    /** append-request: leaderCommit. */
    public Long commit;

    /** Whether a response is a rejection. */
    public Boolean refused;

    /** vote-request: whether a leadership transfer caused it. */
    public Boolean forced;

    /**
     * append-response: {@code index} and {@code logTerm} only name the last entry, which is an
     * acknowledgement if the leader has that entry.
     */
    public Boolean logEnd;

    /** other: the library's name for it. */
    public String name;

    /** The message itself, such as JSON or base64. The receiver gets it unchanged. */
    public JsonElement body;

    public Message(MessageKind kind, int to, long term, JsonElement body) {
      this.kind = kind;
      this.to = to;
      this.term = term;
      this.body = body;
    }

    public Message index(long index) {
      this.index = index;
      return this;
    }

    public Message logTerm(long logTerm) {
      this.logTerm = logTerm;
      return this;
    }

    public Message entries(int entries) {
      this.entries = entries;
      return this;
    }

    public Message commit(long commit) {
      this.commit = commit;
      return this;
    }

    public Message refused(boolean refused) {
      this.refused = refused;
      return this;
    }

    public Message forced(boolean forced) {
      this.forced = forced;
      return this;
    }

    public Message logEnd(boolean logEnd) {
      this.logEnd = logEnd;
      return this;
    }

    public Message name(String name) {
      this.name = name;
      return this;
    }
  }

  public record Read(String request, long index) {}

  public record Failed(Name call, String request, String why) {
    public enum Name {
      @SerializedName("propose") PROPOSE,
      @SerializedName("read") READ,
      @SerializedName("change") CHANGE,
    }
  }

  public record Progress(int id, long match, long next) {}

  public record Frame(String function, String file, int line) {}

  /** Where the library was when it called the adapter, or panicked. */
  public record Stack(At at, List<Frame> frames) {
    public enum At {
      @SerializedName("send") SEND,
      @SerializedName("store") STORE,
      @SerializedName("apply") APPLY,
      @SerializedName("panic") PANIC,
    }
  }

  public record Paused(String place, String where, boolean waits) {}

  /** The parts of a {@code panic} that the adapter itself has detected. */
  public static final class Diagnosis {
    /** Such as {@code deadlock}. */
    public String kind;

    /** What is wrong, without the kind. */
    public String message;

    /** Such as {@code raft.go:12}. */
    public String place;

    public Diagnosis(String kind, String message) {
      this.kind = kind;
      this.message = message;
    }

    public Diagnosis place(String place) {
      this.place = place;
      return this;
    }
  }

  /** Like a write, but only in memory. */
  public static final class MemoryChange {
    /** They replace the log from their first index on. */
    public List<Entry> entries;

    /** A snapshot, which replaces the start of the log. */
    public Snapshot snapshot;

    /** The received {@code snapshot} does not replace the log. */
    public Boolean keepsLog;

    /** Removes the entries from this index on. */
    public Long truncate;

    /** Removes the entries up to this index. A snapshot must cover them. */
    public Long compact;

    public MemoryChange() {}

    public MemoryChange entries(List<Entry> entries) {
      this.entries = entries;
      return this;
    }

    public MemoryChange snapshot(Snapshot snapshot) {
      this.snapshot = snapshot;
      return this;
    }

    public MemoryChange keepsLog(boolean keepsLog) {
      this.keepsLog = keepsLog;
      return this;
    }

    public MemoryChange truncate(long truncate) {
      this.truncate = truncate;
      return this;
    }

    public MemoryChange compact(long compact) {
      this.compact = compact;
      return this;
    }
  }

  /** A committed configuration that the node uses before it applies its entry again. */
  public record StoredMembers(long index, Members members) {}

  /** The library's shutdown has returned. Report it again whenever {@code open} changes. */
  public record ShutDown(int open) {}

  public record Raised(Access access) {
    public enum Access {
      @SerializedName("write") WRITE,
      @SerializedName("read") READ,
      @SerializedName("save") SAVE,
      @SerializedName("load") LOAD,
    }
  }

  public record OwnValue(String name, String value) {}

  public static final class Returned {
    /** The {@code request} of the call {@code operate}. */
    public String request;

    /** The library's error, if the operation has failed. */
    public String error;

    public Returned(String request) {
      this.request = request;
    }

    public Returned error(String error) {
      this.error = error;
      return this;
    }
  }

  public static final class Violation {
    /** Up to 60 small letters, digits and hyphens, such as {@code applies-in-order}. */
    public String rule;

    /** What is wrong. */
    public String message;

    /** Where it was noticed, innermost first, with the adapter's frames. */
    public List<Frame> frames;

    public Violation(String rule, String message) {
      this.rule = rule;
      this.message = message;
    }

    public Violation frames(List<Frame> frames) {
      this.frames = frames;
      return this;
    }
  }

  /** The library's output. Omit empty fields. */
  public static final class Output {
    /** Set by the kit. */
    public Integer node;

    /**
     * A node's Raft state. Report it in the answer to {@code start}, and after each change. With
     * {@code reported-configuration}, {@code members} is the configuration that the node uses.
     */
    public Status status;

    /**
     * Replaces {@code status} if its commit index and {@code committed} hold only once all pending
     * writes are durable.
     */
    public Status statusAfterWrite;

    /**
     * A disk write, which Whitewater confirms with {@code written}. A new commit index needs no
     * write: it is stored with the next one.
     */
    public Write write;

    /** Messages to send now. */
    public List<Message> messages;

    /** Messages to send once all pending writes are durable, including any in this answer. */
    public List<Message> messagesAfterWrite;

    /** Entries to apply now, in order, each once. */
    public List<Entry> committed;

    /**
     * If {@code reports} lacks {@code writes}: the commands that the library applies now, in
     * order.
     */
    public List<String> applied;

    /**
     * If {@code reports} lacks {@code writes}: all commands in a snapshot that the library has
     * loaded. {@code applied} follows them.
     */
    public List<String> restored;

    /**
     * The {@code data} of each {@code propose} that the library now reports to its client as
     * committed.
     */
    public List<String> confirmed;

    /** Confirmed reads, each with its ReadIndex. */
    public List<Read> reads;

    /**
     * Earlier calls that the library now rejects, and that never take effect. Omit those whose
     * outcome is unknown.
     */
    public List<Failed> failed;

    /** A leader's matchIndex and nextIndex for each peer. Report all whenever one changes. */
    public List<Progress> progress;

    /** The library asks for a snapshot. The call {@code snapshot} follows. */
    public Boolean wantsSnapshot;

    /** The leader has aborted a transfer, and still leads. */
    public Boolean transferAborted;

    /**
     * Why the library shuts the node down: after an error from {@code failStorage}, or after its
     * removal.
     */
    public String stopped;

    /**
     * Lines that the node has logged or printed. Whitewater reads them even if the answer has
     * {@code panic}.
     */
    public List<String> log;

    /** The library's own description of its state, if it has changed. */
    public String view;

    /**
     * Why the library rejected the call, without changing anything. If it rejects {@code start},
     * the test is skipped, or fails if a member cannot restart.
     */
    public String refused;

    /** The message of the library's panic or exception. Whitewater stops the node. */
    public String panic;

    /** The message, file and line of a failure in the adapter's own code. */
    public String adapterError;

    /**
     * The library's stack at a {@code panic}, and others if {@code start} had {@code stacks}.
     */
    public List<Stack> stacks;

    /** Goroutines that begin to wait at a place, or go on. */
    public List<Paused> paused;

    /** The parts of a {@code panic} that the adapter itself has detected. */
    public Diagnosis diagnosis;

    /** Changes that leave the disk as it is, in order, and before {@code write}. */
    public List<MemoryChange> memory;

    /** A committed configuration that the node uses before it applies its entry again. */
    public StoredMembers storedMembers;

    /** The library's shutdown has returned. Report it again whenever {@code open} changes. */
    public ShutDown shutDown;

    /**
     * The errors from {@code failStorage} that have reached the library. Whitewater reads them
     * even if the answer has {@code stopped}.
     */
    public List<Raised> raised;

    /**
     * Values that conditions read as {@code NODE.own.NAME}. Each holds until its name is reported
     * again.
     */
    public List<OwnValue> own;

    /** Operations that have ended. One that is {@code refused} has ended too. */
    public List<Returned> returned;

    /**
     * The adapter's own rules that the node has broken. Reports put {@code adapter-} before each
     * name.
     */
    public List<Violation> violations;

    public Output() {}
  }

  /** The answer to {@code tick}. */
  public static final class TickAnswer {
    /** How many ticks passed. */
    public int ticks;

    /** The output of each node that has any, after the last tick. */
    public List<Output> outputs;

    public TickAnswer(int ticks) {
      this.ticks = ticks;
    }

    public TickAnswer outputs(List<Output> outputs) {
      this.outputs = outputs;
      return this;
    }
  }
}
