// Begins a clean shutdown of a node.

import type { NodeId } from '../../core/index.ts';
import { Unsupported } from '../common/declared/implementation.ts';
import type { World } from '../world/world.ts';
import { advanceShutdown } from '../host/shutdown.ts';

/** Begins a shutdown. Returns false if the node does not run. Errors: throws `Unsupported`. */
export function shutDown(world: World, id: NodeId): boolean {
  const host = world.node(id);
  const { core, disk } = host;
  const { library, about } = world.raft;
  if (!about.can.has('shutdown')) throw Unsupported.of('shutdown');
  if (core === null || !host.isLive) return false;
  if (host.life.shutdown !== null) return true;
  world.noteFault(id, 'shutdown', 'begins to shut down');
  const writesDue = disk.pending.at(-1)?.due ?? 0;
  host.life.setShutdown({ since: world.now, writesDue, freeSince: host.clock.ownTicks });
  world.guarded(() => {
    if (library !== undefined)
      world.call(host, core, (out) => library.order(core, { call: 'shutdown' }, out));
    advanceShutdown(world, host);
  });
  return true;
}
