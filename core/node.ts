// The state of one node: plain data that the handlers change in place. Source: paper Figure 2.

import { assert } from './assert.ts';
import type { Configuration } from './configuration.ts';
import type { Entry } from './entry.ts';
import { Log, LOG_START, type LogBase } from './log.ts';
import { LEASE_NEEDS_CHECK_QUORUM, type Options } from './options.ts';
import type { Ballot } from './quorum.ts';
import type { PartialSnapshot, Snapshot } from './snapshot.ts';
import { type LogIndex, NOBODY, type NodeId, type RequestId, type Term } from './types.ts';
import { NEVER_CONFIRMED_TICKS } from './types.ts';

/** Waits for messages from a leader, and for its election timer. */
export interface Follower {
  readonly kind: 'follower';
}

/** Finds out whether it could win an election, without a new term. Source: thesis section 9.6. */
export interface PreCandidate {
  readonly kind: 'pre-candidate';
  /** Responses by node id. Its own pre-vote is always granted. */
  readonly ballots: (Ballot | undefined)[];
  /** The number of this round of pre-votes. Responses to an earlier round may be out of date. */
  readonly round: number;
}

/** Asks for votes in its term. Source: paper section 5.2. */
export interface Candidate {
  readonly kind: 'candidate';
  /** Responses by node id. Its own vote counts once it is durable. */
  readonly ballots: (Ballot | undefined)[];
  /** Whether voters in contact with a leader are asked to consider the request anyway. */
  readonly force: boolean;
}

/** How far a learner lags, measured in rounds of replication. Source: thesis section 4.2.1. */
export interface CatchUp {
  /** The end of the leader's log when the round began. The round ends when the learner has it. */
  target: LogIndex;
  /** Ticks since the round began. */
  ticks: number;
  /** Rounds completed. */
  rounds: number;
  /** Whether the last round, and the current one so far, took less than an election timeout. */
  isCaughtUp: boolean;
}

interface Peer {
  /** Ticks since the leader last sent anything to this peer. In [0, heartbeatTicks]. */
  silentTicks: number;
  /** How a learner keeps up; null for a voter. */
  catchUp: CatchUp | null;
}

/**
 * The leader does not know yet where the peer's log agrees with its own. It sends one
 * append-request per heartbeat until an answer shows it.
 */
export interface Probe extends Peer {
  readonly flow: 'probe';
  /** Whether a request is on its way. The next one waits for its answer or for a heartbeat. */
  paused: boolean;
}

/**
 * The logs agree, so the leader sends entries without waiting for answers. Source: thesis 10.2.1.
 */
export interface Replicate extends Peer {
  readonly flow: 'replicate';
  /** The last index of each unanswered request with entries, ascending. At most `inflightMax`. */
  readonly inflight: LogIndex[];
}

/**
 * The leader's log no longer has the entries that the peer needs, so it sends a snapshot in pieces.
 */
export interface SendSnapshot extends Peer {
  readonly flow: 'snapshot';
  /** Whether a piece is on its way. The next heartbeat repeats it, or asks about it. */
  paused: boolean;
  /** A transfer that advances goes on with it, even if the leader takes a newer one. */
  readonly snapshot: Snapshot;
  /** Where the next piece begins, in UTF-16 code units. */
  offset: number;
}

/**
 * What a leader knows about one peer, besides nextIndex and matchIndex. A new flow is a new object.
 */
export type PeerProgress = Probe | Replicate | SendSnapshot;

/** Data that a peer reports as missing, although it may still be on its way. */
export interface Gap {
  /** Where the data begins, in the log or in a snapshot. */
  readonly place: string;
  /**
   * The leader's `ticks` at the first report or the last copy, and the time until the next copy.
   */
  readonly sinceTick: number;
  readonly waitTicks: number;
}

/** A peer for which the leader keeps its log, because it gets a snapshot, or has just got one. */
export interface Rejoin {
  /** The round ends when the peer has this index. The first round is the transfer. */
  readonly target: LogIndex;
  /** The most of the snapshot that the peer has had. -1 in later rounds. */
  readonly offset: number;
  /** The leader's `ticks` when the round began, and when the leader gives up. */
  readonly sinceTick: number;
  readonly untilTick: number;
}

