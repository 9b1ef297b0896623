// A hint for a wait that timed out because its event had already happened, during an earlier wait.

import type { World } from '../../../sim/index.ts';
import { holds } from '../../conditions/evaluate.ts';
import type { EventCountBaseline } from '../../conditions/predicate-kind.ts';
import type { Condition } from '../../syntax/ast.ts';
import type { Scope } from '../scope.ts';

/** By node, how often each event has happened. */
export type EventTallies = readonly ReadonlyMap<string, number>[];

export function eventTallies({ nodes }: World): EventTallies {
  return nodes.map(({ eventCounts }) => new Map(eventCounts));
}

/**
 * Returns a hint if the awaited event happened after the test's last action, but before the wait began. Older
 * events get no hint: after `elect 0` and `crash 0`, `check event elected` would pass without any successor.
 */
export function earlyEventHints(
  condition: Condition,
  text: string,
  scope: Scope,
  marks: EventCountBaseline,
  beforeAction: EventTallies = [],
): readonly string[] {
  const earlier = new Map(
    [...marks.keys()].map((name) => [name, beforeAction.map((counts) => counts.get(name) ?? 0)]),
  );
  if (earlier.size === 0 || !holds(condition, scope, 'eventually', earlier)) return [];
  const hasOlder = [...earlier.values()].flat().some((count) => count > 0);
  const advice = hasOlder
    ? 'wait for it before any other line lets time pass'
    : `write \`check ${text}\``;
  return [`the event came before this wait began, and a wait counts only later events: ${advice}`];
}
