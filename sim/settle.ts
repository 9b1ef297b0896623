// Delivers what is under way without any time passing.

import type { NodeId } from '../core/index.ts';
import { deliver } from './deliver.ts';
import { isClient } from './common/endpoint.ts';
import { completeDueWrites } from './server/output-handler.ts';
import { lookAhead } from './look-ahead.ts';
import type { Packet } from './common/packet.ts';
import type { Server } from './server/server.ts';
import type { World } from './world.ts';

/** See `World.settle`. Returns false when `most` deliveries did not suffice. */
export function settle(world: World, only: readonly NodeId[] | null, most: number): boolean {
  const accepts = only === null ? undefined : ({ to }: Packet): boolean => only.includes(to);
  const { wheel } = world.network;
  for (const server of world.nodes) completeWrites(world, server);
  /** How many of the next packets the nodes had the chance to take ahead of their turn. */
  let seen = 0;
  for (let count = 0; count <= most; count++) {
    if (world.halted) return true;
    if (world.raft.workAhead !== null && seen <= 0) {
      // What is sent from now on arrives after these.
      const last = world.now + world.network.latencyMin;
      const due = wheel.dueNext(world.now, last).filter((packet) => accepts?.(packet) ?? true);
      seen = lookAhead(world, { due, ticking: [], writesUntil: Infinity });
    }
    const packet = wheel.takeFirst(world.now, accepts);
    if (packet === undefined) return true;
    seen -= 1;
    const to = deliver(world, packet, wheel.cause);
    if (!isClient(to)) completeWrites(world, world.nodes[to]);
  }
  return false;
}

function completeWrites(world: World, server: Server): void {
  if (server.disk.pending.length > 0) completeDueWrites(world, server, Number.MAX_SAFE_INTEGER);
}
