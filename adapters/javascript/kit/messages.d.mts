// The protocol's calls and answers. Generated from its schema: do not edit.

/** The first call. The adapter says what it is, what it can do, and which version it speaks. */
export interface HelloCall {
  call: 'hello';
  /** The newest version of the protocol that Whitewater speaks. */
  protocol: number;
}

/** The settings of the test. Times are in ticks. Ignore those that `hello` did not list. */
export interface Options {
  /** The shortest time without a leader before an election. */
  electionTimeoutTicksMin: number;
  /** The longest. */
  electionTimeoutTicksMax: number;
  /** The longest silence of a leader. */
  heartbeatTicks: number;
  /** Ask whether it could win before raising the term. */
  preVote: boolean;
  /** A leader without a quorum steps down, and its followers ignore candidates. */
  checkQuorum: boolean;
  /** The most bytes of entries in one message. */
  batchSizeMax: number;
  /** The most unanswered messages with entries per peer. */
  inflightMax: number;
  /** A new leader appends an empty entry. */
  noOp?: boolean;
  /** Voters change by joint consensus. If off, one at a time. */
  jointConsensus?: boolean;
  /** The most entries in one message. */
  batchEntriesMax?: number;
  /** The most bytes of a snapshot in one message. */
  snapshotChunkSize?: number;
  /** A leader keeps a lease for reads. */
  leaseReads?: boolean;
  /** How much slower its clock may run than a follower’s. */
  leaseDriftPercent?: number;
}

/** The members of the cluster, by their numbers. */
export interface Members {
  /** The voters. During a joint change, those of the new configuration. */
  voters: number[];
  /** During a joint change, the voters of the old configuration. */
  outgoing?: number[];
  /**
   * Members that receive the log but do not vote. During a joint change, also voters that are
   * becoming learners.
   */
  learners?: number[];
  /** These joint members stay until a `change` has `joint: "leave"`. */
  staysJoint?: boolean;
}

/** A snapshot, which replaces the start of the log. */
export interface Snapshot {
  /** The last entry that it covers. */
  index: number;
  /** The term of that entry. */
  term: number;
  /** The members of the cluster, by their numbers. */
  members: Members;
  /** The state of the state machine, exactly as Whitewater gave it. */
  data: string;
  /** Anything else that the library stores with it. It comes back in `start`. */
  extra?: string;
}

/**
 * A log entry. A `configuration` entry has the `members` that it leads to: always in
 * `committed`, and also in `write` if they count once appended.
 */
export interface Entry {
  /** Its position in the log, from 1. */
  index: number;
  /** The term of the leader that made it. */
  term: number;
  /** Left out if it holds a command. */
  kind?: 'no-op' | 'configuration';
  /**
   * For a command, exactly the text that was proposed. Otherwise anything the implementation needs
   * to get back, such as base64.
   */
  data?: string;
  /** The members of the cluster, by their numbers. */
  members?: Members;
}

/** The state machine is durable and ahead of the snapshot. Hand out only later entries. */
export interface Applied {
  /** The last entry that it has applied. It is in `entries`. */
  index: number;
  /** The members of the cluster, by their numbers. */
  members: Members;
}

export interface SettingValue {
  /** As in `hello`. */
  name: string;
  /** Within its range. */
  value: number;
}

/**
 * Starts a node with what its disk holds. `members` are those at the end of the snapshot or,
 * without one, those that the cluster started with, to which this node need not belong.
 */
export interface StartCall {
  call: 'start';
  /** The number by which later calls name this node. Always a new one. */
  node: number;
  /** Its number in the cluster, by which members and messages name it. */
  id: number;
  /** All random choices of this node must follow from it. Below 2^31. */
  seed: number;
  /** The settings of the test. Times are in ticks. Ignore those that `hello` did not list. */
  options: Options;
  /** The members of the cluster, by their numbers. */
  members: Members;
  /** The term on its disk; 0 at first. */
  term: number;
  /** The vote on its disk, or -1. */
  vote: number;
  /** The commit index that was stored with the last write. */
  commit: number;
  /** A snapshot, which replaces the start of the log. */
  snapshot?: Snapshot;
  entries: Entry[];
  /** The last `write.state` that became durable. */
  state?: string;
  /** The state machine is durable and ahead of the snapshot. Hand out only later entries. */
  applied?: Applied;
  /** A value for each of the `settings` in `hello`. */
  settings?: SettingValue[];
  /** It is not one of the nodes that the cluster began with, so it must not bootstrap. */
  joins?: boolean;
  /** The run is traced, so `log` and `view` will be shown. It must change nothing else. */
  verbose?: boolean;
}

