// The membership changes and leadership transfers that have been requested, and have not ended.

import type { Ask } from '../../core/client/index.ts';
import { FIRST_OPERATOR_CLIENT, OPERATORS_MAX } from '../common/endpoint.ts';
import type { World } from '../world/world.ts';
import { rejoinsOf } from './operators.ts';
import { CarefulOperator } from './careful-operator.ts';

/**
 * The requests of a test's lines, followed by those of a random run. A request ends with its
 * answer or its timeout, and an accepted transfer once its target leads or the leader gives up.
 * Null stands for a queued request whose role has not been looked up yet.
 */
export function unfinishedRequests(world: World): readonly (Ask | null)[] {
  const asks: (Ask | null)[] = [...(world.findPart(CarefulOperator)?.unfinished ?? [])];
  for (const [number, { outstanding, queue }] of world.clients) {
    if (number < FIRST_OPERATOR_CLIENT || number >= FIRST_OPERATOR_CLIENT + OPERATORS_MAX) continue;
    if (outstanding !== null) asks.push(outstanding.operation.ask);
    asks.push(...queue.map(({ operation }) => operation.ask));
  }
  for (const { change } of rejoinsOf(world).values()) asks.push({ kind: 'change', change });
  return asks;
}
