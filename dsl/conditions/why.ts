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
import type { Condition } from '../syntax/ast.ts';
import { predicateKind } from './condition.ts';
import { holds } from './evaluate.ts';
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
  const explanations: Explanation[] = [];
  const visit = (each: Condition, its: boolean): void => {
    switch (each.kind) {
      case 'and':
      case 'or':
        return each.terms.forEach((predicate) => visit(predicate, its));
      case 'not':
        return visit(each.term, !its);
      default:
        if (holds(each, scope, its ? 'never' : 'check', marks) === its) {
          explanations.push(predicateKind(each).explain(each, scope, its));
        }
    }
  };
  visit(condition, value);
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

/** Why a client has no answer. */
export function whyUnanswered(world: World, client: number): readonly Reason[] {
  const own = whyWaiting(world, [world.clients.get(client) ?? []].flat());
  return distinct([...own, ...whyStalled(world)]);
}