/** Ends a node, as a crash would. Nothing follows for it. */
export interface StopCall {
  call: 'stop';
  /** The node, by the number that `start` gave it. */
  node: number;
}

/**
 * Moves the clocks of these nodes, one tick at a time, in this order. Stop after the first tick
 * in which any of them wants something done.
 */
export interface TickCall {
  call: 'tick';
  nodes: number[];
  /** How many ticks, at least 1. */
  count: number;
}

/** A message arrives. It may be late, arrive twice, or out of order. */
export interface StepCall {
  call: 'step';
  /** The node, by the number that `start` gave it. */
  node: number;
  /** The `body` of a message to this node. */
  body: unknown;
}

/** The oldest write that was not confirmed yet is durable. */
export interface WrittenCall {
  call: 'written';
  /** The node, by the number that `start` gave it. */
  node: number;
}

/** A client sends a command. */
export interface ProposeCall {
  call: 'propose';
  /** The node, by the number that `start` gave it. */
  node: number;
  /** A command. */
  data: string;
}

/** From which index may this node answer a read? */
export interface ReadCall {
  call: 'read';
  /** The node, by the number that `start` gave it. */
  node: number;
  /**
   * Names the read, and comes back in `reads`. The call may be repeated until the read is
   * confirmed.
   */
  request: string;
  /** A leader with a lease may confirm it at once. */
  lease?: boolean;
}

/** Changes the members to these. `outgoing` is never given. */
export interface ChangeCall {
  call: 'change';
  /** The node, by the number that `start` gave it. */
  node: number;
  /** The members of the cluster, by their numbers. */
  members: Members;
  /** Names the change, for `failed`. */
  request?: string;
  /**
   * `stay`: enter a joint configuration, even for one member, and stay in it. `leave`: end it, and
   * ignore `members`.
   */
  joint?: 'stay' | 'leave';
}

/** Hands leadership over. */
export interface TransferCall {
  call: 'transfer';
  /** The node, by the number that `start` gave it. */
  node: number;
  /** The next leader. */
  to: number;
}

/** Starts an election now. */
export interface CampaignCall {
  call: 'campaign';
  /** The node, by the number that `start` gave it. */
  node: number;
  /** Without a pre-vote, and as after a transfer: voters that follow a leader answer, too. */
  force?: boolean;
}

/** Makes a leader a follower in its term. */
export interface StepDownCall {
  call: 'stepDown';
  /** The node, by the number that `start` gave it. */
  node: number;
}

/** Makes a follower forget its leader, so that it answers candidates at once. */
export interface ForgetLeaderCall {
  call: 'forgetLeader';
  /** The node, by the number that `start` gave it. */
  node: number;
}

/** Changes the settings of a node while it runs. */
export interface ConfigureCall {
  call: 'configure';
  /** The node, by the number that `start` gave it. */
  node: number;
  /** The settings of the test. Times are in ticks. Ignore those that `hello` did not list. */
  options: Options;
}

/** Sets the election timeout that is running. The implementation chooses the next one again. */
export interface TimeoutCall {
  call: 'timeout';
  /** The node, by the number that `start` gave it. */
  node: number;
  /** The length of the present election timeout. 0: expired. */
  ticks: number;
}

/** The host took a snapshot of what the node has applied. It is for followers that need it. */
export interface SnapshotCall {
  call: 'snapshot';
  /** The node, by the number that `start` gave it. */
  node: number;
  /** A snapshot, which replaces the start of the log. */
  snapshot: Snapshot;
}

/** The start of the log is removed. */
export interface CompactCall {
  call: 'compact';
  /** The node, by the number that `start` gave it. */
  node: number;
  /** The last entry to remove. The snapshot covers it. */
  index: number;
}

