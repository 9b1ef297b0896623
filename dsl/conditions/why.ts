// Why a condition is false or true: facts about the nodes and properties that it names, and then what keeps the cluster from
// making progress, if the condition depends on that.

import {
  clause,
  type Reason,
  whyWaiting,
  whyNoLeader,
  whyStalled,
  distinct,
  type World,
} from '../../sim/index.ts';
import type { Scope } from '../run/scope.ts';
import type { Condition, Predicate } from '../syntax/ast.ts';
import { predicateKind } from './condition.ts';
import { holds, isUnknown } from './evaluate.ts';
import type { EventMarks, Explanation } from './predicate-kind.ts';

/** Reasons why a condition has a value: why it is true, or why it is false. */
export function why(
  condition: Condition,
  value: boolean,
  scope: Scope,
  marks: EventMarks = new Map(),
): readonly Reason[] {
  const { world } = scope;
  const hasBegun = world.now > 0 || world.nodes.some(({ campaigned }) => campaigned !== null);
  if (!hasBegun) return [[clause('no-time', [])]];
  const explanations = decisive(condition, value, scope, marks).map(([each, its]) =>
    predicateKind(each).explain(each, scope, its),
  );
  const reasons = explanations.flatMap(({ facts }) => facts);
  const depends = (on: Explanation['cause']): boolean =>
    explanations.some(({ cause }) => cause === on);
  // Without a leader, nothing is replicated either. With one, elections are over.
  if (depends('replication')) reasons.push(...whyStalled(world));
  else if (depends('elections') && world.leader() === undefined) {
    reasons.push(...whyNoLeader(world));
  }
  return distinct(reasons);
}

/** What the parts of a condition find that give it an unexpected value. The other parts are as they should be. */
export function unexpected(
  condition: Condition,
  value: boolean,
  scope: Scope,
  marks: EventMarks = new Map(),
): string {
  const sentences = decisive(condition, value, scope, marks).flatMap(([each]) =>
    predicateKind(each).observe(each, scope, marks),
  );
  return [...new Set(sentences)].join('; ');
}

/** The predicates that give a condition a value, each with its own. */
function decisive(
  condition: Condition,
  value: boolean,
  scope: Scope,
  marks: EventMarks,
): (readonly [Predicate, boolean])[] {
  switch (condition.kind) {
    case 'and':
    case 'or':
      return condition.terms.flatMap((term) => decisive(term, value, scope, marks));
    case 'not':
      return decisive(condition.term, !value, scope, marks);
    default:
      return holds(condition, scope, value ? 'never' : 'check', marks) === value ||
        isUnknown(condition, scope, marks)
        ? [[condition, value]]
        : [];
  }
}

/** Why a client has no answer. */
export function whyUnanswered(world: World, client: number): readonly Reason[] {
  const own = whyWaiting(world, [world.clients.get(client) ?? []].flat());
  return distinct([...own, ...whyStalled(world)]);
}
