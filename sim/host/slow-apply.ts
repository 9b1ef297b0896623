// Advances the index up to which a lagging or paused state machine may apply. See applier.ts.

import type { LogIndex } from '../../core/index.ts';
import { NEVER } from '../common/latency.ts';
import { drawBetween } from '../common/determinism/random.ts';
import { dutiesAfterOutput } from './host-duties.ts';
import { applyWaiting } from './output-handler.ts';
import { sendApplyLimit } from './lifecycle.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import type { HostWorld } from './host-world.ts';

/**
 * The first ordinal for draws of apply lag. It keeps them apart from draws of write latency, which share the
 * salt.
 */
const FIRST_LAG_DRAW_ORDINAL = 1 << 20;

/**
 * Draws a lag for each newly committed entry, and applies the entries that are due. Runs after the tick's
 * reads.
 */
export function tickApplier(world: HostWorld, host: SimulatedHost): void {
  const { applier, core, disk } = host;
  const { lag, limit } = applier;
  if (core === null || !host.isLive || lag === null || applier.pausedSince >= 0) return;
  if (limit >= core.commitIndex || world.halted) return;
  const ticks: number[] = [];
  for (let place = applier.dueAt.length; limit + place < core.commitIndex; place++) {
    const ordinal = FIRST_LAG_DRAW_ORDINAL + place;
    ticks.push(world.now + drawBetween(disk.salt, world.now, ordinal, lag.min, lag.max));
  }
  applier.schedule(ticks);
  const { length } = applier.dueAt.filter((tick) => tick <= world.now);
  if (length === 0) return;
  setApplyLimit(world, host, limit + length);
  world.hooks.afterEvent?.();
}

/** Updates the apply limit after a lag or a pause has begun or ended. */
export function resetApplyLimit(world: HostWorld, host: SimulatedHost): void {
  const { applier, machine } = host;
  const isSlow = applier.lag !== null || applier.pausedSince >= 0;
  if (isSlow !== applier.isSlow) setApplyLimit(world, host, isSlow ? machine.lastApplied : NEVER);
}

/** Lets a host apply the entries up to an index. A paused node does so when it continues. */
export function setApplyLimit(world: HostWorld, host: SimulatedHost, limit: LogIndex): void {
  const isPaused = host.life.pausedSince >= 0;
  host.applier.setLimit(limit, isPaused);
  if (!isPaused) applyUpToLimit(world, host);
}

/** Applies the waiting entries up to the apply limit, and tells that limit to a library that supports it. */
export function applyUpToLimit(world: HostWorld, host: SimulatedHost): void {
  const { core } = host;
  if (core === null) return;
  host.applier.noteTold();
  applyWaiting(world, host, core);
  if (host.core === core && !world.halted) sendApplyLimit(world, host, core);
  if (host.core === core) dutiesAfterOutput(world, host, core);
}
