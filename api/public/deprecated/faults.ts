// What `faults` of `whitewater/sim` had in 0.1.0.

import type { NodeId } from '../../../core/index.ts';
import {
  type Endpoint,
  faults,
  filterText as textOfFilter,
  type World,
} from '../../../sim/index.ts';
import type { Connection } from '../../../sim/network/link.ts';

/** @deprecated Use `clearFaults`. */
export const calm = faults.clearFaults;
/** @deprecated Use `stepDown`. */
export const abdicate = faults.stepDown;
/** @deprecated Import it from `whitewater/sim`. */
export const filterText = textOfFilter;

/** @deprecated Use `corruptRecord`. */
export function corruptSnapshot(world: World, id: NodeId): boolean {
  return faults.corruptRecord(world, id, 'snapshot', 'changed');
}

/** @deprecated Pass `{ from, to, bothWays }`. */
export function cut(world: World, from: Endpoint, to: Endpoint, bothWays: boolean): void;
/** Cuts a link one way or both ways. */
export function cut(world: World, connection: Connection): void;
export function cut(world: World, from: Connection | Endpoint, to = 0, bothWays = false): void {
  faults.cut(world, typeof from === 'number' ? { from, to, bothWays } : from);
}
