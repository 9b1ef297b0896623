// Raft as a pure state machine, without I/O, a clock, random numbers, logging or Node APIs.
//
// The protocol in short: Time is divided into terms. Each term has at most one leader, which a
// quorum of nodes elects. A node votes once per term, and only for a candidate whose log is at
// least as up to date as its own (election.ts). The leader appends commands to its log and sends
// them to the other nodes. A follower appends them if its log matches the leader's directly before
// them, and removes entries that conflict (replication.ts, append.ts). An entry is committed once a
// quorum stores it durably, together with an entry of the leader's own term (commit.ts). It is then
// never lost or changed.
//
// A server runs a node: it passes messages, ticks and completed writes to inputs.ts, and carries
// out the `Output` after each call in the order that output.ts describes. It also draws random
// election timeouts. `Output` separates messages that can be sent at once from those that must wait
// for the disk.
//
// Where to find what: receive.ts compares terms, transitions.ts changes roles and terms, and
// quorum.ts counts nodes. Members change through joint configurations (membership.ts). A snapshot
// replaces the start of a log (snapshot-*.ts). Reads are confirmed without the log (reads.ts).
// Leadership can be transferred (transfer.ts). Read-only peers copy from any node (read-only.ts).
// Client sessions apply each request only once (sessions.ts). recovery.ts checks what a disk
// contains and helps an operator restore a cluster that lost its quorum.
//
// Sources: D. Ongaro, J. Ousterhout, "In Search of an Understandable Consensus Algorithm" (extended
// version, 2014), called "the paper"; D. Ongaro, "Consensus: Bridging Theory and Practice" (2014),
// called "the thesis".

export { AssertionFailure, continueAfterFailures } from './assert.ts';
export {
  type Configuration,
  configurationOf,
  isJoint,
  isMember,
  isVoter,
  type Members,
  membersOf,
  NO_CONFIGURATION,
  sameConfiguration,
  settledOf,
} from './configuration.ts';
export { copyNode } from './copy.ts';
export {
  checksumAfter,
  ENTRY_KINDS,
  type Entry,
  type EntryContent,
  type EntryKind,
  entrySize,
  makeEntry,
} from './entry.ts';
export { campaign, type CampaignManner, forgetLeader, setElectionTimeout } from './election.ts';
export { acknowledgeApply, acknowledgeWrite, step, tick } from './inputs.ts';
export {
  appendNote,
  excuseDisk,
  propose,
  type ProposalOutcome,
  recordRequest,
  stepDown,
  stopLeading,
} from './leadership.ts';
export { commitTo } from './commit.ts';
export { Log, LOG_START, type LogBase } from './log.ts';
export {
  awaitsAddition,
  changeConfiguration,
  type ChangeOutcome,
  type ChangeRefusal,
  mayCampaign,
  promotedIn,
} from './membership.ts';
export type { MessageBus, OnResponse, SendError } from './message-bus.ts';
export {
  MESSAGE_KINDS,
  messageText,
  readMessage,
  type ReadMessage,
  readRequestId,
} from './message-text.ts';
export {
  type AppendRefusal,
  type AppendRequest,
  type AppendResponse,
  type FetchRequest,
  type FetchResponse,
  type Message,
  type MessageId,
  type MessageKind,
  type PreVoteRequest,
  type PreVoteResponse,
  type ReadRequest,
  type ReadResponse,
  type SnapshotPiece,
  type SnapshotRequest,
  type SnapshotResponse,
  type TimeoutNow,
  type VoteRequest,
  type VoteResponse,
} from './messages.ts';
export { mix, TextSum } from './mix.ts';
export {
  type Candidate,
  type CatchUp,
  type ConfigurationAt,
  createNode,
  type DurableState,
  type Follower,
  hearsLeader,
  type Leader,
  newLeader,
  type Node,
  type PeerProgress,
  type PreCandidate,
  type ReadOnly,
  restoreNode,
  type Role,
  ROLE_KINDS,
  type RoleKind,
  UNDRAWN,
} from './node.ts';
export { completeOptions, DEFAULT_OPTIONS, optionProblems, type Options } from './options.ts';
export {
  Bag,
  CORE_EVENT_KINDS,
  type CoreEvent,
  Output,
  type ReadOutcome,
  type StepDownReason,
  type VoteRefusal,
  type Write,
  type WritePosition,
} from './output.ts';
export {
  type Ballot,
  isQuorum,
  majorityOf,
  quorumIndex,
  type Tally,
  tallyBallots,
} from './quorum.ts';
export { NEVER_CONFIRMED_TICKS } from './types.ts';
export { attach, type AttachOutcome, staleTicks } from './read-only.ts';
export { readIndex, type ReadManner, type ReadStart } from './reads.ts';
export {
  type DiskVerdict,
  inspectDisk,
  recoveredState,
  type SyncedChecksums,
  termAndVoteChecksum,
} from './recovery.ts';
export { compactionLimit } from './rejoining.ts';
export { reportUnreachable } from './replication.ts';
export { type SessionCheck, SessionTable } from './sessions.ts';
export {
  dataChecksumOf,
  isIntact,
  type PartialSnapshot,
  sealed as sealedSnapshot,
  type Snapshot,
} from './snapshot.ts';
export { compactLog, recordSnapshot, takeSnapshot, takeSnapshotAt } from './snapshot-taking.ts';
export { transferLeadership, type TransferOutcome } from './transfer.ts';
export {
  type LogIndex,
  NO_REQUEST,
  NOBODY,
  type NodeId,
  type RequestId,
  type Term,
} from './types.ts';
