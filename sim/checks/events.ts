// The events that a rule can listen to. The first group comes straight from the simulator. The trackers in
// facts/ raise most of the others, at the moment when their state changes.
//
// An event named `…InDoubt` is raised only if a cheap test for the normal case fails. That keeps expensive
// rules off the hot path.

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
import type { ConfirmedWrite } from './facts/clients/confirmations.ts';
import type { LagUnderLoad, OutageUnderLoad, UnservedClients, Stall } from './final-check-facts.ts';
import type { Endpoint } from '../common/endpoint.ts';
import type { AppliedWrite, CalmAttempt, Rejection } from './facts/clients/first-tries.ts';
import type { IdleDeposition } from './facts/leadership/calm.ts';
import type { ConfirmedChange, ViewFault } from '../common/declared/whole-server.ts';
import type { Fault } from '../common/fault.ts';
import type {
  ConfigurationReport,
  CoveredApplyNotice,
  LogWrite,
  StoredConfigurationNotice,
} from '../common/library.ts';
import type { NodeView } from '../common/node-view.ts';
import type { OpenOperation } from '../common/declared/own-operations.ts';
import type { ClientRequest, ClientResponse, Packet } from '../common/packet.ts';
import type { Raft } from '../common/raft.ts';
import type { ClientOrReadRequest } from '../state/listener.ts';
import type { Before } from '../node/before.ts';
import type { PendingRead } from '../node/pending-requests.ts';
import type { CommandApplication } from './facts/replication/applied-commands.ts';
import type { WrongAnswer } from './facts/clients/client-history.ts';
import type { CommitStall } from './facts/replication/commit-stalls.ts';
import type { CommitToVerify } from './facts/replication/commits.ts';
import type { AppendedChange } from './facts/replication/configurations.ts';
import type { Contacts, CandidateTermAdoption, TermRaise } from './facts/leadership/contacts.ts';
import type { Election } from './facts/elections/leaders.ts';
import type { CheckQuorumPeriod, CheckQuorumTracker } from './facts/leadership/leaderships.ts';
import type { LogDivergence, RemovedEntry } from './facts/replication/logs.ts';
import type { ReadStart } from './facts/clients/reads.ts';
import type { ElectionTimer } from './facts/elections/election-timer.ts';
import type { GrantedVote } from './facts/elections/receivers.ts';
import type { EndedWait, UnansweredRequest } from './facts/clients/request-waits.ts';
import type { SnapshotUse } from './facts/replication/snapshots.ts';
import type { SentVote, TermMessage, TermAndVotedFor } from './facts/elections/votes.ts';
import type { Breach } from './rule.ts';
import type { Ended, MemberChange } from '../../core/client/index.ts';
import type { HostView, RunningHostView } from '../state/view.ts';
import type { ReadOnly } from '../common/read-only.ts';

/** A panic or a failed assertion in the implementation. `said` is its own error message. */
export interface Crash extends Pick<Breach, 'message' | 'expected' | 'observed' | 'about'> {
  readonly said: string;
}

/** A leader's matchIndex and nextIndex of a peer, and its `earlier` matchIndex. */
export interface PeerProgressChange {
  readonly term: Term;
  readonly earlier: LogIndex;
  readonly match: LogIndex;
  readonly next: LogIndex;
}

