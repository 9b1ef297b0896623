// The protocol's calls and answers. Generated from its schema: do not edit.

/** The first call. The adapter describes itself and its library. */
export interface HelloCall {
  call: 'hello';
  /** The version of the protocol. */
  protocol: number;
}

/** The settings of the test. Times are in ticks. Ignore those that `hello` did not list. */
export interface Options {
  /** The minimum election timeout. */
  electionTimeoutTicksMin: number;
  /** The maximum election timeout. */
  electionTimeoutTicksMax: number;
  /** The heartbeat interval. */
  heartbeatTicks: number;
  /** Use pre-vote. */
  preVote: boolean;
  /** Use check-quorum and leader stickiness. */
  checkQuorum: boolean;
  /** The most bytes of entries in one message. */
  batchSizeMax: number;
  /** The most unacknowledged appends per peer. */
  inflightMax: number;
  /** A new leader appends a no-op. */
  noOp?: boolean;
  /** Use joint consensus instead of single-server changes. */
  jointConsensus?: boolean;
  /** The most entries in one message. */
  batchEntriesMax?: number;
  /** The most bytes of a snapshot in one message. */
  snapshotChunkSize?: number;
  /** Serve reads under a leader lease. */
  leaseReads?: boolean;
  /** How much slower a leader’s clock may run than a follower’s. */
  leaseDriftPercent?: number;
}

/** A configuration. */
export interface Members {
  /** The voters; C-new in a joint configuration. */
  voters: number[];
  /** C-old in a joint configuration. */
  outgoing?: number[];
  /** The learners, including voters that a joint configuration is demoting. */
  learners?: number[];
  /** The configuration stays joint until a `change` has `joint: "leave"`. */
  staysJoint?: boolean;
}

/** A snapshot, which replaces the start of the log. */
export interface Snapshot {
  /** The last entry that it covers. */
  index: number;
  /** The term of that entry. */
  term: number;
  /** A configuration. */
  members: Members;
  /** The state machine, exactly as Whitewater gave it. */
  data: string;
  /** Anything else that the library stores with it. */
  extra?: string;
}

/**
 * A log entry. A `configuration` entry has the resulting `members`: always in `committed`, and
 * also in `write` if configurations take effect on append.
 */
export interface Entry {
  /** Its position in the log, from 1. */
  index: number;
  /** The term in which it was created. */
  term: number;
  /** Omitted for a command. */
  kind?: 'no-op' | 'configuration';
  /** A command exactly as proposed, or else anything that the library needs back. */
  data?: string;
  /** A configuration. */
  members?: Members;
}

/**
 * The position of a durable state machine that is ahead of the snapshot. Report only later
 * entries as committed.
 */
export interface Applied {
  /** The last entry that it has applied. It is in `entries`. */
  index: number;
  /** A configuration. */
  members: Members;
}

export interface SettingValue {
  /** As in `hello`. */
  name: string;
  /** Within its range. */
  value: number;
}

export interface Pauses {
  /** One of `places` in `hello`. */
  place: string;
  /** Which of them wait there. With `none`, those that wait go on. */
  goroutines: 'next' | 'all' | 'none';
}

/** How the node’s runtime behaves. Needs `wantsChoices`. */
export interface Choices {
  /** The node handles other events during asynchronous file I/O. */
  interleavesIo: boolean;
  /** The node reads a stream’s bytes in pieces, which `seed` determines. */
  splitsStreams: boolean;
}

export interface Failing {
  access: 'write' | 'read' | 'save' | 'load';
  /**
   * Delays the error of a `write`: report a write, and give the library the error at its
   * `written`. With `late`, report an empty write, so nothing is stored. With `stored`, report the
   * library’s write, so it is stored despite the error.
   */
  when?: 'late' | 'stored';
}

/**
 * Starts a node from its disk. `members` is the configuration of the snapshot, or else the
 * initial configuration, which need not include this node.
 */
