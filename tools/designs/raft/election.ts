// Elections (paper 5.2), with pre-vote (thesis 9.6), and the three ways to lead without one.

import { hasMajority, isVoter, votersOf } from './members.ts';
import type { Message } from './messages.ts';
import { NOBODY, type Node } from './node.ts';

type VoteRequest = Message<'vote-request' | 'pre-vote-request'>;

/** With `mapped-terms`, 3002 is the term that n2 has in round 3. */
const STRIDE = 1000;
/** More requests than a leader sends between two restarts. */
const SERIALS_PER_START = 2 ** 32;

export function campaign(node: Node, forced = false): void {
  if (node.role.kind === 'leader' || !mayCampaign(node)) return;
  if (node.options.preVote && !forced) {
    node.become({ kind: 'pre-candidate', votes: new Set([node.id]) });
    askVoters(node, 'pre-vote-request', nextTerm(node), false);
  } else standForElection(node, forced);
}

/** A node may be needed to commit its own removal (thesis 4.2.2). */
function mayCampaign({ id, configuration: { index, members }, log, commit }: Node): boolean {
  if (isVoter(members, id)) return true;
  return index > commit && isVoter(log.configurationAt(index - 1).members, id);
}

function nextTerm({ on, term, id }: Node): number {
  return on.has('mapped-terms') ? (Math.floor(term / STRIDE) + 1) * STRIDE + id : term + 1;
}

function standForElection(node: Node, forced: boolean): void {
  const isSeparate = node.on.has('separate-vote');
  node.enterTerm(nextTerm(node), isSeparate ? NOBODY : node.id);
  node.become({ kind: 'candidate', votes: new Set([node.id]) });
  if (isSeparate) node.save({ vote: node.id });
  askVoters(node, 'vote-request', node.term, forced);
}

function askVoters(node: Node, kind: VoteRequest['kind'], term: number, forced: boolean): void {
  const request = { kind, serial: ++node.serial, last: node.log.last, forced };
  for (const id of votersOf(node.members)) if (id !== node.id) node.send(id, request, term);
}

/** A node that hears a leader ignores removed nodes, and with check-quorum all others (thesis 4.2.3). */
export function ignores(node: Node, { kind, from, forced, last }: VoteRequest): boolean {
  const { leader, options } = node;
  const isRecent = node.now - node.heardAt < options.electionTimeoutTicksMin;
  if (forced || leader === NOBODY || (leader !== node.id && !isRecent)) return false;
  if (options.checkQuorum) return true;
  // Nothing else may tell this leader that it was replaced.
  if (last.term > node.term) return false;
  return kind === 'pre-vote-request' || !isVoter(node.members, from);
}

export function takeVoteRequest(node: Node, request: VoteRequest): void {
  const { from, term, serial, last } = request;
  const { vote, isDecided } = node.hard;
  const own = node.log.last;
  const isPre = request.kind === 'pre-vote-request';
  const kind = isPre ? 'pre-vote-response' : 'vote-response';
  const isStale = isPre ? term <= node.term : term < node.term;
  const isFree = isPre || (!isDecided && (vote === NOBODY || vote === from));
  const isUpToDate = last.term > own.term || (last.term === own.term && last.index >= own.index);
  if (!isStale && isFree && isUpToDate) {
    if (!isPre) node.timerStartedAt = node.now;
    if (!isPre && vote !== from) node.save({ vote: from });
    node.send(from, { kind, serial, refused: false }, term);
  } else if (isStale || !node.on.has('silent-refusals')) {
    node.send(from, { kind, serial, refused: true });
  }
}

export function takeVote(node: Node, vote: Message<'vote-response' | 'pre-vote-response'>): void {
  const { role } = node;
  if (vote.refused || vote.serial !== node.serial) return;
  if (vote.kind === 'vote-response') {
    if (role.kind === 'candidate' && vote.term === node.term) role.votes.add(vote.from);
  } else if (role.kind === 'pre-candidate' && vote.term === nextTerm(node)) {
    role.votes.add(vote.from);
  }
}

/** Takes each step towards leadership that the votes so far allow. */
export function countVotes(node: Node): void {
  if (node.role.kind === 'leader') return;
  // The initial configuration means an earlier node with this id, whose cluster has moved on.
  if (node.joins && node.configuration.index === 0) return;
  if (node.on.has('sole-voter') && hasMajority(node.members, (id) => id === node.id)) {
    node.enterTerm(nextTerm(node), NOBODY, true);
    becomeLeader(node);
  }
  if (hasWon(node, 'pre-candidate')) standForElection(node, false);
  if (hasWon(node, 'candidate') && node.outbox.durable.term === node.term) {
    if (node.on.has('resumes')) node.save({ isDecided: true });
    becomeLeader(node);
  }
}

function hasWon({ role, members }: Node, kind: 'pre-candidate' | 'candidate'): boolean {
  return role.kind === kind && hasMajority(members, (id) => role.votes.has(id));
}

/**
 * A leader that has restarted goes on in its term. That is safe because its storage blocks, so it
 * still has every entry that it has sent.
 */
export function maybeResume(node: Node): void {
  const { vote, isDecided, resumptions } = node.hard;
  if (!isDecided || vote !== node.id || !isVoter(node.members, node.id)) return;
  // Responses from before the crash must not confirm a read.
  node.save({ resumptions: resumptions + 1 });
  node.serial = node.hard.resumptions * SERIALS_PER_START;
  becomeLeader(node);
}

/** Term 1 belongs to the first voter. Every first member starts in it, so nobody campaigns for it. */
export function found(node: Node): void {
  const founder = Math.min(...votersOf(node.members));
  node.enterTerm(1, node.id === founder ? founder : NOBODY);
  if (node.id !== founder) return;
  node.role = { kind: 'candidate', votes: new Set(votersOf(node.members)) };
}

function becomeLeader(node: Node): void {
  const { index, term } = node.log.last;
  const hasBegun = term === node.term;
  node.become({
    kind: 'leader',
    peers: new Map(),
    firstIndex: hasBegun ? index : index + 1,
    reads: new Map(),
    members: null,
    membersAt: node.now,
    heartbeatAt: node.now,
    transfer: null,
    removedAt: null,
  });
  if (!hasBegun && !node.on.has('no-no-op')) node.appendNew({ kind: 'no-op' });
}