/**
 * What became of a snapshot that this node sent. A host learns that from the connection it used.
 */
export interface DeliveredCall {
  call: 'delivered';
  /** The node, by the number that `start` gave it. */
  node: number;
  /** The receiver of the snapshot. */
  to: number;
  /** Whether the snapshot-request reached it. */
  arrived: boolean;
}

/** The network lost a message that this node sent, as a broken connection would show. */
export interface LostCall {
  call: 'lost';
  /** The node, by the number that `start` gave it. */
  node: number;
  /** The `body` of a message from this node. */
  body: unknown;
}

/**
 * The host could not reach a peer. The report may be wrong or late, and the node may not lead.
 */
export interface UnreachableCall {
  call: 'unreachable';
  /** The node, by the number that `start` gave it. */
  node: number;
  /** The peer. */
  to: number;
}

/** The state machine lags: later entries wait until another call raises the limit. */
export interface ApplyCall {
  call: 'apply';
  /** The node, by the number that `start` gave it. */
  node: number;
  /** The last index that may be applied, or -1 for no limit. */
  limit: number;
}

/** The library’s next such access to its storage returns an error, and changes nothing. */
export interface FailStorageCall {
  call: 'failStorage';
  /** The node, by the number that `start` gave it. */
  node: number;
  access: 'write' | 'read';
}

export type Report = 'status' | 'messages' | 'writes';

export interface Waiver {
  /** The code of a rule that is no outcome. */
  rule: string;
  /** Why the library is safe although it breaks the rule. */
  reason: string;
}

export type ExcludableFault =
  | 'reordering'
  | 'duplication'
  | 'mixed-options'
  | 'disk-faults'
  | 'timing-faults'
  | 'crashes'
  | 'clients';

/**
 * What the library is made to bear. It limits the faults of random runs, and never the rules.
 */
export interface Model {
  /** Faults that the library’s manual rules out. */
  excludes?: ExcludableFault[];
  /** The numbers of voters with which a cluster may start. Default: all. */
  clusterSizes?: number[];
}

export type Capability =
  | 'campaign'
  | 'timeouts'
  | 'changes'
  | 'joint-consensus'
  | 'learners'
  | 'transfer'
  | 'reads'
  | 'snapshots'
  | 'concurrent-writes'
  | 'progress'
  | 'forced-campaigns'
  | 'step-down'
  | 'forget-leader'
  | 'lease-reads'
  | 'changing-options'
  | 'exact-leader'
  | 'exact-snapshots'
  | 'stalled-disks'
  | 'probing-heartbeats'
  | 'prompt-answers'
  | 'steady-quorum-checks'
  | 'lost-messages'
  | 'explicit-joint'
  | 'slow-apply'
  | 'durable-state-machine'
  | 'write-errors'
  | 'read-errors'
  | 'unreachable-peers'
  | 'aborted-transfers';

export type Setting =
  | 'electionTimeoutTicksMax'
  | 'preVote'
  | 'checkQuorum'
  | 'batchSizeMax'
  | 'inflightMax'
  | 'noOp'
  | 'jointConsensus'
  | 'batchEntriesMax'
  | 'snapshotChunkSize'
  | 'leaseReads'
  | 'leaseDriftPercent';

export interface SettingRange {
  /** Letters and digits, such as `asyncWrites`. */
  name: string;
  /** The lowest value. A switch goes from 0 to 1. */
  min: number;
  /** The highest value. */
  max: number;
  /** The value unless a test chooses one. */
  usual: number;
  /** All nodes must have the same value, for the life of the cluster. */
  shared?: boolean;
  /** Only scenarios choose it. Random runs keep the usual value. */
  scripted?: boolean;
}

/** Settings that are not in `options`, because they are always like this. */
export interface Fixed {
  /** Default: off. */
  preVote?: boolean;
  /** Default: off. */
  checkQuorum?: boolean;
  /**
   * Whether a new leader appends an empty entry. Default: on. If you declare `true`, the terms of
   * made-up logs begin with one too.
   */
  noOp?: boolean;
  /** Whether even a change of one voter is joint. Default: off. */
  jointConsensus?: boolean;
}