export interface StartCall {
  call: 'start';
  /** The handle by which later calls name this node. Always new. */
  node: number;
  /** Its id in configurations, votes and messages. */
  id: number;
  /** The seed of all its random choices. Below 2^31. */
  seed: number;
  /** The settings of the test. Times are in ticks. Ignore those that `hello` did not list. */
  options: Options;
  /** A configuration. */
  members: Members;
  /** The stored term; 0 at first. */
  term: number;
  /** The stored vote, or -1. */
  vote: number;
  /** The commit index stored with the last write. */
  commit: number;
  /** A snapshot, which replaces the start of the log. */
  snapshot?: Snapshot;
  entries: Entry[];
  /** The last durable `write.state`. */
  state?: string;
  /**
   * The position of a durable state machine that is ahead of the snapshot. Report only later
   * entries as committed.
   */
  applied?: Applied;
  /** A value for each setting in `hello`. */
  settings?: SettingValue[];
  /** The calls `pause` that are in effect. */
  pauses?: Pauses[];
  /** What its clock shows, in ticks, with downtime. Needs `choices`, or `wantsClock`. */
  clock?: number;
  /** How the node’s runtime behaves. Needs `wantsChoices`. */
  choices?: Choices;
  /** The node is not an initial member, so it must not bootstrap. */
  joins?: boolean;
  /** `log` and `view` will be shown. It must change nothing else. */
  verbose?: boolean;
  /** `stacks` will be shown. It must change nothing else. */
  stacks?: boolean;
  /** The calls `failStorage` that are in effect before the library first uses its storage. */
  failing?: Failing[];
}

/** Crashes a node. Its handle is never used again. */
export interface StopCall {
  call: 'stop';
  /** The handle of the node, from `start`. */
  node: number;
}

/** Advances the clocks of `nodes` by up to `count` ticks, until a node has output. */
export interface TickCall {
  call: 'tick';
  nodes: number[];
  /** How many ticks, at least 1. */
  count: number;
}

/** Delivers a message, which may be late, duplicated or out of order. */
export interface StepCall {
  call: 'step';
  /** The handle of the node, from `start`. */
  node: number;
  /** The `body` of a message to this node. */
  body: unknown;
}

/** The oldest pending write is durable. */
export interface WrittenCall {
  call: 'written';
  /** The handle of the node, from `start`. */
  node: number;
}

/** Proposes a client’s command. */
export interface ProposeCall {
  call: 'propose';
  /** The handle of the node, from `start`. */
  node: number;
  /** A command. */
  data: string;
}

/** Requests a ReadIndex. The call may be repeated until the read is confirmed. */
export interface ReadCall {
  call: 'read';
  /** The handle of the node, from `start`. */
  node: number;
  /** The id of the read, for `reads`. */
  request: string;
  /** A leader with a lease may confirm it at once. */
  lease?: boolean;
}

/** Requests a membership change. `members` is the target configuration, without `outgoing`. */
export interface ChangeCall {
  call: 'change';
  /** The handle of the node, from `start`. */
  node: number;
  /** A configuration. */
  members: Members;
  /** The id of the change, for `failed`. */
  request?: string;
  /**
   * `stay`: enter a joint configuration, even for one member, and stay in it. `leave`: end it, and
   * ignore `members`.
   */
  joint?: 'stay' | 'leave';
}

/** Starts a leadership transfer. */
export interface TransferCall {
  call: 'transfer';
  /** The handle of the node, from `start`. */
  node: number;
  /** The next leader. */
  to: number;
}

/** Starts an election now, with `force` as after a TimeoutNow. */
export interface CampaignCall {
  call: 'campaign';
  /** The handle of the node, from `start`. */
  node: number;
  /** Skip pre-vote and leader stickiness, as after a TimeoutNow. */
  force?: boolean;
}

/** Makes a leader step down in its term. */
export interface StepDownCall {
  call: 'stepDown';
  /** The handle of the node, from `start`. */
  node: number;
}