/**
 * A read that waits until the leader has confirmed that it still leads. Source: thesis section 6.4.
 */
export interface PendingRead {
  readonly request: RequestId;
  /** The node that asked: the leader for its own clients, or a node that passed a read on. */
  readonly from: NodeId;
  /**
   * The id of the read-request, which its response must carry. 0 if the leader's own clients asked.
   */
  readonly messageId: number;
  /** The round that confirms it. */
  readonly round: number;
  /** The commitIndex on arrival. `UNKNOWN_INDEX` until the leader has committed in its term. */
  readIndex: LogIndex;
}

/** The readIndex of a read that arrived before the leader knew what is committed. */
export const UNKNOWN_INDEX: LogIndex = -1;

/** A leadership transfer in progress. Source: thesis section 3.10. */
export interface Transfer {
  readonly target: NodeId;
  /** Whether the leader has asked the target to campaign. */
  isOrdered: boolean;
  /** Ticks since it began. The leader aborts it after the shortest election timeout. */
  ticks: number;
}

/** Serves clients and replicates its log. Source: paper Figure 2, "volatile state on leaders". */
export interface Leader {
  readonly kind: 'leader';
  /**
   * The next entry to send to each node, by id. Starts at the last index + 1, and decreases when a
   * peer refuses a request. Always in (matchIndex, lastIndex + 1].
   */
  readonly nextIndex: (LogIndex | undefined)[];
  /**
   * The index up to which each node's log is known to be durable and equal, by id, including the
   * leader's own. Starts at 0, never decreases.
   */
  readonly matchIndex: (LogIndex | undefined)[];
  /** The progress of each node in `targets`, by id. */
  readonly peers: (PeerProgress | undefined)[];
  /** Where it sends entries, ascending: other members, and removed ones until that is committed. */
  targets: readonly NodeId[];
  /** Whether each node has responded since the last quorum check, by id. */
  readonly contacted: (boolean | undefined)[];
  /** Ticks since the last quorum check. In [0, electionTimeoutTicksMin). */
  quorumCheckTicks: number;
  /** stableIndex + commitIndex at the last tick. It rises when either does. */
  progress: number;
  /** `ticks` when `progress` last rose, or no entry was both unwritten and uncommitted. */
  progressTick: number;
  /** Ticks since it was elected. */
  ticks: number;
  /**
   * The number of the newest round in which the leader confirms that it still leads. Every
   * append-request carries it. From 1.
   */
  round: number;
  /** The newest round that each node has responded to, by id. */
  readonly answeredRound: (number | undefined)[];
  /** In order of their rounds. */
  reads: PendingRead[];
  /** Rounds that can extend the lease, and the ticks in which they began. Empty without leases. */
  leaseRounds: { readonly round: number; readonly tick: number }[];
  /** The tick at which the lease ends. Until then, reads need no round. 0 without a lease. */
  leaseUntil: number;
  transfer: Transfer | null;
  /**
   * Whether it has asked a node to campaign in this term. That message may still arrive, so no lease
   * is safe after it.
   */
  hasOrderedCampaign: boolean;
  /**
   * The index of the newest committed configuration that the leader has acted on. -1 before any.
   */
  settledIndex: LogIndex;
  /** By id. Undefined until a peer answers a snapshot-request. */
  rejoins?: (Rejoin | undefined)[] | undefined;
  /** By id. Undefined until a peer misses a large message. */
  gaps?: (Gap | undefined)[] | undefined;
  /** By id, the matchIndex when a large window was last refused. */
  refusedAt?: (LogIndex | undefined)[] | undefined;
}

