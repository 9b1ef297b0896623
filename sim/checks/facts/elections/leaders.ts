// Notes in the ledger who leads a term: by a status that is believed, or by what only leaders do.

import type { Configuration, ConfigurationAt, NodeId, Term } from '../../../../core/index.ts';
import { isReported } from '../../../common/declared/model.ts';
import { hasMajority, isSoleVoter } from '../../../common/majority.ts';
import type { NodeView } from '../../../common/node-view.ts';
import type { Before } from '../../../server/before.ts';
import type { Server } from '../../../server/server.ts';
import { isInBlockedCall } from '../../design.ts';
import type { SafetyChecker } from '../checker.ts';
import { isPretending } from './pretence.ts';
import { noteVote } from './votes.ts';

/** For the rules that accept any of `Election.configurations`. */
export const LATE_LEADER = {
  when: 'a leader shows itself only after its term, so the configuration of its election is unknown',
  still: 'its votes are a quorum of a configuration that it may have had then',
};

export interface Election {
  readonly term: Term;
  /** By any of which the leader may have been elected. */
  readonly configurations: readonly Configuration[];
  /** The newest of them. */
  readonly configuration: Configuration;
  /** Whether a node has sent it its vote. */
  readonly voted: (id: NodeId) => boolean;
  /** Whether it counts on its own vote. A sole voter needs none. */
  readonly hasOwnVote: boolean;
  /** Whether those nodes and the leader are a quorum. */
  readonly hasQuorum: boolean;
}

/** A status has changed to that of the leader of its term. */
export function noteLeaderStatus(
  checker: SafetyChecker,
  server: Server,
  node: NodeView,
  before: Before,
): void {
  const { claim, rules } = checker;
  const { id } = server;
  const { currentTerm: term } = node;
  // `leader-adopts-term` judges such a status, once the update has ended.
  if (!isReported(checker.world.raft.about, 'messages') && hasKeptRole(node, before)) return;
  // An old leader may store a new term one line before it steps down.
  const isSuspect = before.role === 'leader' && isInBlockedCall(checker.world, server);
  if (claim.isTrusted && !isSuspect) {
    claim.begin(server, 0);
    noteVictory(checker, server, node, term);
    rules.becameLeader(server, term);
    return void claim.end();
  }
  const election = checker.wasElected(id, term)
    ? undefined
    : electionOf(checker, server, node, term);
  claim.begin(server, 0, true);
  if (!checker.wasElected(id, term)) rules.elected(server, term, checker.leaders.get(term) ?? id);
  if (election?.hasOwnVote === true) rules.voted(id, term, id, checker.votes[id].get(term) ?? id);
  if (election !== undefined) rules.votesCounted(server, node, election);
  rules.becameLeader(server, term);
  if (!claim.end() || checker.wasElected(id, term)) return;
  addLeader(checker, id, term);
  if (election?.hasOwnVote === true) checker.unusedOwnVote[id] = term;
}

/** Whether a leader has entered a higher term as a leader, which only a sole voter can do in one call. */
export function hasKeptRole(
  { id, role, currentTerm, configuration }: NodeView,
  before: Before,
): boolean {
  const leads = before.role === 'leader' && role.kind === 'leader';
  return leads && currentTerm > before.term && !isSoleVoter(configuration, id);
}

/** A node sends an AppendEntries or a snapshot, or applies an entry of its own, and has not done so in this term. */
export function noteFirstAct(
  checker: SafetyChecker,
  server: Server,
  node: NodeView,
  term: Term,
): void {
  const { id } = server;
  const { rules, claim } = checker;
  const first = checker.firstToAct.get(term) ?? id;
  checker.firstToAct.set(term, first);
  checker.actedInTerm[id] = term;
  const isKnown = checker.wasElected(id, term);
  if (claim.isTrusted) noteVictory(checker, server, node, term);
  else {
    if (!isKnown) addLeader(checker, id, term);
    rules.elected(server, term, first);
    if (!isKnown) countVotes(checker, server, node, term);
  }
  if (checker.unusedOwnVote[id] === term) noteVote(checker, id, term, id);
  const isJudged = claim.isTrusted && isKnown;
  if (!isJudged && node.currentTerm === term && node.role.kind === 'leader')
    rules.becameLeader(server, term);
}

/** A leader that resumes its term after a restart was elected before, perhaps by other members. */
function noteVictory(checker: SafetyChecker, server: Server, node: NodeView, term: Term): void {
  if (checker.wasElected(server.id, term)) return;
  checker.rules.elected(server, term, addLeader(checker, server.id, term));
  countVotes(checker, server, node, term);
}

/** Returns the first leader of the term. */
function addLeader(checker: SafetyChecker, id: NodeId, term: Term): NodeId {
  const first = checker.leaders.get(term) ?? id;
  if (!checker.leaders.has(term)) checker.noteLastElected(id);
  if (first === id) checker.leaders.set(term, id);
  else checker.rivals = [...checker.rivals, { id, term }];
  return first;
}

function countVotes(checker: SafetyChecker, server: Server, node: NodeView, term: Term): void {
  const election = electionOf(checker, server, node, term);
  if (election === undefined) return;
  // Such a node breaks the rule about quorums, and has not voted for itself.
  const isUnelected = !election.hasQuorum && isPretending(checker.world, server, term);
  if (election.hasOwnVote && !isUnelected) noteVote(checker, server.id, term, server.id);
  checker.rules.votesCounted(server, node, election);
}

function electionOf(
  { votes, world }: SafetyChecker,
  server: Server,
  node: NodeView,
  term: Term,
): Election | undefined {
  const { id, disk } = server;
  const configurations = electorates(world, server, node, term).map((at) => at.configuration);
  const configuration = configurations.at(-1);
  if (configuration === undefined) return undefined;
  const hasSent = (voter: NodeId): boolean => votes[voter]?.get(term) === id;
  const isElected = (by: Election['voted']): boolean =>
    configurations.some((one) => hasMajority(one, by));
  const needsOwnVote = !isElected(hasSent) && !isSoleVoter(configuration, id);
  const hasOwnVote = needsOwnVote || (disk.term === term && disk.votedFor === id);
  const voted = (voter: NodeId): boolean =>
    hasSent(voter) || (voter === id && hasOwnVote && !votes[id].has(term));
  const hasQuorum = isElected((voter) => voter === id || hasSent(voter));
  return { term, configurations, configuration, voted, hasOwnVote, hasQuorum };
}

/** A leader whose term shows only in a late message may have got other members since it was elected. */
function electorates(
  { raft }: SafetyChecker['world'],
  { configurations }: Server,
  { currentTerm, log }: NodeView,
  term: Term,
): readonly ConfigurationAt[] {
  if (currentTerm <= term) return configurations.slice(-1);
  const earlier = configurations.filter(({ index }) => (log.termAt(index) ?? 0) < term);
  // Any configuration may have elected the leader if a snapshot hides the terms of its entries.
  // Where changes take effect on apply, any earlier one may have, because no log tells when an
  // entry was applied.
  if (log.baseTerm >= term || earlier.length === 0) return configurations;
  return raft.about.membersCountOn === 'append' ? earlier.slice(-1) : earlier;
}
