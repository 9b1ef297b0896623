// Calls into a node for anything but a delivery or a timer, such as a proposal or a forced campaign.

import type { Node, Output } from '../../core/index.ts';
import { endCall } from './fast-path.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import type { HostWorld } from './host-world.ts';

/**
 * Runs `call` on a node, then checks what it changed and carries out its output. Deliveries and timers are so
 * frequent that they do the same without a closure.
 */
export function callNode<Result>(
  world: HostWorld,
  host: SimulatedHost,
  core: Node,
  call: (out: Output) => Result,
): Result {
  world.before.capture(core, -1);
  const result = call(world.out);
  world.counts.addEntriesAsked(Math.max(0, core.log.lastIndex - world.before.lastIndex));
  endCall(world, host, core);
  return result;
}
