// What a rule can listen to. The first events come straight from the world. The others are raised by the
// keepers of shared facts (facts/), at the moment when a fact changes.

import type {
  AppendResponse,
  ConfigurationAt,
  CoreEvent,
  Entry,
  FetchResponse,
  LogIndex,
  NodeId,
  RequestId,
  Snapshot,
  SnapshotResponse,
  Term,
  TimeoutNow,
  VoteRequest,
  VoteResponse,
} from '../../core/index.ts';
import type { Confirmation } from './facts/clients/confirmations.ts';
import type { Overrun } from '../bounds.ts';
import type { Endpoint } from '../common/endpoint.ts';
import type { ViewFault } from '../common/declared/whole-server.ts';
import type { Fault } from '../common/fault.ts';
import type { CoveredApply, LogWrite, StoredMembers } from '../common/library.ts';
import type { NodeView } from '../common/node-view.ts';
import type { OpenOperation } from '../common/declared/own-operations.ts';
import type { ClientRequest, ClientResponse, Packet } from '../common/packet.ts';
import type { Raft } from '../common/raft.ts';
import type { Request } from '../listener.ts';
import type { Stall } from '../liveness/recovery.ts';
import type { Before } from '../server/before.ts';
import type { PendingRead, Server } from '../server/server.ts';
import type { Application } from './facts/replication/applied-commands.ts';
import type { WrongAnswer } from './facts/clients/client-history.ts';
import type { CommitStall } from './facts/replication/commit-stalls.ts';
import type { DoubtfulCommit } from './facts/replication/commits.ts';
import type { AppendedChange } from './facts/replication/configurations.ts';
import type { Contacts, Heeding, NewTerm } from './facts/leadership/contacts.ts';
import type { Election } from './facts/elections/leaders.ts';
import type { Leadership, Leaderships } from './facts/leadership/leaderships.ts';
import type { Divergence, Removal } from './facts/replication/logs.ts';
import type { ReadStart } from './facts/clients/reads.ts';
import type { Patience } from './facts/elections/election-timer.ts';
import type { Grant } from './facts/elections/receivers.ts';
import type { EndedWait, Open } from './facts/clients/request-waits.ts';
import type { SnapshotUse } from './facts/replication/snapshots.ts';
import type { SentVote, TermMessage, Vote } from './facts/elections/votes.ts';
import type { Breach } from './rule.ts';
import type { Client, Ended, MemberChange } from '../../core/client/index.ts';

/** A crash or a failed assertion. `said`: the implementation's own words for it. */
export interface Crash extends Pick<Breach, 'message' | 'expected' | 'observed' | 'about'> {
  readonly said: string;
}

/** A leader's matchIndex and nextIndex of a peer, and its `earlier` matchIndex. */
export interface Progress {
  readonly term: Term;
  readonly earlier: LogIndex;
  readonly match: LogIndex;
  readonly next: LogIndex;
}

export interface RuleEvents {
  /** A node runs, with what its disk held. */
  started(server: Server, node: NodeView): void;
  /** A node is about to crash. */
  crashing(server: Server): void;
  /** The scenario, an operator or a disk did something. */
  faulted(endpoint: Endpoint, fault: Fault): void;
  optionsChanged(server: Server): void;
  /** A packet leaves its sender. */
  sent(packet: Packet): void;
  /** A packet arrives, and its receiver is about to take it. */
  delivered(packet: Packet): void;
  /** A leader sends a TimeoutNow. */
  handedOver(order: TimeoutNow): void;
  /** A node is about to take a client's request, or a read that another node forwards. */
  requested(server: Server, node: NodeView, request: Request): void;
  /** A call may have changed a node. `changedFrom`: the first index of its log that is new; 0 for none. */
  changed(server: Server, node: NodeView, before: Before, changedFrom: LogIndex): void;
  /** A node says what happened inside it. */
  coreEvent(server: Server, event: CoreEvent): void;
  /** A write that took time became durable. */
  written(server: Server): void;
  tickEnded(): void;

  // From the ledger. These leave out the nodes of a cluster that a recovery has replaced.

