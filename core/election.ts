// Elections (paper 5.2, 5.4.1; thesis 4.2.3, 9.6): campaigns, pre-votes and votes.

import { assert } from './assert.ts';
import { isMember } from './configuration.ts';
import { endCall } from './end-call.ts';
import { openTerm } from './leadership.ts';
import { mayCampaign } from './membership.ts';
import type { PreVoteRequest, PreVoteResponse, VoteRequest, VoteResponse } from './messages.ts';
import { hearsLeader, leaseBoundTicks, type Node } from './node.ts';
import type { Output, VoteRefusal } from './output.ts';
import { type Ballot, tallyBallots } from './quorum.ts';
import {
  becomeCandidate,
  becomeFollower,
  becomeLeader,
  becomePreCandidate,
  recordVote,
} from './transitions.ts';
import { NOBODY, type NodeId } from './types.ts';

/** How a node campaigns. */
export interface CampaignManner {
  /** Ask for pre-votes first (thesis 9.6). */
  readonly preVote: boolean;
  /** Ask voters that are in contact with a leader to consider the request anyway (thesis 4.2.3). */
  readonly force: boolean;
}

/** How far a candidate's term may be ahead of its disk before it waits for the disk. */
const UNWRITTEN_TERMS_MAX = 8;

/** One tick of the election timer. A voter campaigns when it expires. */
export function tickElectionTimer(node: Node, out: Output): void {
  node.electionElapsed += 1;
  if (node.electionElapsed < node.electionTimeout) return;
  // Its requests for votes wait for a disk that is full or stalled, and so would new ones.
  const unwrittenTerms = node.currentTerm - node.stableTerm;
  if (node.role.kind === 'candidate' && unwrittenTerms >= UNWRITTEN_TERMS_MAX) return;
  campaign(node, { preVote: node.options.preVote, force: false }, out);
}

/** Campaigns as if the election timer had expired, if the node is a voter and does not lead. */
export function campaign(node: Node, manner: CampaignManner, out: Output): void {
  if (!mayCampaign(node)) return;
  node.withheldTicks = manner.force ? 0 : leaseBoundTicks(node);
  node.withheldFor = NOBODY;
  if (manner.preVote) startPreVote(node, out);
  else startElection(node, manner, out);
  endCall(node, out);
}

/**
 * Makes a follower forget its leader and consider candidates. Returns false if it has no leader, or
 * if that leader's lease may count on it.
 */
export function forgetLeader(node: Node, out: Output): boolean {
  if (node.role.kind !== 'follower' || node.leaderId === NOBODY) return false;
  if (leaseBoundTicks(node) > 0) return false;
  out.events.push({ kind: 'leader-forgotten', leader: node.leaderId });
  node.leaderId = NOBODY;
  return true;
}

/** Sets the current election timeout in ticks. The next one is drawn as usual. */
export function setElectionTimeout(node: Node, ticks: number): void {
  assert(
    Number.isSafeInteger(ticks) && ticks >= 0,
    'an election timeout is a whole number of at least 0',
    ticks,
  );
  node.electionTimeout = ticks;
}

function startPreVote(node: Node, out: Output): void {
  const { round } = becomePreCandidate(node);
  const term = node.currentTerm + 1;
  out.events.push({ kind: 'campaign-started', pre: true, term });
  for (const voter of votersBesides(node)) {
    out.messages.push({
      kind: 'pre-vote-request',
      from: node.id,
      to: voter,
      id: 0,
      term,
      lastLogIndex: node.log.lastIndex,
      lastLogTerm: node.log.lastTerm,
      round,
    });
  }
  countPreVotes(node, out);
}

/**
 * Raises the term and asks for votes. The requests wait until the new term is durable. Otherwise, a
 * candidate could forget the term in a crash, be elected in it twice, and write different entries
 * at the same indexes.
 */
function startElection(node: Node, { force }: Pick<CampaignManner, 'force'>, out: Output): void {
  becomeCandidate(node, force, out);
  out.events.push({ kind: 'campaign-started', pre: false, term: node.currentTerm });
  for (const voter of votersBesides(node)) {
    out.messagesAfterWrite.push({
      kind: 'vote-request',
      from: node.id,
      to: voter,
      id: 0,
      term: node.currentTerm,
      lastLogIndex: node.log.lastIndex,
      lastLogTerm: node.log.lastTerm,
      force,
    });
  }
}

/** Responds to a request for a pre-vote. The node itself does not change. */
export function handlePreVoteRequest(node: Node, request: PreVoteRequest, out: Output): void {
  const refusal = checkPreVote(node, request);
  if (refusal !== null) reportRefusal(request, refusal, out);
  out.messages.push({
    kind: 'pre-vote-response',
    from: node.id,
    to: request.from,
    id: request.id,
    term: refusal === null ? request.term : node.currentTerm,
    granted: refusal === null,
    round: request.round,
  });
}

function checkPreVote(node: Node, request: PreVoteRequest): VoteRefusal | null {
  if (request.term < node.currentTerm) return 'stale-term';
  if (isOnlySignOfLaterLeader(node, request)) return null;
  // Protect a live leader, however long the sender's log is (thesis 9.6).
  if (hearsLeader(node)) return 'hears-leader';
  if (request.term === node.currentTerm && !mayVoteFor(node, request.from)) return 'voted';
  return isUpToDate(node, request.lastLogTerm, request.lastLogIndex) ? null : 'log-behind';
}

