// A call of a node that is neither a delivery nor a timer, such as a proposal or an order.

import type { Node, Output } from '../core/index.ts';
import { endCall } from './fast-path.ts';
import type { Server } from './server/server.ts';
import type { World } from './world.ts';

/** Calls a node, and does what follows. Messages and timers do the same without a closure, since they are so many. */
export function callNode<Result>(
  world: World,
  server: Server,
  core: Node,
  call: (out: Output) => Result,
): Result {
  world.before.capture(core, -1);
  const result = call(world.out);
  world.entriesAsked += Math.max(0, core.log.lastIndex - world.before.lastIndex);
  endCall(world, server, core);
  return result;
}