export interface RuleEvents {
  /** A node has started or restarted from its disk. */
  started(host: HostView, node: NodeView): void;
  /** A node is about to crash. */
  crashing(host: HostView): void;
  /** A fault was injected, or an operator intervened. */
  faulted(endpoint: Endpoint, fault: Fault): void;
  optionsChanged(host: HostView): void;
  /** A packet leaves its sender. */
  sent(packet: Readonly<Packet>): void;
  /** A packet has arrived, and its receiver is about to handle it. */
  delivered(packet: Readonly<Packet>): void;
  /** A leader sends a TimeoutNow. */
  handedOver(order: Readonly<TimeoutNow>): void;
  /** A node is about to handle a client's request, or a read that another node has forwarded. */
  requested(host: HostView, node: NodeView, request: Readonly<ClientOrReadRequest>): void;
  /** A call may have changed a node. `changedFrom`: the first index of its log that is new; 0 for none. */
  changed(host: HostView, node: NodeView, before: ReadOnly<Before>, changedFrom: LogIndex): void;
  /** A node reports an internal event, such as a step-down or the start of a transfer. */
  coreEvent(host: HostView, event: CoreEvent): void;
  /** A write that took time became durable. */
  written(host: HostView): void;
  tickEnded(): void;

  // Events from the ledger. They are not raised for the nodes of an old cluster that `recover` has replaced.