/** Makes a follower forget its leader, so that it can vote at once. */
export interface ForgetLeaderCall {
  call: 'forgetLeader';
  /** The handle of the node, from `start`. */
  node: number;
}

/** Changes the options of a running node. */
export interface ConfigureCall {
  call: 'configure';
  /** The handle of the node, from `start`. */
  node: number;
  /** The settings of the test. Times are in ticks. Ignore those that `hello` did not list. */
  options: Options;
}

/** Sets the length of the current election timeout only. With 0 ticks, it has expired. */
export interface TimeoutCall {
  call: 'timeout';
  /** The handle of the node, from `start`. */
  node: number;
  /** The length of the current election timeout. 0: expired. */
  ticks: number;
}

/** Gives the node a snapshot of its applied state, to keep for followers. */
export interface SnapshotCall {
  call: 'snapshot';
  /** The handle of the node, from `start`. */
  node: number;
  /** A snapshot, which replaces the start of the log. */
  snapshot: Snapshot;
}

/** Compacts the log up to `index`, which the snapshot covers. */
export interface CompactCall {
  call: 'compact';
  /** The handle of the node, from `start`. */
  node: number;
  /** The last entry to remove. The snapshot covers it. */
  index: number;
}

/** Reports whether a snapshot that this node sent has arrived. */
export interface DeliveredCall {
  call: 'delivered';
  /** The handle of the node, from `start`. */
  node: number;
  /** The receiver of the snapshot. */
  to: number;
  /** Whether the snapshot-request reached it. */
  arrived: boolean;
}

/** Reports that a message from this node was lost, as a broken connection would. */
export interface LostCall {
  call: 'lost';
  /** The handle of the node, from `start`. */
  node: number;
  /** The `body` of a message from this node. */
  body: unknown;
  /**
   * The receiver is down, and its machine refused the connection. Needs `choices` in `start`, but
   * not `lost-messages`.
   */
  refused?: boolean;
}

/** Reports a peer as unreachable. The report may be wrong or late, and may reach a follower. */
export interface UnreachableCall {
  call: 'unreachable';
  /** The handle of the node, from `start`. */
  node: number;
  /** The peer. */
  to: number;
}

/** Makes the state machine lag: entries above `limit` wait. -1 removes the limit. */
export interface ApplyCall {
  call: 'apply';
  /** The handle of the node, from `start`. */
  node: number;
  /** The last index that may be applied, or -1 for no limit. */
  limit: number;
}

/**
 * Makes the library’s next `write` or `read` of its storage return an error, or the next `save`
 * or `load` of a snapshot by its state machine.
 */
export interface FailStorageCall {
  call: 'failStorage';
  /** The handle of the node, from `start`. */
  node: number;
  access: 'write' | 'read' | 'save' | 'load';
  /**
   * Delays the error of a `write`: report a write, and give the library the error at its
   * `written`. With `late`, report an empty write, so nothing is stored. With `stored`, report the
   * library’s write, so it is stored despite the error.
   */
  when?: 'late' | 'stored';
}

/** Makes goroutines that hold no lock wait at a place. */
export interface PauseCall {
  call: 'pause';
  /** The handle of the node, from `start`. */
  node: number;
  /** One of `places` in `hello`. */
  place: string;
  /** Which of them wait there. With `none`, those that wait go on. */
  goroutines: 'next' | 'all' | 'none';
}

/** Begins the library’s own shutdown. All other calls go on until `stop`. */
export interface ShutdownCall {
  call: 'shutdown';
  /** The handle of the node, from `start`. */
  node: number;
}

/** Begins one of the adapter’s own operations. All other calls go on meanwhile. */
export interface OperateCall {
  call: 'operate';
  /** The handle of the node, from `start`. */
  node: number;
  /** One of `operations` in `hello`. */
  name: string;
  /** Within its range, or 0 if it takes no number. */
  value: number;
  /** The id of the call, for `returned`. */
  request: string;
}