  /** The term or the vote changed. `now` is the node's status, or its disk. */
  termOrVoteChanged(server: Server, before: Vote, now: Vote): void;
  /** A disk has lost this vote in its term, and what else the library stores is still as it was with that vote. */
  voteErased(server: Server, before: Vote): void;
  /** The view of a server, or of its twin, shows a fault. */
  viewFaulted(server: Server, fault: ViewFault): void;
  /** A node has started, and its disk had this term and vote. */
  restarted(server: Server, node: NodeView, durable: Vote): void;
  /** A node sends its vote, or counts it for itself. `first`: its first vote in that term. */
  voted(voter: NodeId, term: Term, candidate: NodeId, first: NodeId): void;
  /** Instead of `voted`: a node sends its first vote of a term in which its status shows it as a candidate. */
  votedAsCandidate(voter: NodeId, term: Term, candidate: NodeId): void;
  /** A node sends a vote or an acknowledgement in a lower term than that of its `last` vote. */
  answersBelowVote(server: Server, answer: VoteResponse | AppendResponse, last: SentVote): void;
  /** A message leaves that depends on its sender's vote for `candidate`. */
  reliesOnVote(server: Server, term: Term, candidate: NodeId): void;
  /** A node sends a RequestVote. */
  requestsVote(server: Server, request: VoteRequest): void;
  /** A node has become a candidate or a pre-candidate. */
  campaigning(server: Server, node: NodeView, before: Before): void;
  /** A status or a message shows a node as the leader of a term. `first`: the term's first leader. */
  elected(server: Server, term: Term, first: NodeId): void;
  /** Follows `elected`, with the votes that the leader was sent. */
  votesCounted(server: Server, node: NodeView, election: Election): void;
  /** A node's status has changed to that of a leader, or it acts as one for the first time. */
  becameLeader(server: Server, term: Term): void;
  /** A leader's commitIndex has changed. Where a removed leader may linger, any call that may have changed a leader. */
  leaderCommitted(server: Server, node: NodeView): void;
  /** A node has become leader, or its log has changed while it leads. `from`: as in `changed`. */
  leaderAppended(server: Server, node: NodeView, before: Before, from: LogIndex): void;
  /** A follower has another term or leader, or commits under a leader for which it has not voted. */
  followerChanged(server: Server, node: NodeView, before: Before): void;
  /** A message leaves whose term is above that on its sender's disk. */
  sendsUnwrittenTerm(server: Server, message: TermMessage): void;
  /** A node acknowledges a snapshot, or entries of which it is not plain that its disk and its leader have them. */
  acknowledgementInDoubt(server: Server, response: AppendResponse | SnapshotResponse): void;
  /** A leader has taken a response of a peer to which it still replicates. Left out if that only repeats what is committed. */
  progressed(server: Server, peer: NodeId, progress: Progress): void;
  /** A call has written over a log from `from` on. `entryRemoved` comes between these two. */
  overwriting(server: Server, node: NodeView, before: Before, from: LogIndex): void;
  overwritten(server: Server, node: NodeView, before: Before, from: LogIndex): void;
  /** The first entry that a log has lost in a call. */
  entryRemoved(server: Server, node: NodeView, removal: Removal): void;
  /** A log has an index and term that another had, but differs from that log. */
  logsDiverge(server: Server, node: NodeView, divergence: Divergence): void;
  /** A leader appends a membership change. */
  changeAppended(server: Server, node: NodeView, change: AppendedChange): void;
  /** A configuration follows a committed one. */
  configurationFollows(
    server: Server,
    node: NodeView,
    before: ConfigurationAt,
    next: ConfigurationAt,
  ): void;
  commitIndexChanged(server: Server, node: NodeView, before: Before): void;
  /** A node commits `entry`, and no node has before. `asLeader`: it leads, or was elected in the entry's term. */
  committing(server: Server, node: NodeView, entry: Entry, asLeader: boolean): void;
  /** Follows `committing`, unless a plain majority has stored and acknowledged the entry in its own term. */
  commitInDoubt(server: Server, node: NodeView, commit: DoubtfulCommit): void;
  /** The ledger has noted that the log is committed up to `index`, by a node in `term`. */
  committed(index: LogIndex, term: Term): void;
  /** A node takes or installs a snapshot, or starts with one. */
  holdsSnapshot(server: Server, snapshot: Snapshot): void;
  /** A node has started, or has a new snapshot. `covered`: the end of its snapshot; 0 for none. */
  logBegins(server: Server, node: NodeView, covered: LogIndex): void;
  /** A state machine is about to be replaced by a snapshot from another node. */
  restoring(server: Server, snapshot: Snapshot): void;
  /** A node is about to apply an entry. */
  applying(server: Server, node: NodeView, entry: Entry): void;
  /** Follows `applying`, unless that is the next entry, and the node knows that it is the committed one. */
  applyInDoubt(server: Server, node: NodeView, entry: Entry): void;
  /** A state machine is at `index`. `first`: the digest of the first that was. */
  stateReached(server: Server, index: LogIndex, first: number): void;
  /** A client's request takes effect with `entry`. `first`: the index at which it first did. */
  tookEffect(server: Server, entry: Entry, first: LogIndex): void;
  /** A node has accepted or rejected one attempt at a request that goes through the log. */
  proposed(server: Server, packet: ClientRequest, outcome: ReturnType<Raft['propose']>): void;
  /** A library rejects a request that it had accepted. */
  rejectedLate(server: Server, request: RequestId, why: string): void;
  /** A node of a library has applied an entry, even if a session kept it from taking effect. */
  libraryApplied(entry: Entry): void;
  /** A write that was first proposed after a confirmation is applied before the confirmed write. */
  confirmationOvertaken(confirmation: Confirmation, later: Entry): void;

