// What to change if a fault that waits for its moment has never struck.

import { reasonText, whyNoSnapshot } from '../../sim/index.ts';
import { eventCounts } from '../conditions/event-counts.ts';
import { EXPLAINED_NODES_MAX } from '../conditions/paths.ts';
import { nodesOf, type Scope } from '../scope/scope.ts';
import type { Action } from '../syntax/ast.ts';

/** `scope` is the world after the last statement. */
export function unstruckFaultAdvice(action: Action, scope: Scope): string {
  if (action.kind === 'chaos')
    return 'shorten its period, or wait for the first death with `tick until event node-crashed`';
  const reasons = whyNoSnapshotFor(action, scope);
  if (reasons.length > 0) return reasons.join('; ');
  return 'move it above the lines that cause what it waits for, or end the test with `tick 3 timeouts`';
}

/** For a fault on the messages of a snapshot: why none of its nodes has ever needed one, if that is so. */
function whyNoSnapshotFor(action: Action, scope: Scope): readonly string[] {
  if (!('filter' in action)) return [];
  const { message, from, to } = action.filter;
  const kind = message?.text.toLowerCase() ?? '';
  if (!kind.startsWith('snapshot-')) return [];
  const { world } = scope;
  const receiver = kind === 'snapshot-request' ? to : from;
  const ids =
    receiver === null
      ? world.nodes.flatMap(({ id, state }) => (state === 'follower' ? id : []))
      : nodesOf(receiver, scope);
  const installed = eventCounts('snapshot-installed', world);
  const reasons = ids.map((id) => (installed[id] > 0 ? [] : whyNoSnapshot(world, id)));
  if (reasons.some(({ length }) => length === 0)) return [];
  return reasons
    .slice(0, receiver === null ? 1 : EXPLAINED_NODES_MAX)
    .flat()
    .map(reasonText);
}