export type Report = 'status' | 'messages' | 'writes';

export interface Waiver {
  /** The code of a rule whose evidence is not `outcome`. */
  rule: string;
  /** Why the library is safe although it breaks the rule. */
  reason: string;
}

export interface Bound {
  /** The code of a timing rule: `leads-without-quorum` or `shutdown-hangs`. */
  rule: string;
  /** The time that the library needs, in minimum election timeouts. */
  timeouts: number;
  /** Why it needs that time, and why that is safe. */
  reason: string;
}

export interface Places {
  /** Its function and its ordinal there, such as `Start/2`. */
  name: string;
  /** Such as `raft.go:76`. */
  where: string;
}

export type ExcludableFault =
  | 'reordering'
  | 'duplication'
  | 'mixed-options'
  | 'disk-faults'
  | 'timing-faults'
  | 'crashes'
  | 'clients';

/** The library’s fault model. It limits the faults of random runs, and never the rules. */
export interface Model {
  /** Faults that the library’s manual rules out. */
  excludes?: ExcludableFault[];
  /** The allowed numbers of initial voters. Default: all. */
  clusterSizes?: number[];
  /**
   * The shortest election timeout with which it works if a message takes one tick. Above 10, each
   * tick of a test is several ticks of the adapter.
   */
  electionTimeoutTicksMin?: number;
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
  | 'aborted-transfers'
  | 'late-write-errors'
  | 'snapshot-errors'
  | 'shutdown'
  | 'start-errors'
  | 'reported-configuration';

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
  /** The default value. */
  usual: number;
  /** All nodes must have the same value, for the life of the cluster. */
  shared?: boolean;
  /** Only scenarios change it. Random runs keep the default. */
  scripted?: boolean;
}

/** The values of options that cannot be changed. */
export interface Fixed {
  /** Default: off. */
  preVote?: boolean;
  /** Default: off. */
  checkQuorum?: boolean;
  /**
   * Whether a new leader appends a no-op. Default: on. If declared `true`, each term of a test’s
   * initial logs also begins with a no-op.
   */
  noOp?: boolean;
  /** Whether even a change of one voter is joint. Default: off. */
  jointConsensus?: boolean;
}

/** Design choices that Raft leaves open, which the checks follow. */
export interface Contract {
  /** When a configuration takes effect. Default `apply`. */
  configuration?: 'append' | 'apply';
  /** Whether a node may apply entries that it is still writing. Default `after-write`. */
  applies?: 'after-write' | 'during-write';
  /**
   * What a leader does once its removal is committed. If it keeps leading, Whitewater stops it.
   * Default `steps-down`.
   */
  removedLeader?: 'steps-down' | 'steps-down-later' | 'keeps-leading';
  /**
   * Whether a leader replicates to a removed node until the node learns of its removal.
   * `stopped-by-host`: it does not, and the library’s manual tells the host to stop that node.
   * Default `not-told`.
   */
  removedNodes?: 'not-told' | 'told' | 'stopped-by-host';
  /** Whether a removed node can be added again. Default `reusable`. */
  ids?: 'reusable' | 'never-reused';
  /** Whether a voter can become a learner. Default `possible`. */
  demotions?: 'possible' | 'impossible';
  /** With `half`, 2 of 4 voters commit, while an election needs 3. Default `majority`. */
  commitQuorum?: 'majority' | 'half';
  /**
   * Whether a joining node starts with the initial configuration. Default `first-members`, or
   * `empty` with a `firstEntry`.
   */
  joiners?: 'first-members' | 'empty';
  /**
   * With `members`, each initial node bootstraps by writing a `configuration` entry at index 1, in
   * its first answer to `start`. Default `none`.
   */
  firstEntry?: 'none' | 'members';
  /**
   * With `founder`, the initial voter with the lowest id leads term 1 without votes when it starts
   * with an empty disk. No other node may win that term. Default `elected`.
   */
  firstLeader?: 'elected' | 'founder';
  /** Who decides when to take a snapshot and to compact. Default `host`. */
  snapshots?: 'host' | 'library';
  /**
   * With `mapped`, a term of the library can have several leaders, and the adapter reports a
   * separate term for each. Default `plain`.
   */
  terms?: 'plain' | 'mapped';
  /**
   * If a node sends a peer one request at a time: its longest wait for a response, with back-off,
   * in minimum election timeouts, rounded up.
   */
  rpcTimeout?: number;
  /**
   * If the library ignores `heartbeatTicks`: the fewest heartbeats per minimum election timeout.
   */
  heartbeatsPerTimeout?: number;
}

