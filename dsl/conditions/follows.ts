// The predicate `all follow 0`: the nodes are in the leader's term, and have replicated and committed its
// log.

import type { SimulatedHost, World } from '../../sim/index.ts';
import { nodesOf } from '../scope/scope.ts';
import { singleNodeOperand, selector } from '../syntax/values.ts';
import { namesLeader, whileAbsent } from './absence.ts';
import { EXPLAINED_NODES_MAX } from './paths.ts';
import { namesOf, noMatchSentence } from '../scope/node-names.ts';
import { predicate } from './predicate-kind.ts';

export const follows = predicate({
  syntax: [{ selector }, 'follow/follows', { leader: singleNodeOperand }],
  also: {
    'SUBJECT follow~ NODE | SUBJECT (catch~ | [has/have/is/are] caught) up with/to NODE':
      'SUBJECT follows NODE',
    'SUBJECT ([to] catch~ | [has/have/is/are] caught) up | SUBJECT is/are (up to date | in sync)':
      'SUBJECT follows leader',
    '[cluster | all [nodes]] (converge~/converged/convergence/replication/recovers/recovered/stabilize~ | [is/are] stable/healthy | has/have converged/recovered) | all [nodes] agree':
      'all follow leader',
  },
  check: ({ selector }, by) => by.nodesIn(selector),
  holds({ selector, leader }, question) {
    const { scope, every } = question;
    const { world } = scope;
    const ids = nodesOf(selector, scope);
    const leaderId = nodesOf(leader, scope).at(0);
    if (leaderId === undefined && namesLeader(leader, scope)) return whileAbsent(question, true);
    if (ids.length === 0 || leaderId === undefined) return undefined;
    const fits = (id: number): boolean =>
      whyNotCaughtUpWithLeader(world.node(id), world.node(leaderId), world) === null;
    return every ? ids.every(fits) : ids.some(fits);
  },
  observe({ selector, leader }, scope) {
    const { world } = scope;
    const ids = nodesOf(selector, scope);
    const leaderId = nodesOf(leader, scope).at(0);
    if (leaderId === undefined) return [noMatchSentence(leader, scope)];
    if (ids.length === 0) return [noMatchSentence(selector, scope)];
    const reasons = ids.flatMap(
      (id) => whyNotCaughtUpWithLeader(world.node(id), world.node(leaderId), world) ?? [],
    );
    if (reasons.length === 0) return [`${namesOf([leaderId])} is followed by ${namesOf(ids)}`];
    return [...new Set(reasons)].slice(0, EXPLAINED_NODES_MAX);
  },
  explain: () => ({ facts: [], cause: 'replication' }),
});

function whyNotCaughtUpWithLeader(
  { name, core }: SimulatedHost,
  leader: SimulatedHost,
  { raft }: World,
): string | null {
  if (leader.core?.role.kind !== 'leader') return `${leader.name} is not a leader`;
  const { log, currentTerm, commitIndex } = leader.core;
  const hasOwnEntry = log.lastTerm === currentTerm;
  if (!hasOwnEntry && !leader.hasOpaqueDisk && (raft.about.fixed.noOp ?? leader.options.noOp)) {
    return `${leader.name} has no entry of its term`;
  }
  if (core === null) return `${name} is down`;
  if (core.currentTerm !== currentTerm) return `${name} is not in the term of ${leader.name}`;
  if (core !== leader.core && core.leaderId !== leader.id) {
    return `${name} does not name ${leader.name} as its leader`;
  }
  if (leader.hasOpaqueDisk) {
    const { lastApplied } = leader.core;
    return core.lastApplied < lastApplied ? `${name} has not applied command ${lastApplied}` : null;
  }
  if (core.log.lastIndex !== log.lastIndex || core.log.lastTerm !== log.lastTerm) {
    return `the logs of ${name} and ${leader.name} end differently`;
  }
  // A leader cannot commit entries of earlier terms until it has one of its own term (Raft paper, 5.4.2).
  const requiredCommit = hasOwnEntry ? log.lastIndex : commitIndex;
  return core.commitIndex < requiredCommit
    ? `${name} has not committed entry ${requiredCommit}`
    : null;
}
