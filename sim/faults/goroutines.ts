// Pauses goroutines at named places in a library's code, while the rest of their node keeps running.

import type { NodeId } from '../../core/index.ts';
import type { GoroutinePauseMode } from '../common/declared/places.ts';
import { sendGoroutinePauses } from '../host/goroutine-pauses.ts';
import type { World } from '../world/world.ts';

const PAUSE_TEXTS = {
  next: 'will pause its next goroutine at',
  all: 'will pause its goroutines at',
  none: 'ends the pause at',
};

/** Says which goroutines of a node wait at a place from now on. With `none`, those that wait there go on. */
export function pauseGoroutines(
  world: World,
  id: NodeId,
  place: string,
  which: GoroutinePauseMode,
): void {
  const host = world.node(id);
  const { goroutines } = host;
  if (which === 'none' && !goroutines.wanted.has(place)) return;
  world.noteFault(id, `goroutines ${which} ${place}`, `${PAUSE_TEXTS[which]} ${place}`);
  goroutines.want(place, which, host.core !== null);
  if (host.isLive) world.guarded(() => sendGoroutinePauses(world, host));
}

/** Ends all pauses of a node's goroutines, the oldest first. */
export function resumeGoroutines(world: World, id: NodeId): void {
  for (const place of world.node(id).goroutines.wanted.keys())
    pauseGoroutines(world, id, place, 'none');
}
