// Exposes a split brain: after a disaster recovery, only one generation of the cluster may serve clients.

import { hasRunningQuorum } from '../checks/facts/generations.ts';
import { commandAsk } from '../common/command.ts';
import { PROBE_CLIENT } from '../common/endpoint.ts';
import { isRunning } from '../node/simulated-host.ts';
import type { World } from '../world/world.ts';
import { clientOf, submit } from '../clients/simulated-clients.ts';

/**
 * Sends writes to the leaders of older generations for up to `ticks`, so that a split brain shows
 * even if no client of the test asks them. Takes no time if none of them has a running quorum.
 */
export function probeOldClusters(world: World, ticks: number): void {
  if (!world.checker.checks('no-split-brain')) return;
  const ask = commandAsk({ kind: 'value', value: 'split' });
  for (const until = world.now + ticks; world.now < until && !world.halted; world.tick()) {
    const able = world.nodes
      .filter(isRunning)
      .filter(
        (host) => host.identity.generation < world.generation && hasRunningQuorum(world, host),
      );
    if (able.length === 0) return;
    const leader = able.find(({ core }) => core.role.kind === 'leader');
    if (leader !== undefined && clientOf(world, PROBE_CLIENT).outstanding === null) {
      submit(world, PROBE_CLIENT, { ask, to: leader.id, redirects: false });
    }
  }
}