/** Choices that Raft leaves open. They decide what the checks may expect. */
export interface Contract {
  /**
   * When new members count: as soon as their entry is in the log, or once it is applied. Default
   * `apply`.
   */
  configuration?: 'append' | 'apply';
  /**
   * Whether entries may be handed out in `committed` while this node is still writing them.
   * Default `after-write`.
   */
  applies?: 'after-write' | 'during-write';
  /**
   * What a leader does once its own removal is committed. If it keeps leading, Whitewater stops
   * it, as its host would. Default `steps-down`.
   */
  removedLeader?: 'steps-down' | 'steps-down-later' | 'keeps-leading';
  /**
   * Whether a leader goes on replicating to a removed node until that knows of its removal.
   * Default `not-told`.
   */
  removedNodes?: 'not-told' | 'told';
  /** Whether a removed node can be added again. Default `reusable`. */
  ids?: 'reusable' | 'never-reused';
  /** Whether a voter can become a learner. Default `possible`. */
  demotions?: 'possible' | 'impossible';
  /** With `half`, 2 of 4 voters commit, while an election needs 3. Default `majority`. */
  commitQuorum?: 'majority' | 'half';
  /**
   * Whether a node that joins starts with the first members, or with none. Default
   * `first-members`, or `empty` with a `firstEntry`.
   */
  joiners?: 'first-members' | 'empty';
  /**
   * With `members`, each of the first nodes writes a `configuration` entry with index 1 in its
   * first answer to `start`. Default `none`.
   */
  firstEntry?: 'none' | 'members';
  /**
   * With `library`, the calls `snapshot` and `compact` are offers, and only `write.taken` and
   * `write.compact` change the disk. Default `host`.
   */
  snapshots?: 'host' | 'library';
  /**
   * With `mapped`, a term of the library can have several leaders, and each gets a term of its own
   * here. Default `plain`.
   */
  terms?: 'plain' | 'mapped';
  /**
   * Only if a node waits for a response before it sends that peer the next request: the longest
   * wait, including any back-off, in shortest election timeouts, rounded up.
   */
  rpcTimeout?: number;
  /**
   * Only if the library ignores `heartbeatTicks`: the fewest heartbeats in a shortest election
   * timeout.
   */
  heartbeatsPerTimeout?: number;
}

/** The answer to `hello`. */
export interface About {
  /** The version that the adapter was written for. */
  protocol: 1 | 2 | 3;
  /** The name of the implementation, such as `etcd raft`. */
  name: string;
  /** Its exact version. */
  version: string;
  /**
   * What it reports beyond a black box. `messages` and `writes` each need `status`. Default: all
   * three.
   */
  reports?: Report[];
  /** The weakest evidence that fails a test, unless `--fail-on` says otherwise. Default `act`. */
  failOn?: 'outcome' | 'act' | 'convention';
  /** Rules that do not apply to the library. Reports count their uses. */
  waivers?: Waiver[];
  /**
   * What the library is made to bear. It limits the faults of random runs, and never the rules.
   */
  model?: Model;
  /** What it can do. Tests that need something else are skipped. */
  can: Capability[];
  /** The settings in `options` that it follows, besides the two that all follow. */
  options: Setting[];
  /** The library’s own settings. Tests choose them, and random runs vary them. */
  settings?: SettingRange[];
  /**
   * In which order the library’s manual lets a host store the parts of one write. Default
   * `atomic`.
   */
  writeOrder?: 'atomic' | 'entries-first' | 'state-first' | 'any';
  /** Settings that are not in `options`, because they are always like this. */
  fixed?: Fixed;
  /** Choices that Raft leaves open. They decide what the checks may expect. */
  contract?: Contract;
}

export type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/** What a node is and knows. Report it in the answer to `start`, and whenever it has changed. */
export interface Status {
  role: Role;
  /** The current term. */
  term: number;
  /** The node it voted for in this term, or -1. */
  vote: number;
  /** The leader that it names, or -1. It may be that of an earlier term. */
  leader: number;
  /** The highest index that it knows to be committed. */
  commit: number;
}

