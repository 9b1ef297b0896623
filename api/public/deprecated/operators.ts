// What `operators` of `whitewater/sim` had in 0.1.0.

import type { NodeId } from '../../../core/index.ts';
import { recover as recoverCluster, type World } from '../../../sim/index.ts';

/** @deprecated See the notes of the world. */
export interface RecoveryReport {
  readonly lost: readonly string[];
}

/** @deprecated Use `recover` of `whitewater/sim`. */
export function recover(world: World, id: NodeId): RecoveryReport {
  const before = world.notes.length;
  if (!recoverCluster(world, [id]))
    throw new RangeError(`the disk of n${id} is damaged; recover another node`);
  return { lost: world.notes.slice(before) };
}