export interface Operation {
  /** Letters and digits, such as `reloadConfig`. */
  name: string;
  /** The lowest value of its number. Default 0. */
  min?: number;
  /** The highest value. Without it, the operation takes no number. */
  max?: number;
  /** Only scenarios call it, and random runs do not. */
  scripted?: boolean;
}

export interface Addition {
  /**
   * What the adapter has gained: the name of a setting, the capability `shutdown`, or a capability
   * that ends in `-errors`.
   */
  name: string;
  /** The first edition whose random runs draw it, such as `0.9`. */
  edition: string;
}

/** The answer to `hello`. */
export interface About {
  /** The version of the protocol, which is 5. Older adapters name a lower one. */
  protocol: 1 | 2 | 3 | 4 | 5;
  /** The name of the library, such as `etcd raft`. */
  name: string;
  /** Its exact version. */
  version: string;
  /** What the adapter reports beyond a black box. Default: all three. */
  reports?: Report[];
  /** The weakest evidence that fails a test, unless `--fail-on` is given. Default `act`. */
  failOn?: 'outcome' | 'act' | 'convention';
  /** Rules that the library breaks safely, each with the reason. */
  waivers?: Waiver[];
  /** Timing rules for which the library needs longer. They fail after that. */
  bounds?: Bound[];
  /** Where `pause` can pause goroutines. The kits for `lab` and for Go servers list them. */
  places?: Places[];
  /** The library reads the time of day, so `start` should have `clock`. */
  wantsClock?: boolean;
  /** The adapter simulates a server’s sockets and files, so `start` should have `choices`. */
  wantsChoices?: boolean;
  /** The library’s fault model. It limits the faults of random runs, and never the rules. */
  model?: Model;
  /** Its capabilities. Tests that need others are skipped. */
  can: Capability[];
  /** The options that it supports, besides `electionTimeoutTicksMin` and `heartbeatTicks`. */
  options: Setting[];
  /** The library’s own settings. Tests choose them, and random runs vary them. */
  settings?: SettingRange[];
  /** The order in which a host may store the parts of one write. Default `atomic`. */
  writeOrder?: 'atomic' | 'entries-first' | 'state-first' | 'any';
  /** The values of options that cannot be changed. */
  fixed?: Fixed;
  /** Design choices that Raft leaves open, which the checks follow. */
  contract?: Contract;
  /**
   * What makes syncs that the adapter cannot see, such as `RocksDB`. Durability is then not
   * checked.
   */
  unseenSyncs?: string;
  /** The library’s own calls, which tests make with `operate`. */
  operations?: Operation[];
  /** What random runs of earlier editions leave out. */
  added?: Addition[];
  /** The library requires that all nodes’ snapshots at one index have the same `data`. */
  identicalSnapshots?: boolean;
}

export type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/**
 * A node’s Raft state. Report it in the answer to `start`, and after each change. With
 * `reported-configuration`, `members` is the configuration that the node uses.
 */
export interface Status {
  role: Role;
  /** The current term. */
  term: number;
  /** Its vote in this term, or -1. */
  vote: number;
  /** The leader that it knows, or -1. It may be from an earlier term. */
  leader: number;
  /** Its commit index. */
  commit: number;
  /** A configuration. */
  members?: Members;
}

