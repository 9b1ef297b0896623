// An adapter's operation may wait for a leader, a quorum or a disk. So it must return only once the cluster has
// recovered, and only on a member, because a removed node hears from nobody.

import { isMember } from '../common/majority.ts';
import type { Server } from '../server/server.ts';
import type { World } from '../world.ts';
import { usualTicks } from './recovery-time.ts';

/** Whether the final check must wait for an operation. Reports those whose time is over. */
export function awaitsOperations(world: World, recoveredAt: number): boolean {
  const owing = world.nodes.filter((server) => owesReturn(world, server));
  if (owing.length === 0) return false;
  const ticks = usualTicks(world, world.nodes);
  if (world.now < recoveredAt + ticks) return true;
  // No message has caused it.
  world.cause = -1;
  for (const server of owing) {
    for (const operation of server.operations)
      if (!world.halted) world.checks.rules.operationOverdue(server, operation, ticks);
  }
  return false;
}

function owesReturn(world: World, { id, operations, hasOpaqueDisk }: Server): boolean {
  if (operations.length === 0) return false;
  return hasOpaqueDisk || isMember(world.checker.committedConfiguration.configuration, id);
}
