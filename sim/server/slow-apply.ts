// Advances the index up to which a lagging or paused state machine may apply. See applier.ts.

import type { LogIndex } from '../../core/index.ts';
import { NEVER } from '../common/latency.ts';
import { drawBetween } from '../common/determinism/random.ts';
import type { World } from '../world.ts';
import { dutiesAfterOutput } from './host-duties.ts';
import { applyWaiting } from './output-handler.ts';
import { sendApplyLimit } from './server-lifecycle.ts';
import type { Server } from './server.ts';

/**
 * The first ordinal for draws of apply lag. It keeps them apart from draws of write latency, which share the
 * salt.
 */
const FIRST_LAG_DRAW_ORDINAL = 1 << 20;

/**
 * Draws a lag for each newly committed entry, and applies the entries that are due. Runs after the tick's
 * reads.
 */
export function tickApplier(world: World, server: Server): void {
  const { applier, core, diskSalt } = server;
  const { lag, limit } = applier;
  if (core === null || !server.isLive || lag === null || applier.pausedSince >= 0) return;
  if (limit >= core.commitIndex || world.halted) return;
  const dueAt = [...applier.dueAt];
  while (limit + dueAt.length < core.commitIndex) {
    const ticks = drawBetween(
      diskSalt,
      world.now,
      FIRST_LAG_DRAW_ORDINAL + dueAt.length,
      lag.min,
      lag.max,
    );
    dueAt.push(Math.max(world.now + ticks, dueAt.at(-1) ?? 0));
  }
  applier.dueAt = dueAt;
  const { length } = dueAt.filter((tick) => tick <= world.now);
  if (length === 0) return;
  setApplyLimit(world, server, limit + length);
  world.hooks.afterEvent?.();
}

/** Updates the apply limit after a lag or a pause has begun or ended. */
export function resetApplyLimit(world: World, server: Server): void {
  const { applier, machine } = server;
  const isSlow = applier.lag !== null || applier.pausedSince >= 0;
  if (isSlow !== applier.isSlow) setApplyLimit(world, server, isSlow ? machine.lastApplied : NEVER);
}

/** Lets a server apply the entries up to an index. A paused node does so when it continues. */
export function setApplyLimit(world: World, server: Server, limit: LogIndex): void {
  const { applier } = server;
  applier.dueAt = limit === NEVER ? [] : applier.dueAt.slice(Math.max(0, limit - applier.limit));
  applier.limit = limit;
  if (server.pausedSince >= 0) applier.isUntold = true;
  else applyUpToLimit(world, server);
}

/** Applies the waiting entries up to the apply limit, and tells that limit to a library that supports it. */
export function applyUpToLimit(world: World, server: Server): void {
  const { core } = server;
  if (core === null) return;
  server.applier.isUntold = false;
  applyWaiting(world, server, core);
  if (server.core === core && !world.halted) sendApplyLimit(world, server, core);
  if (server.core === core) dutiesAfterOutput(world, server, core);
}
