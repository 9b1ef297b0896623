// How a fault, an operator or any other feature keeps state in a world, without being listed in `World`.

import type { NodeId } from '../../core/index.ts';
import type { Packet, ClientRequest } from '../common/packet.ts';
import type { EventHandlers } from './listener.ts';

/** The order in which parts act in a tick. Within one turn, the oldest part acts first. */
const TURNS = ['rejoining', 'orders', 'faults'] as const;

/**
 * State that only some runs have. `world.part(Class)` creates the one instance of a class on first use, and
 * returns it with read-only fields, so only its own methods change it.
 *
 * Like a listener, a part gets each of the `Events` for which it has a method. Those come in the middle of a
 * node's call, so there it may change only itself. A part with a value for each node can reset that in
 * `crashing` or `started`. `World` is the type of the world, or of what the part uses of it.
 */
export interface Part<World = unknown> extends EventHandlers {
  /** Returns an instance with the same state for a copy of the world, or null if the copy starts without. */
  copy(world: World): Part<World> | null;
  /** Runs in each tick, after the nodes and the clients. It may change the world. */
  act?(): void;
  /** When `act` runs. Default: `faults`. */
  readonly turn?: (typeof TURNS)[number];
  /** Is asked for each packet that arrives. If it returns true, the packet is lost. */
  drops?(packet: Packet): boolean;
  /** Is asked just before a node gets a client's request. If it returns true, the node does not get it. */
  stopsRequest?(request: ClientRequest): boolean;
  /**
   * Ends the part's faults, for `calm` and before the final check. `among`: the nodes to repair, or null for
   * all.
   */
  calm?(among: readonly NodeId[] | null): void;
  /** Whether a fault will strike again by itself. The checks then expect no stable leader. */
  readonly strikesAgain?: boolean;
}

/** The class of a part, which is also its key. */
export type PartClass<Instance, World> = new (world: World) => Instance;

/** The parts of one world, oldest first. Never changed, so a part may add another while it acts. */
export class Parts<World> {
  readonly all: readonly Part<World>[];
  /** Whether any part has the method `act`. */
  readonly mayAct: boolean;
  /** Whether any part has the method `drops`. */
  readonly mayDrop: boolean;
  private readonly classes: readonly unknown[];

  constructor(all: readonly Part<World>[]) {
    this.all = all;
    this.mayAct = all.some((part) => part.act !== undefined);
    this.mayDrop = all.some((part) => part.drops !== undefined);
    this.classes = all.map((part) => part.constructor);
  }

  find<Instance>(kind: PartClass<Instance, World>): Instance | undefined {
    const { classes } = this;
    for (let at = 0; at < classes.length; at++)
      if (classes[at] === kind) return this.all[at] as Instance;
    return undefined;
  }

  stopsRequest(request: ClientRequest): boolean {
    for (const part of this.all) if (part.stopsRequest?.(request) === true) return true;
    return false;
  }

  copy(world: World): Parts<World> {
    return new Parts(this.all.flatMap((part) => part.copy(world) ?? []));
  }
}

/** Lets the parts of a world act, turn by turn. */
export function runTurns<World>(world: {
  readonly parts: Parts<World>;
  readonly halted: boolean;
}): void {
  for (const turn of TURNS) {
    for (const part of world.parts.all)
      if ((part.turn ?? 'faults') === turn && !world.halted) part.act?.();
  }
}