/** The state of a leader that knows nothing about its peers yet. */
export function newLeader(): Leader {
  return {
    kind: 'leader',
    nextIndex: [],
    matchIndex: [],
    peers: [],
    targets: [],
    contacted: [],
    quorumCheckTicks: 0,
    progress: 0,
    progressTick: 0,
    ticks: 0,
    round: 1,
    answeredRound: [],
    reads: [],
    leaseRounds: [],
    leaseUntil: 0,
    transfer: null,
    hasOrderedCampaign: false,
    settledIndex: -1,
    rejoins: undefined,
    gaps: undefined,
    refusedAt: undefined,
  };
}

/** Not a member. Copies committed entries from `source`, which can be any node. Never campaigns. */
export interface ReadOnly {
  readonly kind: 'read-only';
  readonly source: NodeId;
  /** Ticks since the last response of the source. */
  silentTicks: number;
  /** Ticks since the last request to the source. */
  askedTicks: number;
  /** The source of the source, and so on, as last reported. */
  upstream: readonly NodeId[];
  /** The members as last reported, ascending. They can replace the source if it fails. */
  members: readonly NodeId[];
  /**
   * Ticks since the source last sent something new, or showed that
   * nothing is missing. Undefined until a source that the operator has chosen answers.
   */
  unfedTicks?: number;
  /**
   * How many of the longest election timeouts the peer waits for its
   * source. Defined from a timeout until a small answer leaves nothing missing.
   */
  patience?: number | undefined;
}

export type Role = Follower | PreCandidate | Candidate | Leader | ReadOnly;

/** The name of a role. */
export type RoleKind = Role['kind'];

/** All names of roles. */
export const ROLE_KINDS: readonly RoleKind[] = [
  'follower',
  'pre-candidate',
  'candidate',
  'leader',
  'read-only',
];

/** The value of `electionTimeout` before the server has drawn one. */
export const UNDRAWN = -1;

/** A configuration and the index of its entry. 0 for the initial configuration. */
export interface ConfigurationAt {
  readonly index: LogIndex;
  readonly configuration: Configuration;
}

/** One node. `createNode` and `restoreNode` make it, and `copyNode` copies it. */
export interface Node {
  readonly id: NodeId;
  /** May be replaced between calls. */
  options: Options;

  /** The latest term seen, at first 0. Durable before any response in this term is sent. */
  currentTerm: Term;
  /** The node it voted for in `currentTerm`, or `NOBODY`. Durable before the vote is sent. */
  votedFor: NodeId;
  readonly log: Log;

  /**
   * The highest index of the log that is known to be committed. Never decreases.
   */
  commitIndex: LogIndex;
  /** The highest index handed out in `Output.committed`. At most `commitIndex`, unless a durable state machine was further at the start. */
  handedOutIndex: LogIndex;
  /** The highest index that the server has applied. At most `handedOutIndex`. Source: Figure 2. */
  lastApplied: LogIndex;

  /**
   * The highest index that is durable on this node. At most the last index. Decreases when the log
   * is truncated below it.
   */
  stableIndex: LogIndex;
  /** The highest term that is durable on this node. At most `currentTerm`. */
  stableTerm: Term;

  /** The newest configuration in the log, committed or not. Source: paper section 6. */
  configuration: Configuration;
  /** The index of its entry. 0 for the initial configuration. */
  configurationIndex: LogIndex;
  /**
   * The configurations that may come into force again if the log is truncated, oldest first: the
   * newest one that the snapshot covers, and all later ones. Never empty. The last one is in force.
   */
  configurations: ConfigurationAt[];

  /** The newest snapshot, or null. The log begins at or before its end. */
  snapshot: Snapshot | null;
  /** A snapshot that is arriving. Lost in a crash. */
  receiving: PartialSnapshot | null;