/**
 * Store the term, the vote, and this. Whitewater answers `written` when it is durable. Writes
 * become durable in order. A new commit index alone needs no write: it is stored with the next
 * one.
 */
export interface Write {
  /** They replace everything in the log from the first one’s index on. */
  entries?: Entry[];
  /** A snapshot, which replaces the start of the log. */
  snapshot?: Snapshot;
  /** The log stays as it is, although a `snapshot` was received. */
  keepsLog?: boolean;
  /** A snapshot that the library was offered and now stores. */
  taken?: Snapshot;
  /** Removes the entries from this index on. */
  truncate?: number;
  /** Removes the entries up to this index. A snapshot must cover them. */
  compact?: number;
  /** The term on the disk after this write. Default: that of the latest status. */
  term?: number;
  /**
   * The vote in that term on the disk after this write, or -1. Default: that of the latest status.
   */
  vote?: number;
  /** Anything else to store. It replaces the last one, and comes back in `start`. */
  state?: string;
}

export type MessageKind =
  | 'pre-vote-request'
  | 'pre-vote-response'
  | 'vote-request'
  | 'vote-response'
  | 'append-request'
  | 'append-response'
  | 'snapshot-request'
  | 'snapshot-response'
  | 'timeout-now'
  | 'read-request'
  | 'read-response'
  | 'other';

/** A message to another node. Everything but `to` and `body` is for checks and diagrams. */
export interface Message {
  /** What it is in the words of the Raft paper. A heartbeat is an append-request. */
  kind: MessageKind;
  /** The receiver. */
  to: number;
  /** The term it carries. */
  term: number;
  /**
   * vote-request: the last index of the log. append-request: the index before the entries.
   * append-response: up to where the log equals the leader’s, or the refused index.
   * snapshot-request: the last index it covers.
   */
  index?: number;
  /** The term of the entry at `index`. */
  logTerm?: number;
  /** append-request: how many entries it carries. */
  entries?: number;
  /** append-request: the leader’s commit index. */
  commit?: number;
  /** Whether a response says no. */
  refused?: boolean;
  /** vote-request: whether a leadership transfer caused it. */
  forced?: boolean;
  /**
   * append-response: `index` and `logTerm` only say where the log ends. That acknowledges entries
   * if the leader’s log has this one.
   */
  logEnd?: boolean;
  /** other: what the library calls it. */
  name?: string;
  /** The message itself, in any form. Whitewater gives it to the receiver unchanged. */
  body: unknown;
}

export interface Read {
  /** The one of the call. */
  request: string;
  /** The read may be answered once this entry is applied. Ignored if `reports` lacks `writes`. */
  index: number;
}

export interface Failed {
  call: 'propose' | 'read' | 'change';
  /** The `data` of the call `propose`, or the `request` of the other two. */
  request: string;
  /** The library’s reason. */
  why: string;
}

export interface Progress {
  /** The peer. */
  id: number;
  /** Its matchIndex. */
  match: number;
  /** Its nextIndex. */
  next: number;
}

/** What a node wants done. Leave out what is empty. */
export interface Output {
  /** What a node is and knows. Report it in the answer to `start`, and whenever it has changed. */
  status?: Status;
  /**
   * Instead of `status`, if its commit index and `committed` count only once all writes so far are
   * durable.
   */
  statusAfterWrite?: Status;
  /**
   * Store the term, the vote, and this. Whitewater answers `written` when it is durable. Writes
   * become durable in order. A new commit index alone needs no write: it is stored with the next
   * one.
   */
  write?: Write;
  /** To send now. */
  messages?: Message[];
  /**
   * To send once this write and all earlier ones are durable, also if there is none in this
   * answer.
   */
  messagesAfterWrite?: Message[];
  /** To apply now, in order. Each entry once. */
  committed?: Entry[];
  /**
   * Instead of `committed`, if `reports` lacks `writes`: the commands that the library applies
   * now, in order.
   */
  applied?: string[];
  /**
   * If `reports` lacks `writes`: the library has loaded a snapshot of its own, which holds these
   * commands, from the first ever applied. `applied` follows them.
   */
  restored?: string[];
  /** Reads that are confirmed. */
  reads?: Read[];
  /**
   * Earlier calls that the library refuses only now. They never take effect. Leave out those whose
   * outcome is unknown.
   */
  failed?: Failed[];
  /** How far a leader has replicated to each of its peers. Report all whenever one changes. */
  progress?: Progress[];
  /** The library asks for the state of the state machine. The call `snapshot` follows. */
  wantsSnapshot?: boolean;
  /** The leader has given up a transfer, and goes on leading. */
  transferAborted?: boolean;
  /**
   * The library ends the node, in these words: because of the error that `failStorage` caused, or
   * from version 3 on because the node was removed.
   */
  stopped?: string;
  /** Lines that the library logged. They appear beside the events. */
  log?: string[];
  /** The node’s state in the library’s own words, if it has changed. No check reads it. */
  view?: string;
  /**
   * Why the implementation refused the call. It changed nothing then. If it refuses `start`, for
   * instance because of the options, the test is skipped.
   */
  refused?: string;
  /** The implementation panicked, with this message. Whitewater stops the node. */
  panic?: string;
  /** The adapter’s own code failed, with this message and place. The library is not blamed. */
  adapterError?: string;
}

