// Drives the nodes' timers. Every node has its own clock, and each tick of that clock is one call of `tick`.

import { type Node, UNDRAWN } from '../../core/index.ts';
import { afterCall } from './output-handler.ts';
import { deliverLossReports } from './send-reports.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import type { HostWorld } from './host-world.ts';

/** The tag under which a timeout that changed a node's role enters the run's hash. */
const TIMEOUT_HASH_TAG = 101;

/** By how many ticks a node's clock moves in this tick of the world. */
export function ticksDue({ now }: HostWorld, { isLive, clock }: SimulatedHost): number {
  const { carry, ratePercent, stoppedUntil } = clock;
  return isLive && stoppedUntil < now ? Math.trunc((carry + ratePercent) / 100) : 0;
}

/** Gives a node one tick of its own clock. */
export function tickNodeClock(world: HostWorld, host: SimulatedHost, core: Node): void {
  for (const listener of world.on.timerDue) listener.timerDue(host);
  stepNodeClock(world, host, core);
}

/** Moves a node's clock by one step, which is a whole tick unless its adapter sets `stepsPerTick`. */
export function stepNodeClock(world: HostWorld, host: SimulatedHost, core: Node): void {
  world.before.capture(core, -1);
  world.raft.tick(core, nextElectionTimeout(host, core), world.out);
  afterTimer(world, host, core);
  if (host.transport.lostBodies.length > 0) deliverLossReports(world, host, core);
}

/** Handles the result of a node's tick: records a change of role as a timeout, and carries out the output. */
export function afterTimer(world: HostWorld, host: SimulatedHost, core: Node): void {
  if (core.role.kind !== world.before.role) {
    world.hash.add(TIMEOUT_HASH_TAG);
    world.hash.add(host.id);
    for (const listener of world.on.timedOut) listener.timedOut(host);
  }
  afterCall(world, host, core, -1);
}

/** Draws a new election timeout, in ticks, if the node has reset its timer. Otherwise returns 0. */
export function nextElectionTimeout(host: SimulatedHost, core: Node): number {
  if (core.electionTimeout !== UNDRAWN) return 0;
  const { electionTimeoutTicksMin: min, electionTimeoutTicksMax: max } = core.options;
  return host.clock.drawTimeout(min, max);
}