  /** The leader of `currentTerm`, or `NOBODY` if this node does not know it. */
  leaderId: NodeId;
  /** Ticks since this node heard from a leader, gave a vote or started a campaign. */
  electionElapsed: number;
  /** The node campaigns at this `electionElapsed`. `UNDRAWN` until the next tick supplies it. */
  electionTimeout: number;
  /** Rounds of pre-votes since the node started. */
  preVoteRound: number;
  /**
   * Ticks for which this node refuses all candidates after a restart, because it may have extended
   * a leader's lease before it. In [0, electionTimeoutTicksMin]. Source: thesis section 6.4.1.
   */
  promisedTicks: number;
  /**
   * Ticks for which this node gives no vote, not even to itself, because it gave up a leader whose
   * lease may still count on it. In [0, electionTimeoutTicksMin]. Source: thesis section 6.4.1.
   */
  withheldTicks?: number;
  /** That leader, if a response took this node out of its term. Otherwise `NOBODY`. */
  withheldFor?: NodeId;
  /**
   * Ticks since a leader reported a commitIndex that this node has reached. Stale reads report it.
   * 0 for a leader. It starts at `NEVER_CONFIRMED_TICKS`, because a node cannot know how long it was down.
   */
  unheardTicks: number;
  role: Role;
  /** @internal `lastApplied` when the node started. */
  appliedAtStart?: LogIndex;
  /** @internal Whether a durable state machine is behind the snapshot, and has not been told. */
  owesInstall?: boolean;
  /** @internal The source of a read-only peer that follows a leader, until it is a member. */
  formerSource?: NodeId | undefined;
  /** @internal Never empty. Replaced, never changed. */
  loans?: readonly Loan[] | undefined;
  /** @internal Never empty. Replaced, never changed. */
  fetchers?: readonly Fetcher[] | undefined;
  /** @internal Once the node has committed so much, `unheardTicks` falls by `gain`. */
  awaitedReport?: { readonly commitIndex: LogIndex; readonly gain: number } | undefined;
  /** @internal The text of the no-op with which this node begins a term, for the servers. */
  termNote?: string | undefined;
}

/** A snapshot that a read-only peer is fetching. The source keeps it even if it takes a newer one. */
export interface Loan {
  readonly to: NodeId;
  readonly snapshot: Snapshot;
  /** Ticks since the peer last asked for a piece. */
  readonly idleTicks: number;
}

/** A read-only peer for which its source keeps the log, since it began to fetch a snapshot. */
export interface Fetcher {
  readonly peer: NodeId;
  /** The peer needs the entries after this index: its snapshot's, and later its commitIndex. */
  readonly index: LogIndex;
  /** The furthest piece that the peer has asked for; -1 once it fetches entries. */
  readonly offset: number;
  /** The fewest committed entries that the peer has lacked since the transfer. */
  readonly lagMin: number;
  /** Ticks since the peer last made progress. */
  readonly idleTicks: number;
}

/** A new node: term 0, an empty log, the given members. */
export function createNode(id: NodeId, options: Options, configuration: Configuration): Node {
  return restoreNode(id, options, configuration, {
    term: 0,
    votedFor: NOBODY,
    snapshot: null,
    base: LOG_START,
    entries: [],
  });
}

/** What survives a restart. */
export interface DurableState {
  readonly term: Term;
  readonly votedFor: NodeId;
  readonly snapshot: Snapshot | null;
  /** The base of the log. At or before the end of the snapshot. */
  readonly base: LogBase;
  /** The entries after the base. Shared, never changed. */
  readonly entries: readonly Entry[];
  /**
   * The last entry that a durable state machine has applied. If that is before the end of the
   * snapshot, the node's first output has an `install`.
   */
  readonly applied?: LogIndex;
  /** The term of that entry. Required if the state machine can be ahead of the end of the log. */
  readonly appliedTerm?: Term;
}

/**
 * A node after a restart: a follower that knows its term, vote, snapshot and log. Of what is
 * committed, it knows only what is applied already. `configuration` is the cluster's initial
 * configuration, or `NO_CONFIGURATION` for a node that joins later. The server must check the disk
 * with `inspectDisk` first, and must not run a node whose disk is corrupt.
 *
 * Errors: throws `AssertionFailure` for options that make leases unsafe, or an impossible `applied`.
 */
