// Notes terms and votes in the ledger. A vote binds a node once it was sent, or has counted for the
// node itself.

import {
  type LogIndex,
  type Message,
  NOBODY,
  type NodeId,
  type Term,
  type VoteResponse,
} from '../../../../core/index.ts';
import { endpointName } from '../../../common/endpoint.ts';
import { mayVote } from '../../../common/majority.ts';
import type { NodeView } from '../../../common/node-view.ts';
import type { Before } from '../../../node/before.ts';
import type { SafetyChecker } from '../checker.ts';
import type { Ledger } from '../ledger.ts';
import { isHeldUp } from '../../hold-ups.ts';
import type { HostView } from '../../../state/view.ts';

/** A term and the vote in it, in memory or on a disk. */
export type TermAndVotedFor = Pick<Before, 'term' | 'votedFor'>;

export type TermMessage = Extract<Message, { term: Term }>;

/** A node's sent vote with the highest term, and the end of its log when it sent that vote. */
export interface SentVote {
  readonly term: Term;
  readonly lastIndex: LogIndex;
  readonly lastTerm: Term;
  readonly hasRestarted: boolean;
}

export function noteVote(
  checker: SafetyChecker,
  voter: NodeId,
  term: Term,
  candidate: NodeId,
): void {
  const first = checker.votes[voter].get(term) ?? candidate;
  checker.votes[voter].set(term, first);
  checker.rules.voted(voter, term, candidate, first);
}

/** Records and checks a granted vote as it leaves the voter. */
export function noteSentVote(checker: SafetyChecker, sender: HostView, vote: VoteResponse): void {
  const { from, to, term } = vote;
  const { core } = sender;
  // A candidate has implicitly voted for itself, although only its status shows that.
  const stands =
    core?.currentTerm === term &&
    core.role.kind === 'candidate' &&
    mayVote(core.configuration, from) &&
    !checker.votes[from].has(term);
  // After a storage error, the candidate may have no vote of its own, whatever its disk says: that may be a
  // failed write, or half of this vote's write.
  if (stands && isHeldUp(checker.world, sender, ['error-in-term'])) {
    if (!checker.wasElected(to, term)) checker.rules.exempt('two-votes/own-vote-not-stored');
    noteVote(checker, from, term, to);
  } else if (stands) {
    checker.rules.votedAsCandidate(from, term, to);
    checker.votes[from].set(term, checker.claim.isTrusted ? from : to);
  } else noteVote(checker, from, term, to);
  checker.rules.reliesOnVote(sender, term, to);
  const last = checker.lastVote[from];
  if (term < last.term) checker.rules.answersBelowVote(sender, vote, last);
  // A vote for the winner decides nothing, so it need not be durable.
  else if (term > last.term && core !== null && !checker.wasElected(to, term)) {
    const { lastIndex, lastTerm } = core.log;
    checker.lastVote[from] = { term, lastIndex, lastTerm, hasRestarted: false };
  }
}

/** Records and checks the term and vote on a node's disk after a write has become durable. */
export function noteStored(checker: SafetyChecker, host: HostView): void {
  const { id, disk } = host;
  const known = checker.durable[id];
  const earlierIndex = checker.storedIndex[id] ?? 0;
  checker.storedIndex[id] = disk.lastIndex;
  if (known.term !== disk.term || known.votedFor !== disk.votedFor)
    noteStoredVote(checker, host, earlierIndex);
}

/** A write has changed the term or vote on a disk, whose log ended at `earlierIndex` before. */
function noteStoredVote(checker: SafetyChecker, host: HostView, earlierIndex: LogIndex): void {
  const { id, disk } = host;
  const { term, votedFor, state } = disk;
  const known = checker.durable[id];
  // One write can both raise the term and truncate the log.
  const lastIndex = Math.max(earlierIndex, disk.lastIndex);
  const left = known.term < term ? { term: known.term, lastIndex, before: known.left } : known.left;
  const ownVoteTerm = votedFor === id ? term : known.ownVoteTerm;
  checker.durable[id] = { term, votedFor, state, left, ownVoteTerm };
  checker.rules.termOrVoteChanged(host, known, disk);
  // For a whole server, `state` covers all of its files, so a change does not show that something replaced
  // the vote.
  const hasNoSubstitute = state === known.state || checker.world.raft.about.server !== undefined;
  if (term === known.term && votedFor === NOBODY && hasNoSubstitute)
    checker.rules.voteErased(host, known);
}

export function noteRestart(checker: SafetyChecker, host: HostView, node: NodeView): void {
  checker.storedIndex[host.id] = host.disk.lastIndex;
  const known = checker.durable[host.id];
  checker.rules.restarted(host, node, known);
  checker.lastVote[host.id] = { ...checker.lastVote[host.id], hasRestarted: true };
  // Adopt the node's term and vote, so that a run that continues reports the loss only once.
  if (node.currentTerm < known.term || hasLostVote(node, known))
    checker.durable[host.id] = { term: node.currentTerm, votedFor: node.votedFor };
}

export function hasLostVote(
  { currentTerm, votedFor }: NodeView,
  durable: TermAndVotedFor,
): boolean {
  return (
    currentTerm === durable.term && durable.votedFor !== NOBODY && votedFor !== durable.votedFor
  );
}

/**
 * Whether a node's vote still names `given`, or names the term's winner, which prevents a second vote just as
 * well.
 */
export function isVoteForOrWinner(
  ledger: Ledger,
  given: NodeId,
  { term, votedFor }: TermAndVotedFor,
): boolean {
  return votedFor === given || ledger.wasElected(votedFor, term);
}

export function voteText(votedFor: NodeId): string {
  return votedFor === NOBODY ? 'no vote' : `a vote for ${endpointName(votedFor)}`;
}

/**
 * Whether a node has left a term for good. A later term in its status alone does not show that: its write may
 * fail, or the status may show the term that a pre-vote asks for.
 */
export function hasStoredLaterTerm({ disk }: HostView, term: Term): boolean {
  return disk.term > term;
}

/** Whether a node has sent its vote of a term to another node, which may count on it. */
export function hasVotedForOther({ votes }: Ledger, id: NodeId, term: Term): boolean {
  return (votes[id].get(term) ?? id) !== id;
}
