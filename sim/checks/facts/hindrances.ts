// What its host or a fault can make a node wait for, so that a deadline does not run.

import { isReported } from '../../common/model.ts';
import type { Server } from '../../server/server.ts';
import type { World } from '../../world.ts';
import { blocksOnWrites } from '../design.ts';

/** Each is the name of an exemption. */
export type Hindrance = 'during-write' | 'slow-apply' | 'paused-goroutine';

/** `waitsForWrites`: whether a pending write can hold up what the node owes. */
export function hindranceOf(
  world: World,
  server: Server,
  waitsForWrites: boolean,
): Hindrance | undefined {
  if (server.goroutines.waiting > 0) return 'paused-goroutine';
  if (waitsForWrites && server.disk.pending.length > 0) return 'during-write';
  return waitsForApply(world, server) ? 'slow-apply' : undefined;
}

/** A library that blocks or shuts down may wait for its state machine before it shows that the entry is committed. */
function waitsForApply(world: World, { core, applier, shutdown }: Server): boolean {
  if (core === null || !applier.isSlow) return false;
  if (!isReported(world.raft.about, 'writes')) return true;
  const known = blocksOnWrites(world) || shutdown !== null ? core.log.lastIndex : core.commitIndex;
  return applier.limit < known;
}
