// Records the leader of each term in the ledger, from a node's status or from actions that only a leader
// takes.

import type { Configuration, ConfigurationAt, NodeId, Term } from '../../../../core/index.ts';
import { isReported } from '../../../common/declared/model.ts';
import { hasMajority, isSoleVoter } from '../../../common/majority.ts';
import type { NodeView } from '../../../common/node-view.ts';
import type { Before } from '../../../node/before.ts';
import { isInBlockedCall } from '../../design.ts';
import type { SafetyChecker } from '../checker.ts';
import { sendsAsLeaderInOtherRole } from './false-leaders.ts';
import { noteVote } from './votes.ts';
import type { HostView } from '../../../state/view.ts';
import type { ReadOnly } from '../../../common/read-only.ts';

/**
 * The exemption of the rules that accept a quorum of any of `Election.configurations`:
 *
 * 1. n1 wins with n2's vote, but neither sends nor shows its role until its first entry is durable.
 * 2. During that slow write, n2 wins a later term and adds voters, and n1 follows it.
 * 3. The write ends, and n1's old AppendEntries leaves. Only now is n1 seen to have led, and its two votes
 *    are not a quorum of its current configuration.
 */
export const LATE_LEADER_EXEMPTION = {
  when: 'a leader shows itself only after its term, so the configuration of its election is unknown',
  still: 'its votes are a quorum of a configuration that it may have had then',
};

export interface Election {
  readonly term: Term;
  /** The configurations under which the leader may have been elected, oldest first. */
  readonly configurations: readonly Configuration[];
  /** The newest of `configurations`. */
  readonly configuration: Configuration;
  /** Whether a node has voted for the leader in this term. */
  readonly voted: (id: NodeId) => boolean;
  /** Whether the leader needed its own vote, or has stored it. A sole voter does not need it. */
  readonly hasOwnVote: boolean;
  /** Whether the leader and its voters are a quorum of one of `configurations`. */
  readonly hasQuorum: boolean;
}

/** Checks and records an election when a node's status first shows it as the leader of a term. */
export function noteLeaderStatus(
  checker: SafetyChecker,
  host: HostView,
  node: NodeView,
  before: ReadOnly<Before>,
): void {
  const { claim, rules } = checker;
  const { id } = host;
  const { currentTerm: term } = node;
  // If messages are not reported, `leader-adopts-term` checks a leader whose term rises, once its write has
  // ended.
  if (!isReported(checker.world.raft.about, 'messages') && keepsLeadingInHigherTerm(node, before))
    return;
  // A deposed leader may block on the write of the new term just before it changes its role.
  const isSuspect = before.role === 'leader' && isInBlockedCall(checker.world, host);
  if (claim.isTrusted && !isSuspect) {
    claim.begin(host, 0);
    noteVictory(checker, host, node, term);
    rules.becameLeader(host, term);
    return void claim.end();
  }
  const election = checker.wasElected(id, term) ? undefined : electionOf(checker, host, node, term);
  claim.begin(host, 0, true);
  if (!checker.wasElected(id, term)) rules.elected(host, term, checker.leaders.get(term) ?? id);
  if (election?.hasOwnVote === true) rules.voted(id, term, id, checker.votes[id].get(term) ?? id);
  if (election !== undefined) rules.votesCounted(host, node, election);
  rules.becameLeader(host, term);
  if (!claim.end() || checker.wasElected(id, term)) return;
  addLeader(checker, id, term);
  if (election?.hasOwnVote === true) checker.unusedOwnVote[id] = term;
}

/**
 * Whether a leader has entered a higher term and still leads. False for a sole voter, which can win within
 * one call.
 */
export function keepsLeadingInHigherTerm(
  { id, role, currentTerm, configuration }: NodeView,
  before: ReadOnly<Before>,
): boolean {
  const leads = before.role === 'leader' && role.kind === 'leader';
  return leads && currentTerm > before.term && !isSoleVoter(configuration, id);
}

/**
 * Records a node's first action as the leader of a term: it sends an AppendEntries or a snapshot, or applies
 * its own entry.
 */
export function noteFirstActAsLeader(
  checker: SafetyChecker,
  host: HostView,
  node: NodeView,
  term: Term,
): void {
  const { id } = host;
  const { rules, claim } = checker;
  const first = checker.firstToAct.get(term) ?? id;
  checker.firstToAct.set(term, first);
  checker.actedInTerm[id] = term;
  const isKnown = checker.wasElected(id, term);
  if (claim.isTrusted) noteVictory(checker, host, node, term);
  else {
    if (!isKnown) addLeader(checker, id, term);
    rules.elected(host, term, first);
    if (!isKnown) countVotes(checker, host, node, term);
  }
  if (checker.unusedOwnVote[id] === term) noteVote(checker, id, term, id);
  const isJudged = claim.isTrusted && isKnown;
  if (!isJudged && node.currentTerm === term && node.role.kind === 'leader')
    rules.becameLeader(host, term);
}

/**
 * Records an election and checks its votes, once. A leader that resumes its term after a restart is not
 * checked again, because its configuration may have changed.
 */
function noteVictory(checker: SafetyChecker, host: HostView, node: NodeView, term: Term): void {
  if (checker.wasElected(host.id, term)) return;
  checker.rules.elected(host, term, addLeader(checker, host.id, term));
  countVotes(checker, host, node, term);
}

/** Records a node as a leader of a term, and returns that term's first leader. */
function addLeader(checker: SafetyChecker, id: NodeId, term: Term): NodeId {
  const first = checker.leaders.get(term) ?? id;
  if (!checker.leaders.has(term)) checker.noteLastElected(id);
  if (first === id) checker.leaders.set(term, id);
  else checker.rivals = [...checker.rivals, { id, term }];
  return first;
}

function countVotes(checker: SafetyChecker, host: HostView, node: NodeView, term: Term): void {
  const election = electionOf(checker, host, node, term);
  if (election === undefined) return;
  // A node that only sends like a leader breaks `too-few-votes`. Do not also record a vote for itself.
  const isUnelected = !election.hasQuorum && sendsAsLeaderInOtherRole(checker.world, host, term);
  if (election.hasOwnVote && !isUnelected) noteVote(checker, host.id, term, host.id);
  checker.rules.votesCounted(host, node, election);
}

function electionOf(
  { votes, world }: SafetyChecker,
  host: HostView,
  node: NodeView,
  term: Term,
): Election | undefined {
  const { id, disk } = host;
  const configurations = possibleElectionConfigurations(world, host, node, term).map(
    (at) => at.configuration,
  );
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

/**
 * The configurations under which a node may have won `term`. There can be several if only a late message
 * reveals the victory, because the node's configuration may have changed since.
 */
function possibleElectionConfigurations(
  { raft }: SafetyChecker['world'],
  { observed: { configurations } }: HostView,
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
