// Notes terms, votes and leaders in the ledger. A vote binds a node once it was sent, or has counted for the
// node itself.

import {
  type Configuration,
  type Message,
  NOBODY,
  type NodeId,
  type Term,
} from '../../../core/index.ts';
import { endpointName } from '../../common/endpoint.ts';
import { hasMajority, isSoleVoter } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import type { Before } from '../../server/before.ts';
import type { Server } from '../../server/server.ts';
import type { SafetyChecker } from './checker.ts';
import type { Ledger } from './ledger.ts';

/** A term and the vote in it, in memory or on a disk. */
export type Vote = Pick<Before, 'term' | 'votedFor'>;

export type TermMessage = Extract<Message, { term: Term }>;

export interface Election {
  readonly term: Term;
  /** By any of which the leader may have been elected. */
  readonly configurations: readonly Configuration[];
  /** The newest of them. */
  readonly configuration: Configuration;
  /** Whether a node has sent it its vote. */
  readonly voted: (id: NodeId) => boolean;
  /** Whether those nodes and the leader are a quorum. */
  readonly hasQuorum: boolean;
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

/** A leader that resumes its term after a restart was elected before, perhaps by other members. */
export function noteVictory(
  checker: SafetyChecker,
  server: Server,
  node: NodeView,
  term: Term,
): void {
  const { id } = server;
  if (checker.wasElected(id, term)) return;
  const first = checker.leaders.get(term) ?? id;
  if (first === id) checker.leaders.set(term, id);
  else checker.rivals = [...checker.rivals, { id, term }];
  checker.rules.elected(server, term, first);
  countVotes(checker, server, node, term);
}

/** A sole voter needs no vote, not even its own. */
function countVotes(checker: SafetyChecker, server: Server, node: NodeView, term: Term): void {
  const { id, disk } = server;
  // A leader whose term shows only in a late message may have got other members since.
  const configurations = server.configurations
    .slice(node.currentTerm > term ? 0 : -1)
    .map((at) => at.configuration);
  const configuration = configurations.at(-1);
  if (configuration === undefined) return;
  const voted = (voter: NodeId): boolean => checker.votes[voter]?.get(term) === id;
  const isElected = (by: Election['voted']): boolean =>
    configurations.some((one) => hasMajority(one, by));
  const needsOwnVote = !isElected(voted) && !isSoleVoter(configuration, id);
  if (needsOwnVote || (disk.term === term && disk.votedFor === id)) noteVote(checker, id, term, id);
  const hasQuorum = isElected((voter) => voter === id || voted(voter));
  checker.rules.votesCounted(server, node, {
    term,
    configurations,
    configuration,
    voted,
    hasQuorum,
  });
}

/** A write became durable. */
export function noteStored(checker: SafetyChecker, server: Server): void {
  const { id, disk } = server;
  const known = checker.durable[id];
  if (known.term === disk.term && known.votedFor === disk.votedFor) return;
  const left =
    known.term < disk.term
      ? { term: known.term, lastIndex: disk.lastIndex, before: known.left }
      : known.left;
  checker.durable[id] = { term: disk.term, votedFor: disk.votedFor, left };
  checker.rules.termOrVoteChanged(server, known, disk);
}

export function noteRestart(checker: SafetyChecker, server: Server, node: NodeView): void {
  const known = checker.durable[server.id];
  checker.rules.restarted(server, node, known);
  // A run that goes on reports the loss only once.
  if (node.currentTerm < known.term || hasLostVote(node, known))
    checker.durable[server.id] = { term: node.currentTerm, votedFor: node.votedFor };
}

export function hasLostVote({ currentTerm, votedFor }: NodeView, durable: Vote): boolean {
  return (
    currentTerm === durable.term && durable.votedFor !== NOBODY && votedFor !== durable.votedFor
  );
}

/** Whether this is the vote for `given`, or the winner's name, which keeps out all others as well. */
export function standsFor(ledger: Ledger, given: NodeId, { term, votedFor }: Vote): boolean {
  return votedFor === given || ledger.wasElected(votedFor, term);
}

export function voteText(votedFor: NodeId): string {
  return votedFor === NOBODY ? 'no vote' : `a vote for ${endpointName(votedFor)}`;
}