  /**
   * A node's term or vote has changed. `now` is `host.disk` if the change is on disk, and otherwise from
   * its status.
   */
  termOrVoteChanged(host: HostView, before: TermAndVotedFor, now: TermAndVotedFor): void;
  /** A node has erased its vote from disk within the same term, and has stored nothing in its place. */
  voteErased(host: HostView, before: TermAndVotedFor): void;
  /** The inspected state of a whole server, or of a second instance started from its files, violates a rule. */
  viewFaulted(host: HostView, fault: ViewFault): void;
  /** A node has started, and its disk had this term and vote. */
  restarted(host: HostView, node: NodeView, durable: TermAndVotedFor): void;
  /** A node sends its vote, or counts it for itself. `first`: its first vote in that term. */
  voted(voter: NodeId, term: Term, candidate: NodeId, first: NodeId): void;
  /** Instead of `voted`: a node sends its first vote of a term in which its status shows it as a candidate. */
  votedAsCandidate(voter: NodeId, term: Term, candidate: NodeId): void;
  /** A node sends a vote or an acknowledgement in a term below that of its latest vote, `last`. */
  answersBelowVote(host: HostView, answer: VoteResponse | AppendResponse, last: SentVote): void;
  /** A message leaves that depends on its sender's vote for `candidate`. */
  reliesOnVote(host: HostView, term: Term, candidate: NodeId): void;
  /** A node sends a RequestVote. */
  requestsVote(host: HostView, request: Readonly<VoteRequest>): void;
  /** A node has become a candidate or a pre-candidate. */
  campaigning(host: HostView, node: NodeView, before: ReadOnly<Before>): void;
  /** A status or a message shows a node as the leader of a term. `first`: the term's first leader. */
  elected(host: HostView, term: Term, first: NodeId): void;
  /** Raised after `elected`, with the votes that were sent to the new leader. */
  votesCounted(host: HostView, node: NodeView, election: Election): void;
  /** A node's status has changed to that of a leader, or it acts as one for the first time. */
  becameLeader(host: HostView, term: Term): void;
  /**
   * A leader's commitIndex has changed. If `mayLinger` is true, this is raised after every call that may
   * change a leader.
   */
  leaderCommitted(host: HostView, node: NodeView): void;
  /** A node has become leader, or a leader's log has changed. `from` is the first new index, or 0 for none. */
  leaderAppended(host: HostView, node: NodeView, before: ReadOnly<Before>, from: LogIndex): void;
  /** A follower's term or leader has changed, or it commits under a leader for which it did not vote. */
  followerChanged(host: HostView, node: NodeView, before: ReadOnly<Before>): void;
  /** A message leaves whose term is above that on its sender's disk. */
  sendsUnwrittenTerm(host: HostView, message: TermMessage): void;
  /**
   * A node acknowledges a snapshot, or entries that may be missing from its disk or differ from its leader's.
   */
  acknowledgementInDoubt(host: HostView, response: AppendResponse | SnapshotResponse): void;
  /**
   * A leader has handled a peer's response. Not raised if matchIndex is unchanged, committed and below
   * nextIndex.
   */
  progressed(host: HostView, peer: NodeId, progress: PeerProgressChange): void;
  /**
   * A call has overwritten or truncated a log from index `from`. Next come `entryRemoved`, if any, and
   * `overwritten`.
   */
  overwriting(host: HostView, node: NodeView, before: ReadOnly<Before>, from: LogIndex): void;
  overwritten(host: HostView, node: NodeView, before: ReadOnly<Before>, from: LogIndex): void;
  /** A call has removed entries from a log. `removal` describes the first of them. */
  entryRemoved(host: HostView, node: NodeView, removal: RemovedEntry): void;
  /** Two logs have an entry with the same index and term, but differ at or before that entry. */
  logsDiverge(host: HostView, node: NodeView, divergence: LogDivergence): void;
  /** A leader appends a membership change. */
  changeAppended(host: HostView, node: NodeView, change: AppendedChange): void;
  /** A node moves from the committed configuration `before` to the configuration `next`. */
  configurationFollows(
    host: HostView,
    node: NodeView,
    before: ConfigurationAt,
    next: ConfigurationAt,
  ): void;
  /** A library's node has finished a start, a truncation or a snapshot, and reports its configuration. */
  configurationReported(host: HostView, node: NodeView, report: ConfigurationReport): void;
  commitIndexChanged(host: HostView, node: NodeView, before: ReadOnly<Before>): void;
  /** A node is the first to commit `entry`. `asLeader`: the node leads, or was elected in the entry's term. */
  committing(host: HostView, node: NodeView, entry: Entry, asLeader: boolean): void;
  /**
   * A commit needs a closer look. Not raised in the normal case, where a simple majority has stored and
   * acknowledged an entry of the leader's term.
   */
  commitInDoubt(host: HostView, node: NodeView, commit: CommitToVerify): void;
  /** The ledger has noted that the log is committed up to `index`, by a node in `term`. */
  committed(index: LogIndex, term: Term): void;
  /** A node takes or installs a snapshot, or starts with one. */
  holdsSnapshot(host: HostView, snapshot: Snapshot): void;
  /** A node has started, or has a new snapshot. `covered`: the end of its snapshot; 0 for none. */
  logBegins(host: HostView, node: NodeView, covered: LogIndex): void;
  /** A state machine is about to be replaced by a snapshot from another node. */
  restoring(host: HostView, snapshot: Snapshot): void;
  /** A node is about to apply an entry. */
  applying(host: HostView, node: NodeView, entry: Entry): void;
  /**
   * Raised after `applying` if the entry is out of order, above the node's commitIndex, or not the committed
   * entry.
   */
  applyInDoubt(host: HostView, node: NodeView, entry: Entry): void;
  /**
   * A state machine has reached `index`. `first` is the digest of the first state machine that reached that
   * index.
   */
  stateReached(host: HostView, index: LogIndex, first: number): void;
  /** A client's request takes effect with `entry`. `first`: the index at which it first did. */
  tookEffect(host: HostView, entry: Entry, first: LogIndex): void;
  /** A node has accepted or rejected one attempt at a request that goes through the log. */
  proposed(host: HostView, packet: ClientRequest, outcome: ReturnType<Raft['propose']>): void;
  /** A library rejects a request that it had accepted. */
  rejectedLate(host: HostView, request: RequestId, why: string): void;
  /** A node of a library has applied an entry, even if a session kept it from taking effect. */
  libraryApplied(entry: Entry): void;
  /**
   * A write was confirmed to its client and is not applied yet, but `later`, first proposed after that, is
   * applied.
   */
  confirmationOvertaken(confirmation: ConfirmedWrite, later: Entry): void;

  // Events from the other trackers in facts/.

