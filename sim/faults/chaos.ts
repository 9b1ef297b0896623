// The leader crashes again and again, and restarts.

import type { NodeId } from '../../core/index.ts';
import type { Range } from '../common/latency.ts';
import { atLine } from './at-line.ts';
import { crash, restart } from './nodes.ts';
import { drawBetween, saltOf, type Salt } from '../common/determinism/random.ts';
import type { World } from '../world.ts';

/** The schedule of repeated leader crashes. Plain data; copied with the world. */
export interface Chaos {
  readonly every: Range;
  readonly salt: Salt;
  nextAt: number;
  /** The line of the test that began it, for the trace. */
  readonly line?: number;
}

/** Crashes the leader again and again, after a random number of ticks each time. Ends with `calm`. */
export function beginChaos(world: World, every: Range): void {
  const salt = saltOf(world.seed, 'chaos/leader');
  const nextAt = world.now + drawBetween(salt, world.now, 0, every.min, every.max);
  world.chaos = { every, salt, nextAt, line: world.trace?.line ?? 0 };
  world.noteFault(
    -1,
    `chaos ${every.min} ${every.max}`,
    `the leader dies every ${every.min} to ${every.max} ticks`,
  );
}

/** Crashes the leader if that is due. Without a live leader, the crash waits for one. */
export function tickChaos(world: World, chaos: Chaos): void {
  if (world.now < chaos.nextAt) return;
  const leader = world.leader();
  if (leader === undefined || !leader.isLive) return;
  const id: NodeId = leader.id;
  const { electionTimeoutTicksMax } = leader.options;
  atLine(world, chaos.line ?? 0, () => {
    crash(world, id, 'the leader kills itself');
    // The node restarts once the others have had time to elect a new leader.
    restart(world, id, electionTimeoutTicksMax);
  });
  const { min, max } = chaos.every;
  chaos.nextAt = world.now + drawBetween(chaos.salt, world.now, 0, min, max);
}
