// Explains the result of a condition for a report: first facts about the nodes and properties that it names,
// then why the cluster is stalled, if the condition depends on progress.

import {
  clause,
  type Reason,
  whyClientsWait,
  whyNoLeader,
  whyStalled,
  withoutRepeatedClauses,
  type World,
} from '../../sim/index.ts';
import type { Scope } from '../scope/scope.ts';
import { predicateKind, type Condition, type Predicate } from './condition.ts';
import { holds, isUnknown } from './evaluate.ts';
import type { EventCountBaseline, PredicateExplanation } from './predicate-kind.ts';

/** The reasons why a condition evaluates to `value`. */
export function explainCondition(
  condition: Condition,
  value: boolean,
  scope: Scope,
  marks: EventCountBaseline = new Map(),
): readonly Reason[] {
  const { world } = scope;
  const hasBegun =
    world.now > 0 || world.nodes.some(({ diagnostics }) => diagnostics.campaigned !== null);
  if (!hasBegun) return [[clause('no-time', [])]];
  const explanations = decisivePredicates(condition, value, scope, marks).map(([each, its]) =>
    predicateKind(each).explain(each, scope, its),
  );
  const reasons = explanations.flatMap(({ facts }) => facts);
  const depends = (on: PredicateExplanation['cause']): boolean =>
    explanations.some(({ cause }) => cause === on);
  // Explaining stalled replication covers a missing leader too. Elections only need explaining without a
  // leader.
  if (depends('replication')) reasons.push(...whyStalled(world));
  else if (depends('elections') && world.leader() === undefined) {
    reasons.push(...whyNoLeader(world));
  }
  return withoutRepeatedClauses(reasons);
}

/** Describes the observed values of only those predicates that gave a condition the unexpected `value`. */
export function describeUnexpectedValues(
  condition: Condition,
  value: boolean,
  scope: Scope,
  marks: EventCountBaseline = new Map(),
): string {
  const sentences = decisivePredicates(condition, value, scope, marks).flatMap(([each]) =>
    predicateKind(each).observe(each, scope, marks),
  );
  return [...new Set(sentences)].join('; ');
}

/** The predicates that are responsible for a condition's `value`, each with its own value below any `not`. */
function decisivePredicates(
  condition: Condition,
  value: boolean,
  scope: Scope,
  marks: EventCountBaseline,
): (readonly [Predicate, boolean])[] {
  switch (condition.kind) {
    case 'and':
    case 'or':
      return condition.terms.flatMap((term) => decisivePredicates(term, value, scope, marks));
    case 'not':
      return decisivePredicates(condition.term, !value, scope, marks);
    default:
      return holds(condition, scope, value ? 'never' : 'check', marks) === value ||
        isUnknown(condition, scope, marks)
        ? [[condition, value]]
        : [];
  }
}

/** Why a client has no answer. */
export function whyUnanswered(world: World, client: number): readonly Reason[] {
  const own = whyClientsWait(world, [world.clients.get(client) ?? []].flat());
  return withoutRepeatedClauses([...own, ...whyStalled(world)]);
}