  /**
   * Only if the log is not reported: a node applies a command that nobody proposed, or that differs from the
   * command first applied at that position.
   */
  commandInDoubt(host: HostView, application: CommandApplication): void;
  /** Only if the log is not reported: a node is about to load a snapshot that covers `count` commands. */
  restoringCommands(host: HostView, count: number): void;
  /** A node adopts a term from a candidate, although it leads or is in contact with the leader. */
  heedsCandidate(
    host: HostView,
    node: NodeView,
    heeding: CandidateTermAdoption,
    contacts: Contacts,
  ): void;
  /** A node enters a new term as a candidate, or enters a term for which no node has campaigned. */
  termRaised(host: HostView, node: NodeView, newTerm: TermRaise, contacts: Contacts): void;
  /** A leader steps down in its own term. */
  steppedDown(host: HostView, node: NodeView, contacts: Contacts): void;
  /**
   * Like `steppedDown`, but raised after the ledger has recorded the call's other changes, such as a commit.
   */
  leadershipEnded(host: HostView, node: NodeView, leaderships: CheckQuorumTracker): void;
  /** A leader with check-quorum has heard from no quorum for an election timeout. */
  quorumSilent(
    host: HostView,
    leadership: CheckQuorumPeriod,
    leaderships: CheckQuorumTracker,
  ): void;
  /** A node grants a vote or a pre-vote. */
  granted(host: HostView, grant: GrantedVote): void;
  /** A node has read an AppendEntries or InstallSnapshot of an earlier term. */
  readOldRequest(host: HostView, node: NodeView, term: Term): void;
  /** A candidate has accepted an AppendEntries of its term. */
  candidateAccepted(host: HostView, node: NodeView): void;
  followerTimedOut(host: HostView, node: NodeView, timer: ElectionTimer): void;
  /** A pre-candidate becomes a candidate. */
  preVoteEnded(host: HostView, node: NodeView): void;
  /** A node may answer a read, once it has applied the read's index. */
  readAllowed(host: HostView, node: NodeView, read: ReadOnly<PendingRead>, start: ReadStart): void;
  /** A node stores or loads a snapshot. */
  usesSnapshot(host: HostView, snapshot: Snapshot, use: SnapshotUse): void;
  /** A log has been longer than `limit` for a whole interval of the snapshot policy. */
  logStaysLong(host: HostView, node: NodeView, limit: number): void;
  /** Raised every few ticks for each open request that its node could answer without waiting for a peer. */
  requestOwed(host: HostView, node: NodeView, open: UnansweredRequest, wait: EndedWait): void;
  /**
   * Raised every few ticks for each open request whose node may be waiting for something that it does not
   * report.
   */
  requestUnseen(host: HostView, open: UnansweredRequest): void;
  /**
   * Raised every few ticks for each leader that has uncommitted entries of its term, and has committed none
   * meanwhile.
   */
  commitStalls(host: HostView, node: NodeView, stall: CommitStall): void;
  /** The leader of a calm cluster has rejected a request, or has not answered it for very long. */
  firstTryFailed(host: HostView, attempt: CalmAttempt, rejection: Rejection): void;
  /** A server has rejected a write long after it applied that write, or has not answered it for very long. */
  appliedWriteFailed(host: HostView, write: AppliedWrite, rejection: Rejection): void;
  /** The leader of an idle cluster without faults no longer leads. */
  deposedWhileIdle(host: HostView, deposition: IdleDeposition): void;

  // Events from the simulated host, and from the final check.