  // From the other keepers of facts.

  /** Without a reported log: a node applies a command that was not proposed, or another than was applied there. */
  commandInDoubt(server: Server, application: Application): void;
  /** Without a reported log: a state machine is about to be replaced by a library's snapshot of so many commands. */
  restoringCommands(server: Server, count: number): void;
  /** A node adopts a term from a candidate, although it leads or is in contact with the leader. */
  heedsCandidate(server: Server, node: NodeView, heeding: Heeding, contacts: Contacts): void;
  /** A node enters a term by its own campaign, or before any campaign for it. */
  termRaised(server: Server, node: NodeView, newTerm: NewTerm, contacts: Contacts): void;
  /** A leader steps down in its own term. */
  steppedDown(server: Server, node: NodeView, contacts: Contacts): void;
  /** `steppedDown`, once the ledger knows what else the call did. */
  leadershipEnded(server: Server, node: NodeView, leaderships: Leaderships): void;
  /** A leader with check-quorum has heard from no quorum for an election timeout. */
  quorumSilent(server: Server, leadership: Leadership, leaderships: Leaderships): void;
  /** A node grants a vote or a pre-vote. */
  granted(server: Server, grant: Grant): void;
  /** A node has read an AppendEntries or InstallSnapshot of an earlier term. */
  readOldRequest(server: Server, node: NodeView, term: Term): void;
  /** A candidate has accepted an AppendEntries of its term. */
  candidateAccepted(server: Server, node: NodeView): void;
  followerTimedOut(server: Server, node: NodeView, patience: Patience): void;
  /** A pre-candidate becomes a candidate. */
  preVoteEnded(server: Server, node: NodeView): void;
  /** A node may answer a read, once it has applied the read's index. */
  readAllowed(server: Server, node: NodeView, read: PendingRead, start: ReadStart): void;
  /** A node stores or loads a snapshot. */
  usesSnapshot(server: Server, snapshot: Snapshot, use: SnapshotUse): void;
  /** A log has been longer than `limit` for a whole interval of the snapshot policy. */
  logStaysLong(server: Server, node: NodeView, limit: number): void;
  /** Every few ticks, for each open request for which a node needs nothing more. */
  requestOwed(server: Server, node: NodeView, open: Open, wait: EndedWait): void;
  /** Every few ticks, for each open request for which a node may need something that cannot be seen. */
  requestUnseen(server: Server, open: Open): void;
  /** Every few ticks, for each leader that has committed nothing since the last time. */
  commitStalls(server: Server, node: NodeView, stall: CommitStall): void;

  // From the host, and from the end of a test.

