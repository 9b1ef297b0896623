// A hint for a wait that timed out because its event had already happened, during an earlier wait.

import type { World } from '../../sim/index.ts';
import { holds } from './evaluate.ts';
import { baselineOf, type EventTallies } from './event-counts.ts';
import type { EventCountBaseline } from './predicate-kind.ts';
import { type Condition, predicatesOf } from './condition.ts';
import type { Scope } from '../scope/scope.ts';

/** Records how often each event has happened so far. */
export function eventTallies(world: World): EventTallies {
  const nodes = world.nodes.map((host) => ({
    events: host.events.copy(),
  }));
  return { nodes };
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
  beforeAction: EventTallies = { nodes: [] },
): readonly string[] {
  if (marks.size === 0) return [];
  const earlier = new Map(
    predicatesOf(condition).flatMap((one) =>
      one.kind === 'event' ? baselineOf(one, beforeAction) : [],
    ),
  );
  if (earlier.size === 0 || !holds(condition, scope, 'eventually', earlier)) return [];
  const hasOlder = [...earlier.values()].flat().some((count) => count > 0);
  const advice = hasOlder
    ? 'wait for it before any other line lets time pass'
    : `write \`check ${text}\``;
  return [`the event came before this wait began, and a wait counts only later events: ${advice}`];
}