export function restoreNode(
  id: NodeId,
  options: Options,
  configuration: Configuration,
  durable: DurableState,
): Node {
  const { base, snapshot } = durable;
  const log = new Log(durable.entries, base);
  assert(
    durable.term >= log.lastTerm,
    'the durable term is at least that of the last entry',
    durable.term,
  );
  const covered = snapshot === null ? 0 : snapshot.index;
  assert(
    covered >= base.index,
    'a snapshot covers all entries that the log no longer has',
    covered,
  );
  assertSafeLeases(options);
  const applied = Math.max(covered, durable.applied ?? 0);
  const commitIndex = committedAtStart(durable, log, covered);
  const configurations = configurationsOf(durable, configuration);
  const newest = configurations[configurations.length - 1];
  return {
    id,
    options,
    currentTerm: durable.term,
    votedFor: durable.votedFor,
    log,
    commitIndex,
    handedOutIndex: applied,
    lastApplied: applied,
    stableIndex: log.lastIndex,
    stableTerm: durable.term,
    configuration: newest.configuration,
    configurationIndex: newest.index,
    configurations,
    snapshot,
    receiving: null,
    leaderId: NOBODY,
    electionElapsed: 0,
    electionTimeout: UNDRAWN,
    preVoteRound: 0,
    promisedTicks: options.leaseReads && durable.term > 0 ? options.electionTimeoutTicksMin : 0,
    withheldTicks: 0,
    withheldFor: NOBODY,
    unheardTicks: NEVER_CONFIRMED_TICKS,
    role: { kind: 'follower' },
    appliedAtStart: applied,
    owesInstall: durable.applied !== undefined && durable.applied < covered,
    formerSource: undefined,
    loans: undefined,
    fetchers: undefined,
    awaitedReport: undefined,
    termNote: undefined,
  };
}

function assertSafeLeases({ leaseReads, checkQuorum, leaseDriftPercent }: Options): void {
  if (!leaseReads) return;
  assert(checkQuorum, LEASE_NEEDS_CHECK_QUORUM);
  assert(leaseDriftPercent >= 0, 'leaseDriftPercent must be at least 0', leaseDriftPercent);
}

/**
 * How much of a restored log is known to be committed. What was applied is committed, but it need
 * not be what the log has:
 *   1. A node stores 3@1, which is never committed.
 *   2. The next leader replaces that by 3@2, which is committed, so the node applies it at once.
 *   3. The node crashes before the write is durable, and restarts with 3@1 and `applied` 3.
 */
function committedAtStart(durable: DurableState, log: Log, covered: LogIndex): LogIndex {
  const { applied = 0, appliedTerm } = durable;
  assert(Number.isSafeInteger(applied), '`applied` is a whole number', applied);
  if (applied <= covered) return covered;
  if (appliedTerm !== undefined) return log.holds(applied, appliedTerm) ? applied : covered;
  assert(
    applied <= log.lastIndex,
    '`applied` is in the log; for a state machine that is ahead of it, also pass `appliedTerm`',
    applied,
  );
  return covered;
}

function configurationsOf(durable: DurableState, initial: Configuration): ConfigurationAt[] {
  const { snapshot, entries } = durable;
  const configurations: ConfigurationAt[] = [
    snapshot === null
      ? { index: 0, configuration: initial }
      : { index: snapshot.configurationIndex, configuration: snapshot.configuration },
  ];
  for (const { index, configuration } of entries) {
    if (configuration === null || (snapshot !== null && index <= snapshot.index)) continue;
    configurations.push({ index, configuration });
  }
  return configurations;
}

/** Whether this node has reason to believe that there is a leader. Source: thesis section 4.2.3. */
export function hearsLeader(node: Node): boolean {
  if (node.role.kind === 'leader' || node.promisedTicks > 0) return true;
  return node.leaderId !== NOBODY && node.electionElapsed < node.options.electionTimeoutTicksMin;
}

/** For how many more ticks another node's lease may count on this one. Source: thesis section 6.4.1. */
export function leaseBoundTicks(node: Node): number {
  const { options, role, leaderId, electionElapsed } = node;
  if (!options.leaseReads || role.kind === 'leader') return 0;
  const following = leaderId === NOBODY ? 0 : options.electionTimeoutTicksMin - electionElapsed;
  return Math.max(following, node.promisedTicks, node.withheldTicks ?? 0);
}