/**
 * A disk write, which Whitewater confirms with `written`. A new commit index needs no write: it
 * is stored with the next one.
 */
export interface Write {
  /** They replace the log from their first index on. */
  entries?: Entry[];
  /** A snapshot, which replaces the start of the log. */
  snapshot?: Snapshot;
  /** The received `snapshot` does not replace the log. */
  keepsLog?: boolean;
  /** An offered snapshot that the library now stores. */
  taken?: Snapshot;
  /** Removes the entries from this index on. */
  truncate?: number;
  /** Removes the entries up to this index. A snapshot must cover them. */
  compact?: number;
  /** The stored term. Default: that of the latest status. */
  term?: number;
  /** The stored vote, or -1. Default: that of the latest status. */
  vote?: number;
  /** Anything else to store. It replaces the previous `state`. */
  state?: string;
  /**
   * If `reports` lacks `writes`: `state` as it is when only a part of this write is on disk. The
   * node restarts with it after a crash that comes while this is the oldest pending write.
   */
  partialState?: string;
  /** It leaves the log and the state machine in memory as they are. */
  diskOnly?: boolean;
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
  /** A heartbeat is an append-request, and a message that Raft does not have is `other`. */
  kind: MessageKind;
  /** The receiver. */
  to: number;
  /** The term it carries. */
  term: number;
  /**
   * vote-request: lastLogIndex. append-request: prevLogIndex. append-response: the last matching
   * index, or the rejected index. snapshot-request: lastIncludedIndex.
   */
  index?: number;
  /** The term of the entry at `index`. */
  logTerm?: number;
  /** append-request: the number of entries. */
  entries?: number;
  /** append-request: leaderCommit. */
  commit?: number;
  /** Whether a response is a rejection. */
  refused?: boolean;
  /** vote-request: whether a leadership transfer caused it. */
  forced?: boolean;
  /**
   * append-response: `index` and `logTerm` only name the last entry, which is an acknowledgement
   * if the leader has that entry.
   */
  logEnd?: boolean;
  /** other: the library’s name for it. */
  name?: string;
  /** The message itself, such as JSON or base64. The receiver gets it unchanged. */
  body: unknown;
}

