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
    }

    public enum Joint {
      @SerializedName("stay") STAY,
      @SerializedName("leave") LEAVE,
    }

    public enum Access {
      @SerializedName("write") WRITE,
      @SerializedName("read") READ,
    }

    public Name call;

    /** The newest version of the protocol that Whitewater speaks. */
    public Integer protocol;

    /** The number by which later calls name this node. Always a new one. */
    public Integer node;

    /** Its number in the cluster, by which members and messages name it. */
    public Integer id;

    /** All random choices of this node must follow from it. Below 2^31. */
    public Integer seed;

    /**
     * The settings of the test. Times are in ticks. Ignore those that {@code hello} did not list.
     */
    public Options options;

    /** The members of the cluster, by their numbers. */
    public Members members;

    /** The term on its disk; 0 at first. */
    public Long term;

    /** The vote on its disk, or -1. */
    public Integer vote;

    /** The commit index that was stored with the last write. */
    public Long commit;

    /** A snapshot, which replaces the start of the log. */
    public Snapshot snapshot;

    public List<Entry> entries;

    /** The last {@code write.state} that became durable. */
    public String state;

    /** The state machine is durable and ahead of the snapshot. Hand out only later entries. */
    public Applied applied;

    /** A value for each of the {@code settings} in {@code hello}. */
    public List<SettingValue> settings;

    /** It is not one of the nodes that the cluster began with, so it must not bootstrap. */
    public Boolean joins;

    /**
     * The run is traced, so {@code log} and {@code view} will be shown. It must change nothing
     * else.
     */
    public Boolean verbose;

    public List<Integer> nodes;

    /** How many ticks, at least 1. */
    public Integer count;

    /** The {@code body} of a message to this node. */
    public JsonElement body;

    /** A command. */
    public String data;

    /**
     * Names the read, and comes back in {@code reads}. The call may be repeated until the read is
     * confirmed.
     */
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

    /** Without a pre-vote, and as after a transfer: voters that follow a leader answer, too. */
    public Boolean force;

    /** The length of the present election timeout. 0: expired. */
    public Integer ticks;

    /** The last entry to remove. The snapshot covers it. */
    public Long index;

    /** Whether the snapshot-request reached it. */
    public Boolean arrived;

    /** The last index that may be applied, or -1 for no limit. */
    public Long limit;

    public Access access;

    public Call(Name call) {
      this.call = call;
    }
  }

  /**
   * The settings of the test. Times are in ticks. Ignore those that {@code hello} did not list.
   */
  public static final class Options {
    /** The shortest time without a leader before an election. */
    public int electionTimeoutTicksMin;

    /** The longest. */
    public int electionTimeoutTicksMax;

    /** The longest silence of a leader. */
    public int heartbeatTicks;

    /** Ask whether it could win before raising the term. */
    public boolean preVote;

    /** A leader without a quorum steps down, and its followers ignore candidates. */
    public boolean checkQuorum;

    /** The most bytes of entries in one message. */
    public int batchSizeMax;

    /** The most unanswered messages with entries per peer. */
    public int inflightMax;

    /** A new leader appends an empty entry. */
    public Boolean noOp;

    /** Voters change by joint consensus. If off, one at a time. */
    public Boolean jointConsensus;

    /** The most entries in one message. */
    public Integer batchEntriesMax;

    /** The most bytes of a snapshot in one message. */
    public Integer snapshotChunkSize;

    /** A leader keeps a lease for reads. */
    public Boolean leaseReads;

    /** How much slower its clock may run than a follower's. */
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

  /** The members of the cluster, by their numbers. */
  public static final class Members {
    /** The voters. During a joint change, those of the new configuration. */
    public List<Integer> voters;

    /** During a joint change, the voters of the old configuration. */
    public List<Integer> outgoing;

    /**
     * Members that receive the log but do not vote. During a joint change, also voters that are
     * becoming learners.
     */
    public List<Integer> learners;

    /** These joint members stay until a {@code change} has {@code joint: "leave"}. */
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

    /** The members of the cluster, by their numbers. */
    public Members members;

    /** The state of the state machine, exactly as Whitewater gave it. */
    public String data;

    /** Anything else that the library stores with it. It comes back in {@code start}. */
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
   * A log entry. A {@code configuration} entry has the {@code members} that it leads to: always
   * in {@code committed}, and also in {@code write} if they count once appended.
   */
  public static final class Entry {
    public enum Kind {
      @SerializedName("no-op") NO_OP,
      @SerializedName("configuration") CONFIGURATION,
    }

    /** Its position in the log, from 1. */
    public long index;

    /** The term of the leader that made it. */
    public long term;

    /** Left out if it holds a command. */
    public Kind kind;

    /**
     * For a command, exactly the text that was proposed. Otherwise anything the implementation
     * needs to get back, such as base64.
     */
    public String data;

    /** The members of the cluster, by their numbers. */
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

  /** The state machine is durable and ahead of the snapshot. Hand out only later entries. */
  public record Applied(long index, Members members) {}

  public record SettingValue(String name, int value) {}

  public enum Report {
    @SerializedName("status") STATUS,
    @SerializedName("messages") MESSAGES,
    @SerializedName("writes") WRITES,
  }

  public record Waiver(String rule, String reason) {}

  public enum ExcludableFault {
    @SerializedName("reordering") REORDERING,
    @SerializedName("duplication") DUPLICATION,
    @SerializedName("mixed-options") MIXED_OPTIONS,
    @SerializedName("disk-faults") DISK_FAULTS,
    @SerializedName("timing-faults") TIMING_FAULTS,
    @SerializedName("crashes") CRASHES,
    @SerializedName("clients") CLIENTS,
  }

  /**
   * What the library is made to bear. It limits the faults of random runs, and never the rules.
   */
  public static final class Model {
    /** Faults that the library's manual rules out. */
    public List<ExcludableFault> excludes;

    /** The numbers of voters with which a cluster may start. Default: all. */
    public List<Integer> clusterSizes;

    public Model() {}

    public Model excludes(List<ExcludableFault> excludes) {
      this.excludes = excludes;
      return this;
    }

    public Model clusterSizes(List<Integer> clusterSizes) {
      this.clusterSizes = clusterSizes;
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

    /** The value unless a test chooses one. */
    public int usual;

    /** All nodes must have the same value, for the life of the cluster. */
    public Boolean shared;

    /** Only scenarios choose it. Random runs keep the usual value. */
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

  /** Settings that are not in {@code options}, because they are always like this. */
  public static final class Fixed {
    /** Default: off. */
    public Boolean preVote;

    /** Default: off. */
    public Boolean checkQuorum;

    /**
     * Whether a new leader appends an empty entry. Default: on. If you declare {@code true}, the
     * terms of made-up logs begin with one too.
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

  /** Choices that Raft leaves open. They decide what the checks may expect. */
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

    public enum Snapshots {
      @SerializedName("host") HOST,
      @SerializedName("library") LIBRARY,
    }

    public enum Terms {
      @SerializedName("plain") PLAIN,
      @SerializedName("mapped") MAPPED,
    }

    /**
     * When new members count: as soon as their entry is in the log, or once it is applied. Default
     * {@code apply}.
     */
    public Configuration configuration;

    /**
     * Whether entries may be handed out in {@code committed} while this node is still writing
     * them. Default {@code after-write}.
     */
    public Applies applies;

    /**
     * What a leader does once its own removal is committed. If it keeps leading, Whitewater stops
     * it, as its host would. Default {@code steps-down}.
     */
    public RemovedLeader removedLeader;

    /**
     * Whether a leader goes on replicating to a removed node until that knows of its removal.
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
     * Whether a node that joins starts with the first members, or with none. Default {@code
     * first-members}, or {@code empty} with a {@code firstEntry}.
     */
    public Joiners joiners;

    /**
     * With {@code members}, each of the first nodes writes a {@code configuration} entry with
     * index 1 in its first answer to {@code start}. Default {@code none}.
     */
    public FirstEntry firstEntry;

    /**
     * With {@code library}, the calls {@code snapshot} and {@code compact} are offers, and only
     * {@code write.taken} and {@code write.compact} change the disk. Default {@code host}.
     */
    public Snapshots snapshots;

    /**
     * With {@code mapped}, a term of the library can have several leaders, and each gets a term of
     * its own here. Default {@code plain}.
     */
    public Terms terms;

    /**
     * Only if a node waits for a response before it sends that peer the next request: the longest
     * wait, including any back-off, in shortest election timeouts, rounded up.
     */
    public Integer rpcTimeout;

    /**
     * Only if the library ignores {@code heartbeatTicks}: the fewest heartbeats in a shortest
     * election timeout.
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

    /** The version that the adapter was written for. */
    public int protocol;

    /** The name of the implementation, such as {@code etcd raft}. */
    public String name;

    /** Its exact version. */
    public String version;

    /**
     * What it reports beyond a black box. {@code messages} and {@code writes} each need {@code
     * status}. Default: all three.
     */
    public List<Report> reports;

    /**
     * The weakest evidence that fails a test, unless {@code --fail-on} says otherwise. Default
     * {@code act}.
     */
    public FailOn failOn;

    /** Rules that do not apply to the library. Reports count their uses. */
    public List<Waiver> waivers;

    /**
     * What the library is made to bear. It limits the faults of random runs, and never the rules.
     */
    public Model model;

    /** What it can do. Tests that need something else are skipped. */
    public List<Capability> can;

    /** The settings in {@code options} that it follows, besides the two that all follow. */
    public List<Setting> options;

    /** The library's own settings. Tests choose them, and random runs vary them. */
    public List<SettingRange> settings;

    /**
     * In which order the library's manual lets a host store the parts of one write. Default {@code
     * atomic}.
     */
    public WriteOrder writeOrder;

    /** Settings that are not in {@code options}, because they are always like this. */
    public Fixed fixed;

    /** Choices that Raft leaves open. They decide what the checks may expect. */
    public Contract contract;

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
  }

  public enum Role {
    @SerializedName("follower") FOLLOWER,
    @SerializedName("pre-candidate") PRE_CANDIDATE,
    @SerializedName("candidate") CANDIDATE,
    @SerializedName("leader") LEADER,
  }

  /**
   * What a node is and knows. Report it in the answer to {@code start}, and whenever it has
   * changed.
   */
  public record Status(Role role, long term, int vote, int leader, long commit) {}

  /**
   * Store the term, the vote, and this. Whitewater answers {@code written} when it is durable.
   * Writes become durable in order. A new commit index alone needs no write: it is stored with
   * the next one.
   */
  public static final class Write {
    /** They replace everything in the log from the first one's index on. */
    public List<Entry> entries;

    /** A snapshot, which replaces the start of the log. */
    public Snapshot snapshot;

    /** The log stays as it is, although a {@code snapshot} was received. */
    public Boolean keepsLog;

    /** A snapshot that the library was offered and now stores. */
    public Snapshot taken;

    /** Removes the entries from this index on. */
    public Long truncate;

    /** Removes the entries up to this index. A snapshot must cover them. */
    public Long compact;

    /** The term on the disk after this write. Default: that of the latest status. */
    public Long term;

    /**
     * The vote in that term on the disk after this write, or -1. Default: that of the latest
     * status.
     */
    public Integer vote;

    /** Anything else to store. It replaces the last one, and comes back in {@code start}. */
    public String state;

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
    /** What it is in the words of the Raft paper. A heartbeat is an append-request. */
    public MessageKind kind;

    /** The receiver. */
    public int to;

    /** The term it carries. */
    public long term;

    /**
     * vote-request: the last index of the log. append-request: the index before the entries.
     * append-response: up to where the log equals the leader's, or the refused index.
     * snapshot-request: the last index it covers.
     */
    public Long index;

    /** The term of the entry at {@code index}. */
    public Long logTerm;

    /** append-request: how many entries it carries. */
    public Integer entries;

    /** append-request: the leader's commit index. */
    public Long commit;

    /** Whether a response says no. */
    public Boolean refused;

    /** vote-request: whether a leadership transfer caused it. */
    public Boolean forced;

    /**
     * append-response: {@code index} and {@code logTerm} only say where the log ends. That
     * acknowledges entries if the leader's log has this one.
     */
    public Boolean logEnd;

    /** other: what the library calls it. */
    public String name;

    /** The message itself, in any form. Whitewater gives it to the receiver unchanged. */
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

  /** What a node wants done. Leave out what is empty. */
  public static final class Output {
    /** Set by the kit. */
    public Integer node;

    /**
     * What a node is and knows. Report it in the answer to {@code start}, and whenever it has
     * changed.
     */
    public Status status;

    /**
     * Instead of {@code status}, if its commit index and {@code committed} count only once all
     * writes so far are durable.
     */
    public Status statusAfterWrite;

    /**
     * Store the term, the vote, and this. Whitewater answers {@code written} when it is durable.
     * Writes become durable in order. A new commit index alone needs no write: it is stored with
     * the next one.
     */
    public Write write;

    /** To send now. */
    public List<Message> messages;

    /**
     * To send once this write and all earlier ones are durable, also if there is none in this
     * answer.
     */
    public List<Message> messagesAfterWrite;

    /** To apply now, in order. Each entry once. */
    public List<Entry> committed;

    /**
     * Instead of {@code committed}, if {@code reports} lacks {@code writes}: the commands that the
     * library applies now, in order.
     */
    public List<String> applied;

    /**
     * If {@code reports} lacks {@code writes}: the library has loaded a snapshot of its own, which
     * holds these commands, from the first ever applied. {@code applied} follows them.
     */
    public List<String> restored;

    /** Reads that are confirmed. */
    public List<Read> reads;

    /**
     * Earlier calls that the library refuses only now. They never take effect. Leave out those
     * whose outcome is unknown.
     */
    public List<Failed> failed;

    /** How far a leader has replicated to each of its peers. Report all whenever one changes. */
    public List<Progress> progress;

    /**
     * The library asks for the state of the state machine. The call {@code snapshot} follows.
     */
    public Boolean wantsSnapshot;

    /** The leader has given up a transfer, and goes on leading. */
    public Boolean transferAborted;

    /**
     * The library ends the node, in these words: because of the error that {@code failStorage}
     * caused, or from version 3 on because the node was removed.
     */
    public String stopped;

    /** Lines that the library logged. They appear beside the events. */
    public List<String> log;

    /** The node's state in the library's own words, if it has changed. No check reads it. */
    public String view;

    /**
     * Why the implementation refused the call. It changed nothing then. If it refuses {@code
     * start}, for instance because of the options, the test is skipped.
     */
    public String refused;

    /** The implementation panicked, with this message. Whitewater stops the node. */
    public String panic;

    /** The adapter's own code failed, with this message and place. The library is not blamed. */
    public String adapterError;

    public Output() {}
  }

  /** The answer to {@code tick}. */
  public static final class TickAnswer {
    /** How many ticks passed. */
    public int ticks;

    /** What nodes want done after the last tick. Only nodes that want something. */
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
