// Tells an adapter where to pause goroutines, and records those that pause.

import type { Node } from '../../core/index.ts';
import type { PausedGoroutine } from '../common/declared/places.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import type { HostWorld } from './host-world.ts';

/** Sends the adapter of a running node the pauses that have changed. */
export function sendGoroutinePauses(world: HostWorld, host: SimulatedHost): void {
  const { library } = world.raft;
  const { wanted } = host.goroutines;
  for (const place of host.goroutines.takeUntold()) {
    const core: Node | null = host.core;
    if (core === null || library === undefined || world.halted) return;
    const order = { call: 'pause', place, goroutines: wanted.get(place) ?? 'none' };
    world.call(host, core, (out) => library.order(core, order, out));
  }
}

/** Records that a goroutine has paused or resumed. */
export function notePaused(
  world: HostWorld,
  host: SimulatedHost,
  goroutine: PausedGoroutine,
): void {
  const { id, goroutines } = host;
  const { place, where, waits } = goroutine;
  goroutines.count(goroutine);
  world.noteDisturbance();
  world.checks.faultNoted(id, { kind: 'goroutine-pause' });
  const text = `${waits ? 'pauses' : 'resumes'} a goroutine at ${where}`;
  world.trace?.note(id, 'fault', text, { kind: 'goroutine', place, where, waits });
}
