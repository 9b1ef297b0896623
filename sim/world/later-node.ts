// The placeholder `FUTURE_NODES`, from which each new node inherits its faults.

import { NO_CONFIGURATION } from '../../core/index.ts';
import { FUTURE_NODES } from '../common/endpoint.ts';
import type { Server } from '../node/server.ts';
import type { World } from './world.ts';
import type { Part } from '../state/part.ts';

/** A placeholder that never runs, and holds the faults that nodes inherit when they join later. */
export class LaterNode implements Part<World> {
  readonly server: Server;
  private readonly world: World;

  constructor(world: World, server = world.createServer(FUTURE_NODES, NO_CONFIGURATION)) {
    this.world = world;
    this.server = server;
  }

  calm(): void {
    this.world.removePart(LaterNode);
  }

  copy(world: World): LaterNode {
    return new LaterNode(world, this.server.copy(world.raft));
  }
}

/** Gives a new node the faults that were set on the placeholder `FUTURE_NODES`. */
export function inheritFaults(world: World, server: Server): void {
  world.network.inherit(server.id, world.now);
  const laterNode = world.findPart(LaterNode)?.server;
  if (laterNode !== undefined) server.inheritFaults(laterNode);
}