/**
 * Whether a request proves that this node's leader was replaced, which that leader may never learn otherwise:
 *   1. n0 leads {0 1 2} without check-quorum, and is cut off.
 *   2. n2 wins term 2, and adds n3 and n4. Then n1 and n2 crash.
 *   3. n3 needs the vote of n0. But n0 sends it no heartbeat, so no response shows n0 the later term.
 */
function isOnlySignOfLaterLeader(node: Node, { from, lastLogTerm }: PreVoteRequest): boolean {
  if (node.options.checkQuorum || lastLogTerm <= node.currentTerm) return false;
  return !isMember(node.configuration, from);
}

/** Counts a pre-vote. Ignores late responses, which belong to another round or role. */
export function handlePreVoteResponse(node: Node, response: PreVoteResponse, out: Output): void {
  const role = node.role;
  if (role.kind !== 'pre-candidate' || response.round !== role.round) return;
  if (response.granted && response.term !== node.currentTerm + 1) return;
  recordBallot(role.ballots, response.from, response.granted);
  countPreVotes(node, out);
}

function countPreVotes(node: Node, out: Output): void {
  const role = node.role;
  if (role.kind !== 'pre-candidate') return;
  const tally = tallyBallots(node.configuration, role.ballots);
  if (tally === 'won') startElection(node, { force: false }, out);
  else if (tally === 'lost') becomeFollower(node, node.currentTerm, NOBODY, out);
}

/** Grants or refuses a vote. The response is sent once term and vote are durable (Figure 2). */
export function handleVoteRequest(node: Node, request: VoteRequest, out: Output): void {
  const refusal = checkVote(node, request) ?? checkPromise(node, request);
  if (refusal === null) recordVote(node, request.from, out);
  else reportRefusal(request, refusal, out);
  out.messagesAfterWrite.push({
    kind: 'vote-response',
    from: node.id,
    to: request.from,
    id: request.id,
    term: node.currentTerm,
    granted: refusal === null,
  });
}

/**
 * A lease may count on a restarted node even if the node is in the candidate's term already:
 *   1. n1 renews the lease of n0, in term 1.
 *   2. A late response takes n1 into term 2, where it withholds its vote.
 *   3. n1 restarts, and no longer knows why.
 */
function checkPromise(node: Node, request: VoteRequest): VoteRefusal | null {
  const isBound = node.promisedTicks > 0 && !request.force;
  return isBound && node.votedFor === NOBODY ? 'hears-leader' : null;
}

function checkVote(node: Node, request: VoteRequest): VoteRefusal | null {
  if (request.term < node.currentTerm) return 'stale-term';
  if ((node.withheldTicks ?? 0) > 0 && !request.force) return 'hears-leader';
  if (!mayVoteFor(node, request.from)) return 'voted';
  return isUpToDate(node, request.lastLogTerm, request.lastLogIndex) ? null : 'log-behind';
}

/**
 * Whether to ignore a vote request with a higher term, because this node is in contact with a
 * leader that did not ask for the election. Term and vote stay the same. Source: thesis section
 * 4.2.3.
 */
export function ignoresCandidate(node: Node, request: VoteRequest): boolean {
  return node.options.checkQuorum && !request.force && hearsLeader(node);
}

/** Reports a refused vote as an event, with the candidate's log position. */
export function reportRefusal(
  request: PreVoteRequest | VoteRequest,
  reason: VoteRefusal,
  out: Output,
): void {
  const { kind, from, term, lastLogIndex, lastLogTerm } = request;
  out.events.push({
    kind: 'vote-refused',
    candidate: from,
    term,
    reason,
    pre: kind === 'pre-vote-request',
    lastLogIndex,
    lastLogTerm,
  });
}

/** Counts a vote in this term. A second response of the same voter changes nothing. */
export function handleVoteResponse(node: Node, response: VoteResponse, out: Output): void {
  const role = node.role;
  if (role.kind !== 'candidate') return;
  recordBallot(role.ballots, response.from, response.granted);
  countVotes(node, out);
}

/** Counts the candidate's own vote once it is durable, and no lease counts on the node. */
export function countOwnVote(node: Node, out: Output): void {
  const role = node.role;
  if (role.kind !== 'candidate' || node.stableTerm !== node.currentTerm) return;
  if ((node.withheldTicks ?? 0) > 0) return;
  recordBallot(role.ballots, node.id, true);
  countVotes(node, out);
}

function countVotes(node: Node, out: Output): void {
  const role = node.role;
  if (role.kind !== 'candidate') return;
  const tally = tallyBallots(node.configuration, role.ballots);
  if (tally === 'won') {
    openTerm(node, becomeLeader(node), out);
  } else if (tally === 'lost') {
    becomeFollower(node, node.currentTerm, NOBODY, out);
  }
}

function recordBallot(ballots: (Ballot | undefined)[], voter: NodeId, granted: boolean): void {
  ballots[voter] ??= granted ? 'granted' : 'refused';
}

function mayVoteFor(node: Node, candidate: NodeId): boolean {
  return node.votedFor === NOBODY || node.votedFor === candidate;
}

/** Whether a log that ends at `lastIndex`@`lastTerm` is at least as up to date as ours (5.4.1). */
function isUpToDate(node: Node, lastTerm: number, lastIndex: number): boolean {
  const { log } = node;
  if (lastTerm !== log.lastTerm) return lastTerm > log.lastTerm;
  return lastIndex >= log.lastIndex;
}

function votersBesides(node: Node): readonly NodeId[] {
  const { voters, outgoing } = node.configuration;
  const all = outgoing.length === 0 ? voters : [...new Set([...voters, ...outgoing])];
  return all.filter((voter) => voter !== node.id);
}