export interface Read {
  /** The `request` of the call. */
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

export interface Frame {
  /** Its name, which must be the same in every run and build. */
  function: string;
  /** The path of its source. */
  file: string;
  /** From 1, or 0 if it is unknown. */
  line: number;
}

/** Where the library was when it called the adapter, or panicked. */
export interface Stack {
  at: 'send' | 'store' | 'apply' | 'panic';
  /** Innermost first, without those of the runtime, the kit and the adapter. */
  frames: Frame[];
}

export interface Paused {
  /** As in `pause`. */
  place: string;
  /** Its line and function, and their callers. */
  where: string;
  /** False if it goes on. */
  waits: boolean;
}

/** The parts of a `panic` that the adapter itself has detected. */
export interface Diagnosis {
  /** Such as `deadlock`. */
  kind: string;
  /** What is wrong, without the kind. */
  message: string;
  /** Such as `raft.go:12`. */
  place?: string;
}

/** Like a write, but only in memory. */
export interface MemoryChange {
  /** They replace the log from their first index on. */
  entries?: Entry[];
  /** A snapshot, which replaces the start of the log. */
  snapshot?: Snapshot;
  /** The received `snapshot` does not replace the log. */
  keepsLog?: boolean;
  /** Removes the entries from this index on. */
  truncate?: number;
  /** Removes the entries up to this index. A snapshot must cover them. */
  compact?: number;
}

/** A committed configuration that the node uses before it applies its entry again. */
export interface StoredMembers {
  /** The index of its entry. */
  index: number;
  /** A configuration. */
  members: Members;
}

/** The library’s shutdown has returned. Report it again whenever `open` changes. */
export interface ShutDown {
  /** How many of the calls `propose`, `read` and `change` still wait for it. */
  open: number;
}

export interface Raised {
  access: 'write' | 'read' | 'save' | 'load';
}

export interface OwnValue {
  /** A letter, and then up to 39 letters, digits or underscores. */
  name: string;
  /** Empty for none. Conditions compare a text such as `12` as a number. */
  value: string;
}

export interface Returned {
  /** The `request` of the call `operate`. */
  request: string;
  /** The library’s error, if the operation has failed. */
  error?: string;
}

export interface Violation {
  /** Up to 60 small letters, digits and hyphens, such as `applies-in-order`. */
  rule: string;
  /** What is wrong. */
  message: string;
  /** Where it was noticed, innermost first, with the adapter’s frames. */
  frames?: Frame[];
}

/** The library’s output. Omit empty fields. */
export interface Output {
  /**
   * A node’s Raft state. Report it in the answer to `start`, and after each change. With
   * `reported-configuration`, `members` is the configuration that the node uses.
   */
  status?: Status;
  /**
   * Replaces `status` if its commit index and `committed` hold only once all pending writes are
   * durable.
   */
  statusAfterWrite?: Status;
  /**
   * A disk write, which Whitewater confirms with `written`. A new commit index needs no write: it
   * is stored with the next one.
   */
  write?: Write;
  /** Messages to send now. */
  messages?: Message[];
  /** Messages to send once all pending writes are durable, including any in this answer. */
  messagesAfterWrite?: Message[];
  /** Entries to apply now, in order, each once. */
  committed?: Entry[];
  /** If `reports` lacks `writes`: the commands that the library applies now, in order. */
  applied?: string[];
  /**
   * If `reports` lacks `writes`: all commands in a snapshot that the library has loaded. `applied`
   * follows them.
   */
  restored?: string[];
  /** The `data` of each `propose` that the library now reports to its client as committed. */
  confirmed?: string[];
  /** Confirmed reads, each with its ReadIndex. */
  reads?: Read[];
  /**
   * Earlier calls that the library now rejects, and that never take effect. Omit those whose
   * outcome is unknown.
   */
  failed?: Failed[];
  /** A leader’s matchIndex and nextIndex for each peer. Report all whenever one changes. */
  progress?: Progress[];
  /** The library asks for a snapshot. The call `snapshot` follows. */
  wantsSnapshot?: boolean;
  /** The leader has aborted a transfer, and still leads. */
  transferAborted?: boolean;
  /**
   * Why the library shuts the node down: after an error from `failStorage`, or after its removal.
   */
  stopped?: string;
  /**
   * Lines that the node has logged or printed. Whitewater reads them even if the answer has
   * `panic`.
   */
  log?: string[];
  /** The library’s own description of its state, if it has changed. */
  view?: string;
  /**
   * Why the library rejected the call, without changing anything. If it rejects `start`, the test
   * is skipped, or fails if a member cannot restart.
   */
  refused?: string;
  /** The message of the library’s panic or exception. Whitewater stops the node. */
  panic?: string;
  /** The message, file and line of a failure in the adapter’s own code. */
  adapterError?: string;
  /** The library’s stack at a `panic`, and others if `start` had `stacks`. */
  stacks?: Stack[];
  /** Goroutines that begin to wait at a place, or go on. */
  paused?: Paused[];
  /** The parts of a `panic` that the adapter itself has detected. */
  diagnosis?: Diagnosis;
  /** Changes that leave the disk as it is, in order, and before `write`. */
  memory?: MemoryChange[];
  /** A committed configuration that the node uses before it applies its entry again. */
  storedMembers?: StoredMembers;
  /** The library’s shutdown has returned. Report it again whenever `open` changes. */
  shutDown?: ShutDown;
  /**
   * The errors from `failStorage` that have reached the library. Whitewater reads them even if the
   * answer has `stopped`.
   */
  raised?: Raised[];
  /**
   * Values that conditions read as `NODE.own.NAME`. Each holds until its name is reported again.
   */
  own?: OwnValue[];
  /** Operations that have ended. One that is `refused` has ended too. */
  returned?: Returned[];
  /** The adapter’s own rules that the node has broken. Reports put `adapter-` before each name. */
  violations?: Violation[];
}

export interface NodeOutput {
  /** Which node. */
  node: number;
  /**
   * A node’s Raft state. Report it in the answer to `start`, and after each change. With
   * `reported-configuration`, `members` is the configuration that the node uses.
   */
  status?: Status;
  /**
   * Replaces `status` if its commit index and `committed` hold only once all pending writes are
   * durable.
   */
  statusAfterWrite?: Status;
  /**
   * A disk write, which Whitewater confirms with `written`. A new commit index needs no write: it
   * is stored with the next one.
   */
  write?: Write;
  /** Messages to send now. */
  messages?: Message[];
  /** Messages to send once all pending writes are durable, including any in this answer. */
  messagesAfterWrite?: Message[];
  /** Entries to apply now, in order, each once. */
  committed?: Entry[];
  /** If `reports` lacks `writes`: the commands that the library applies now, in order. */
  applied?: string[];
  /**
   * If `reports` lacks `writes`: all commands in a snapshot that the library has loaded. `applied`
   * follows them.
   */
  restored?: string[];
  /** The `data` of each `propose` that the library now reports to its client as committed. */
  confirmed?: string[];
  /** Confirmed reads, each with its ReadIndex. */
  reads?: Read[];
  /**
   * Earlier calls that the library now rejects, and that never take effect. Omit those whose
   * outcome is unknown.
   */
  failed?: Failed[];
  /** A leader’s matchIndex and nextIndex for each peer. Report all whenever one changes. */
  progress?: Progress[];
  /** The library asks for a snapshot. The call `snapshot` follows. */
  wantsSnapshot?: boolean;
  /** The leader has aborted a transfer, and still leads. */
  transferAborted?: boolean;
  /**
   * Why the library shuts the node down: after an error from `failStorage`, or after its removal.
   */
  stopped?: string;
  /**
   * Lines that the node has logged or printed. Whitewater reads them even if the answer has
   * `panic`.
   */
  log?: string[];
  /** The library’s own description of its state, if it has changed. */
  view?: string;
  /**
   * Why the library rejected the call, without changing anything. If it rejects `start`, the test
   * is skipped, or fails if a member cannot restart.
   */
  refused?: string;
  /** The message of the library’s panic or exception. Whitewater stops the node. */
  panic?: string;
  /** The message, file and line of a failure in the adapter’s own code. */
  adapterError?: string;
  /** The library’s stack at a `panic`, and others if `start` had `stacks`. */
  stacks?: Stack[];
  /** Goroutines that begin to wait at a place, or go on. */
  paused?: Paused[];
  /** The parts of a `panic` that the adapter itself has detected. */
  diagnosis?: Diagnosis;
  /** Changes that leave the disk as it is, in order, and before `write`. */
  memory?: MemoryChange[];
  /** A committed configuration that the node uses before it applies its entry again. */
  storedMembers?: StoredMembers;
  /** The library’s shutdown has returned. Report it again whenever `open` changes. */
  shutDown?: ShutDown;
  /**
   * The errors from `failStorage` that have reached the library. Whitewater reads them even if the
   * answer has `stopped`.
   */
  raised?: Raised[];
  /**
   * Values that conditions read as `NODE.own.NAME`. Each holds until its name is reported again.
   */
  own?: OwnValue[];
  /** Operations that have ended. One that is `refused` has ended too. */
  returned?: Returned[];
  /** The adapter’s own rules that the node has broken. Reports put `adapter-` before each name. */
  violations?: Violation[];
}

/** The answer to `tick`. */
export interface TickAnswer {
  /** How many ticks passed. */
  ticks: number;
  /** The output of each node that has any, after the last tick. */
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
  | FailStorageCall
  | PauseCall
  | ShutdownCall
  | OperateCall;
