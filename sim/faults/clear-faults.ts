// The end of all faults, of whatever kind.

import type { NodeId } from '../../core/index.ts';
import { WORLD } from '../common/endpoint.ts';
import { isTopicBeyondStage } from '../common/declared/stage.ts';
import { resumeGoroutines } from './goroutines.ts';
import { resumeApply } from './hosts.ts';
import { endLinkFaults } from './links.ts';
import { restart, resume } from './nodes.ts';
import { release } from './messages.ts';
import type { World } from '../world/world.ts';

/**
 * Clears all faults and restarts crashed nodes, as at the end of a random run. Wiped and corrupt nodes stay
 * out, and no node restarts if the Raft does not support restarts. `among` limits which nodes are repaired
 * and started; the network heals everywhere.
 */
export function clearFaults(world: World, among: readonly NodeId[] | null = null): void {
  world.noteFault(WORLD, 'calm', 'all faults end');
  for (const part of world.parts.all) part.calm?.(among);
  world.network.clearFaults(world.now);
  endLinkFaults(world);
  // Releasing held packets could reorder a FIFO link, which would skip the test as outside the fault model.
  // The test never asked for those packets, so the overtaken ones are dropped instead.
  if (world.setup.staysInModel === true) world.network.order?.tighten();
  if (world.network.held.length > 0) release(world);
  for (const host of world.nodes) {
    if (among !== null && !among.includes(host.id)) continue;
    host.clock.mend();
    host.life.setCrashBeforeSync(false);
    host.disk.mend();
    if (host.life.pausedSince >= 0) resume(world, host.id);
    resumeApply(world, host.id);
    resumeGoroutines(world, host.id);
    // The operator has given up the nodes that a recovery left out.
    if (host.identity.generation < world.generation) continue;
    if (
      isTopicBeyondStage(world.raft.about, 'restarts') ||
      world.raft.about.server?.inMemory === true
    )
      continue;
    if (host.core === null && (host.life.condition === 'down' || host.disk.wiped))
      restart(world, host.id);
  }
}
