// What a scenario does to clocks: they run at another pace, or stop.

import type { NodeId } from '../../core/index.ts';
import type { World } from '../world/world.ts';

/** Lets a clock run at another pace, in percent of the world's; 100 is normal. */
export function setClockRate(world: World, id: NodeId, percent: number): void {
  world.node(id).clock.setRate(percent);
  world.noteFault(id, `clock ${percent}`, `its clock runs at ${percent} %`, { kind: 'clock-rate' });
}

/** Stops a clock for some ticks. */
export function stopClock(world: World, id: NodeId, ticks: number): void {
  world.node(id).clock.stopUntil(world.now + ticks);
  world.noteFault(id, `clock stops ${ticks}`, `its clock stops for ${ticks} ticks`, {
    kind: 'clock-stop',
  });
}
