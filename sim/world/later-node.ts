// The placeholder `FUTURE_NODES`, from which each new node inherits its faults.

import { NO_CONFIGURATION } from '../../core/index.ts';
import { FUTURE_NODES } from '../common/endpoint.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import type { World } from './world.ts';
import type { Part } from '../state/part.ts';

/** A placeholder that never runs, and holds the faults that nodes inherit when they join later. */
export class LaterNode implements Part<World> {
  readonly host: SimulatedHost;
  private readonly world: World;

  constructor(world: World, host = world.createHost(FUTURE_NODES, NO_CONFIGURATION)) {
    this.world = world;
    this.host = host;
  }

  calm(): void {
    this.world.removePart(LaterNode);
  }

  copy(world: World): LaterNode {
    return new LaterNode(world, this.host.copy(world.raft));
  }
}

/** Gives a new node the faults that were set on the placeholder `FUTURE_NODES`. */
export function inheritFaults(world: World, host: SimulatedHost): void {
  world.network.inherit(host.id, world.now);
  const laterNode = world.findPart(LaterNode)?.host;
  if (laterNode !== undefined) host.inheritFaults(laterNode);
}