export interface NodeOutput {
  /** Which node. */
  node: number;
  /** What a node is and knows. Report it in the answer to `start`, and whenever it has changed. */
  status?: Status;
  /**
   * Instead of `status`, if its commit index and `committed` count only once all writes so far are
   * durable.
   */
  statusAfterWrite?: Status;
  /**
   * Store the term, the vote, and this. Whitewater answers `written` when it is durable. Writes
   * become durable in order. A new commit index alone needs no write: it is stored with the next
   * one.
   */
  write?: Write;
  /** To send now. */
  messages?: Message[];
  /**
   * To send once this write and all earlier ones are durable, also if there is none in this
   * answer.
   */
  messagesAfterWrite?: Message[];
  /** To apply now, in order. Each entry once. */
  committed?: Entry[];
  /**
   * Instead of `committed`, if `reports` lacks `writes`: the commands that the library applies
   * now, in order.
   */
  applied?: string[];
  /**
   * If `reports` lacks `writes`: the library has loaded a snapshot of its own, which holds these
   * commands, from the first ever applied. `applied` follows them.
   */
  restored?: string[];
  /** Reads that are confirmed. */
  reads?: Read[];
  /**
   * Earlier calls that the library refuses only now. They never take effect. Leave out those whose
   * outcome is unknown.
   */
  failed?: Failed[];
  /** How far a leader has replicated to each of its peers. Report all whenever one changes. */
  progress?: Progress[];
  /** The library asks for the state of the state machine. The call `snapshot` follows. */
  wantsSnapshot?: boolean;
  /** The leader has given up a transfer, and goes on leading. */
  transferAborted?: boolean;
  /**
   * The library ends the node, in these words: because of the error that `failStorage` caused, or
   * from version 3 on because the node was removed.
   */
  stopped?: string;
  /** Lines that the library logged. They appear beside the events. */
  log?: string[];
  /** The node’s state in the library’s own words, if it has changed. No check reads it. */
  view?: string;
  /**
   * Why the implementation refused the call. It changed nothing then. If it refuses `start`, for
   * instance because of the options, the test is skipped.
   */
  refused?: string;
  /** The implementation panicked, with this message. Whitewater stops the node. */
  panic?: string;
  /** The adapter’s own code failed, with this message and place. The library is not blamed. */
  adapterError?: string;
}

/** The answer to `tick`. */
export interface TickAnswer {
  /** How many ticks passed. */
  ticks: number;
  /** What nodes want done after the last tick. Only nodes that want something. */
  outputs?: NodeOutput[];
}

export type Call =
  | HelloCall
  | StartCall
  | StopCall
  | TickCall
  | StepCall
  | WrittenCall
  | ProposeCall
  | ReadCall
  | ChangeCall
  | TransferCall
  | CampaignCall
  | StepDownCall
  | ForgetLeaderCall
  | ConfigureCall
  | TimeoutCall
  | SnapshotCall
  | CompactCall
  | DeliveredCall
  | LostCall
  | UnreachableCall
  | ApplyCall
  | FailStorageCall;
