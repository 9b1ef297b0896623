// The places at which a scenario pauses the goroutines of a node, and how many wait there.

import type { Node } from '../../core/index.ts';
import type { GoroutinePauseMode, PausedGoroutine } from '../common/declared/places.ts';
import type { World } from '../world.ts';
import type { Server } from './server.ts';

/** The goroutine pauses of one node. Replaced, never changed. */
export interface GoroutinePauses {
  /** Which goroutines to pause, by place in the code. A pause survives a crash, so it can catch start-up code. */
  readonly wanted: ReadonlyMap<string, Exclude<GoroutinePauseMode, 'none'>>;
  /**
   * The places whose pause has changed, and that the adapter has not been told yet, as while the node is
   * paused.
   */
  readonly untold: readonly string[];
  /** How many goroutines wait now. */
  readonly waiting: number;
  /** By place: how many goroutines have been paused there so far. */
  readonly caught?: ReadonlyMap<string, number>;
}

export const NO_PAUSES: GoroutinePauses = { wanted: new Map(), untold: [], waiting: 0 };

/** Sends the adapter of a running node the pauses that have changed. */
export function sendGoroutinePauses(world: World, server: Server): void {
  const { library } = world.raft;
  const { untold, wanted } = server.goroutines;
  server.goroutines = { ...server.goroutines, untold: [] };
  for (const place of untold) {
    const core: Node | null = server.core;
    if (core === null || library === undefined || world.halted) return;
    const order = { call: 'pause', place, goroutines: wanted.get(place) ?? 'none' };
    world.call(server, core, (out) => library.order(core, order, out));
  }
}

/** Records that a goroutine has paused or resumed. */
export function notePaused(world: World, server: Server, goroutine: PausedGoroutine): void {
  const { id, goroutines } = server;
  const { place, where, waits } = goroutine;
  const caught = new Map(goroutines.caught);
  if (waits) caught.set(place, (caught.get(place) ?? 0) + 1);
  server.goroutines = { ...goroutines, caught, waiting: goroutines.waiting + (waits ? 1 : -1) };
  world.noteDisturbance();
  world.checks.faultNoted(id, { kind: 'goroutine-pause' });
  const text = `${waits ? 'pauses' : 'resumes'} a goroutine at ${where}`;
  world.trace?.note(id, 'fault', text, { kind: 'goroutine', place, where, waits });
}
