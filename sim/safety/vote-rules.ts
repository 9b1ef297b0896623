// The rules of terms, votes and leaders. A vote binds a node once it was sent or has counted for the
// node itself. What the node stores must keep it from giving another.

import { NOBODY, type NodeId, type Term } from '../../core/index.ts';
import { endpointName } from '../common/endpoint.ts';
import { isMember, mayVote } from '../common/majority.ts';
import type { NodeView } from '../common/node-view.ts';
import type { Before } from '../server/before.ts';
import type { Server } from '../server/server.ts';
import type { History } from '../checks/facts/ledger.ts';

/** A term and the vote in it, in memory or on a disk. */
type Vote = Pick<Before, 'term' | 'votedFor'>;

/**
 * The leader that a node follows was elected in the node's term. It may take the name of an earlier
 * one into a new term as a hint, but only until it commits an entry of that term.
 */
export function checkLeader(
  history: History,
  server: Server,
  node: NodeView,
  before: Before,
): void {
  const { leaderId, currentTerm: term } = node;
  if (leaderId === NOBODY || history.wasElected(leaderId, term)) return;
  const hasLed = history.hasLed(leaderId, -1, term);
  const isKept = leaderId === before.leaderId || term !== before.term;
  const isHint = hasLed && isKept && node.log.termAt(node.commitIndex) !== term;
  if (isHint && !history.world.raft.about.can.has('exact-leader')) return;
  const elected = history.leaders.get(term);
  const name = endpointName(leaderId);
  history.report('known-leader', server.id, {
    rule: hasLed ? 'leader-of-earlier-term' : 'leader-never-elected',
    about: { nodes: [leaderId], term },
    message: `${server.name} follows ${name} as the leader of term ${term}, but ${name} was not elected in that term`,
    expected: elected === undefined ? 'no leader' : endpointName(elected),
    observed: name,
  });
}

/** Terms never decrease, and a node remembers the vote that it gave. `now` is its status or its disk. */
export function checkTermAndVote(history: History, server: Server, before: Vote, now: Vote): void {
  const { term, votedFor } = now;
  const isStored = now === server.disk;
  const where = isStored ? ' on its disk' : '';
  const facts = isStored ? ['on-disk'] : [];
  if (term < before.term) {
    history.report('term-and-vote-monotone', server.id, {
      rule: 'term-falls',
      facts,
      about: { term: before.term },
      message: `${server.name}’s term${where} falls from ${before.term} to ${term}`,
      expected: `a term of at least ${before.term}`,
      observed: `term ${term}`,
    });
    return;
  }
  // A candidate's own vote may not have counted yet, but no design drops it.
  const dropsOwn = !isStored && before.votedFor === server.id && votedFor === NOBODY;
  const given = history.votes[server.id].get(term) ?? (dropsOwn ? server.id : undefined);
  if (term > before.term || given === undefined) return;
  if (!keepsVote(history, server, given, before) || keepsVote(history, server, given, now)) return;
  history.report('term-and-vote-monotone', server.id, {
    rule: votedFor === NOBODY ? 'vote-cleared' : 'vote-changed',
    facts,
    about: { nodes: [given], term },
    message: `${server.name} voted for ${endpointName(given)} in term ${term} and now has ${voteText(votedFor)}${where}`,
    expected: voteText(given),
    observed: voteText(votedFor),
  });
}

/** Whether a node that voted for `given` may have this instead. One that was removed may have none. */
function keepsVote(
  history: History,
  { id, core, disk }: Server,
  given: NodeId,
  vote: Vote,
): boolean {
  if (vote.votedFor !== NOBODY) return standsFor(history, given, vote);
  if (core === null) return false;
  // The disk only follows a status, which was judged when it changed.
  if (vote === disk && core.currentTerm === vote.term && core.votedFor === NOBODY) return true;
  if (core.configurationIndex > 0 && !mayVote(core.configuration, id)) return true;
  // It may commit its removal when its log already has an entry that adds it again.
  const known = core.configurations.filter(({ index }) => index <= core.commitIndex);
  const belongs = known.map(({ configuration }) => isMember(configuration, id));
  return belongs.includes(true) && belongs.at(-1) === false;
}

/** Whether this is the vote for `given`, or the winner's name, which keeps out all others as well. */
export function standsFor(history: History, given: NodeId, { term, votedFor }: Vote): boolean {
  return votedFor === given || history.wasElected(votedFor, term);
}

/** Each term has at most one leader. */
export function checkElection(history: History, server: Server, term: Term): void {
  const other = history.leaders.get(term);
  if (other === undefined) history.leaders.set(term, server.id);
  else if (other !== server.id) {
    history.rivals = [...history.rivals, { id: server.id, term }];
    const isOutside = server.core !== null && !mayVote(server.core.configuration, server.id);
    history.report('election-safety', server.id, {
      rule: 'two-leaders',
      facts: isOutside ? ['non-voter-leads'] : [],
      about: { nodes: [other], term },
      message: `${endpointName(other)} and ${server.name} both became leader of term ${term}`,
      expected: `one leader of term ${term}`,
      observed: `${endpointName(other)} first, then ${server.name}`,
    });
  }
}

/** Each node votes for at most one candidate per term. A vote for the winner decides nothing more. */
export function checkVote(history: History, voter: NodeId, term: Term, candidate: NodeId): void {
  const other = history.votes[voter].get(term);
  if (other === undefined) history.votes[voter].set(term, candidate);
  else if (other !== candidate && (voter === candidate || !history.wasElected(candidate, term))) {
    const names = [endpointName(other), endpointName(candidate)];
    history.report('vote-uniqueness', voter, {
      rule: 'two-votes',
      facts: other === voter || candidate === voter ? ['own-vote'] : [],
      about: { nodes: [other, candidate], term },
      message: `${endpointName(voter)} gave its vote of term ${term} to ${names.join(' and then to ')}`,
      expected: `one vote in term ${term}`,
      observed: `votes for ${names.join(' and ')}`,
    });
  }
}

/** A write became durable. */
export function checkStored(history: History, server: Server): void {
  const { id, disk } = server;
  const known = history.durable[id];
  if (known.term === disk.term && known.votedFor === disk.votedFor) return;
  const left =
    known.term < disk.term
      ? { term: known.term, lastIndex: disk.lastIndex, before: known.left }
      : known.left;
  history.durable[id] = { term: disk.term, votedFor: disk.votedFor, left };
  checkTermAndVote(history, server, known, disk);
}

/** A node restarts with the term and the vote that its disk had. */
export function checkRestart(history: History, server: Server, node: NodeView): void {
  const known = history.durable[server.id];
  const hasVote = node.votedFor === known.votedFor || known.votedFor === NOBODY;
  if (node.currentTerm > known.term || (node.currentTerm === known.term && hasVote)) return;
  const expected = `term ${known.term} with ${voteText(known.votedFor)}`;
  const observed = `term ${node.currentTerm} with ${voteText(node.votedFor)}`;
  history.durable[server.id] = { term: node.currentTerm, votedFor: node.votedFor };
  history.report('term-and-vote-monotone', server.id, {
    rule: node.currentTerm < known.term ? 'restart-loses-term' : 'restart-loses-vote',
    about: { term: known.term },
    message: `${server.name} restarts in ${observed}, but its disk had ${expected}`,
    expected,
    observed,
  });
}

export function voteText(votedFor: NodeId): string {
  return votedFor === NOBODY ? 'no vote' : `a vote for ${endpointName(votedFor)}`;
}