  /** A node starts, although an entry that it had made durable is damaged or missing. */
  startsDamaged(host: HostView, index: LogIndex): void;
  /**
   * A library makes a write or an apply that must be checked now, because its resulting log will not show it.
   */
  libraryWrote(
    host: HostView,
    write: LogWrite | StoredConfigurationNotice | CoveredApplyNotice,
  ): void;
  /** The host rejects a pending read because the leader has changed. The library knows that read as `name`. */
  readDropped(host: HostView, name: string, request: RequestId): void;
  /** A library confirms a read for which its host no longer waits. */
  readConfirmedLate(host: HostView, name: string, index: LogIndex): void;
  /** A leader has appended an entry at `index` because it was asked to leave a joint configuration. */
  leaveAppended(host: HostView, node: NodeView, index: LogIndex): void;
  /** A read-only peer has handled a response of the node from which it fetches entries. */
  fetched(
    host: HostView,
    node: NodeView,
    response: Readonly<FetchResponse>,
    staleTicks: { readonly before: number; readonly after: number },
  ): void;
  /** A client reports a membership change as done. */
  changeReported(ended: Ended, change: MemberChange): void;
  /** A whole server has answered a membership change with success. */
  changeConfirmed(host: HostView, change: ConfirmedChange): void;
  /** A node answers a client, in a run that has used `recover`. */
  served(response: ClientResponse): void;
  crashed(crash: Crash): void;
  /**
   * A limit against livelocks is exceeded: on the work of one call, tick or `settle`, or on the messages in
   * flight.
   */
  overran(overrun: ExceededBound): void;
  /** It is time to check the length of the logs. Raised every few ticks, and in every busy tick. */
  logsDue(): void;
  /**
   * In the final check, a leader has stayed in a committed joint configuration for `ticks`. A new write would
   * make it leave.
   */
  idledInJoint(host: HostView, node: NodeView, ticks: number): void;
  /**
   * A clean shutdown is overdue after `ticks`. If it has returned, `open` is the number of requests that it
   * left unanswered. Otherwise `open` is undefined, and `takesEntries` is set if the node still accepts
   * entries.
   */
  shutdownOverdue(
    host: HostView,
    ticks: number,
    open: number | undefined,
    takesEntries?: true,
  ): void;
  /** An adapter-defined operation on a member has not returned, `ticks` after the cluster recovered. */
  operationOverdue(host: HostView, operation: OpenOperation, ticks: number): void;
  /** The cluster has recovered, but some clients get no result. */
  leftWaiting(wait: UnservedClients): void;
  /**
   * A stall is exempt because messages or writes are slow. `missing` says what the cluster has not achieved
   * in `ticks`, and `trial` how a comparison cluster did.
   */
  stalledByDelays(missing: string, ticks: number, trial: string): void;
  /** A node has not caught up in time under a steady load without faults. */
  lagsUnderLoad(host: RunningHostView, lag: LagUnderLoad): void;
  /** No client has had an answer in time under a steady load without faults. `host` leads, or has led. */
  failsUnderLoad(host: RunningHostView, outage: OutageUnderLoad): void;
  /** The cluster has not recovered in time. The stall is reported under the first rule that fails. */
  stalled(stall: Stall): void;
  /** The clients' history is not linearizable. */
  answeredWrongly(answer: WrongAnswer): void;
}

export type RuleEvent = keyof RuleEvents;

/**
 * For each event: whether `explore` raises it when it searches only nodes and disks, without clocks, state
 * machines or responses to clients. In that search, a rule is off if it listens to an event marked false. A
 * full simulation raises all events.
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
  configurationReported: false,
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
  firstTryFailed: false,
  appliedWriteFailed: false,
  deposedWhileIdle: false,
  startsDamaged: false,
  libraryWrote: false,
  readDropped: false,
  readConfirmedLate: false,
  leaveAppended: false,
  fetched: false,
  changeReported: false,
  changeConfirmed: false,
  served: false,
  crashed: false,
  overran: false,
  logsDue: false,
  idledInJoint: false,
  shutdownOverdue: false,
  operationOverdue: false,
  leftWaiting: false,
  stalledByDelays: false,
  lagsUnderLoad: false,
  failsUnderLoad: false,
  stalled: false,
  answeredWrongly: false,
};

/**
 * Which bound was exceeded: the output of one call, the events of one tick, the traffic over many ticks, or
 * the deliveries of one `settle`.
 */
export type ExceededBound =
  | { readonly of: 'call' | 'tick' | 'traffic' }
  | { readonly of: 'settle'; readonly deliveries: number };