  /** A node starts, although an entry that it had made durable is damaged or missing. */
  startsDamaged(server: Server, index: LogIndex): void;
  /** A library changes its log in a way that its data cannot show afterwards. */
  libraryWrote(server: Server, write: LogWrite | StoredMembers | CoveredApply): void;
  /** The host refuses a read that a library has begun under `name`, because the leader changed. */
  readDropped(server: Server, name: string, request: RequestId): void;
  /** A library confirms a read for which its host no longer waits. */
  readConfirmedLate(server: Server, name: string, index: LogIndex): void;
  /** A leader has appended an entry at `index` because it was asked to leave a joint configuration. */
  leaveAppended(server: Server, node: NodeView, index: LogIndex): void;
  /** A read-only peer has taken a response of its source. */
  fetched(
    server: Server,
    node: NodeView,
    response: FetchResponse,
    staleTicks: { readonly before: number; readonly after: number },
  ): void;
  /** A client reports a membership change as done. */
  changeReported(ended: Ended, change: MemberChange): void;
  /** After a recovery, a node answers a client. */
  served(response: ClientResponse): void;
  crashed(crash: Crash): void;
  /** A call, a tick, a `settle` or the traffic has reached its bound. */
  overran(overrun: Overrun): void;
  /** Every few ticks, and in every busy one. */
  logsDue(): void;
  /** In the final check, a leader has kept a committed joint configuration for so many idle ticks. A write would end it. */
  idledInJoint(server: Server, node: NodeView, ticks: number): void;
  /** A shutdown is overdue after so many ticks: nothing holds it up, or it `takesEntries` still. If it has returned, `open` requests still wait. */
  shutdownOverdue(
    server: Server,
    ticks: number,
    open: number | undefined,
    takesEntries?: true,
  ): void;
  /** The cluster recovered so many ticks ago, and one of its members has not ended this operation. */
  operationOverdue(server: Server, operation: OpenOperation, ticks: number): void;
  /** The cluster has recovered, but has idled for a part of the ticks in which these clients repeated their requests. In a livelock, it had elections or no-ops then. */
  leftWaiting(
    clients: readonly Client[],
    ticks: number,
    idleTicks: number,
    isLivelock: boolean,
  ): void;
  /** Slow messages or writes excuse what is `missing` after so many ticks. `trial`: what another cluster has shown. */
  stalledByDelays(missing: string, ticks: number, trial: string): void;
  /** The cluster has not recovered in time. The first rule that fails names the stall. */
  stalled(stall: Stall): void;
  /** No order of the clients' requests explains all answers. */
  answeredWrongly(answer: WrongAnswer): void;
}

export type RuleEvent = keyof RuleEvents;

/**
 * Every event, and whether a search over nodes and disks alone raises it whenever it happens. There, rules
 * that listen to any other event are off. In whole worlds, every path raises all events.
 */
export const IS_IN_CORE_SEARCH: Readonly<Record<RuleEvent, boolean>> = {
  started: true,
  crashing: true,
  faulted: false,
  optionsChanged: true,
  sent: true,
  delivered: true,
  handedOver: true,
  requested: true,
  changed: true,
  coreEvent: false,
  written: true,
  tickEnded: false,
  termOrVoteChanged: true,
  voteErased: true,
  viewFaulted: false,
  restarted: true,
  voted: true,
  votedAsCandidate: true,
  answersBelowVote: false,
  reliesOnVote: true,
  requestsVote: true,
  campaigning: true,
  elected: true,
  votesCounted: true,
  becameLeader: true,
  leaderCommitted: true,
  leaderAppended: true,
  followerChanged: true,
  sendsUnwrittenTerm: true,
  acknowledgementInDoubt: true,
  progressed: true,
  overwriting: true,
  overwritten: true,
  entryRemoved: true,
  logsDiverge: true,
  changeAppended: true,
  configurationFollows: true,
  commitIndexChanged: true,
  committing: true,
  commitInDoubt: true,
  committed: true,
  holdsSnapshot: true,
  logBegins: true,
  restoring: false,
  applying: true,
  applyInDoubt: true,
  stateReached: false,
  tookEffect: false,
  proposed: false,
  rejectedLate: false,
  libraryApplied: false,
  confirmationOvertaken: false,
  commandInDoubt: false,
  restoringCommands: false,
  heedsCandidate: false,
  termRaised: false,
  steppedDown: false,
  leadershipEnded: false,
  quorumSilent: false,
  granted: false,
  readOldRequest: false,
  candidateAccepted: false,
  followerTimedOut: false,
  preVoteEnded: false,
  readAllowed: false,
  usesSnapshot: false,
  logStaysLong: false,
  requestOwed: false,
  requestUnseen: false,
  commitStalls: false,
  startsDamaged: false,
  libraryWrote: false,
  readDropped: false,
  readConfirmedLate: false,
  leaveAppended: false,
  fetched: false,
  changeReported: false,
  served: false,
  crashed: false,
  overran: false,
  logsDue: false,
  idledInJoint: false,
  shutdownOverdue: false,
  operationOverdue: false,
  leftWaiting: false,
  stalledByDelays: false,
  stalled: false,
  answeredWrongly: false,
};
