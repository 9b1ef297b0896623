import type { Server, World } from '../../sim/index.ts';
import { eachNode } from '../run/each-node.ts';
import { nodes, statement } from '../syntax/index.ts';

/** Longest election timeouts that a clock runs ahead. Some libraries wait for a lease first. */
const TIMEOUTS_MAX = 10;

export const timeOut = statement({
  family: 'nodes',
  syntax: ['time out', { nodes }],
  help: 'Advances only the clocks of some nodes, until each asks for votes or pre-votes. Works with every implementation.',
  example: 'time out 1',
  isBetweenEvents: false,
  act: ({ nodes }, run) =>
    eachNode(nodes, run, 'runs and does not lead', (id) => {
      const server = run.world.node(id);
      if (!server.isLive || server.state === 'leader') return false;
      runAhead(run.world, server);
      return true;
    }),
});

function runAhead(world: World, server: Server): void {
  // With blocking storage, the write of its vote is all that a candidate shows at first.
  const signs = (): string =>
    [world.lastMessageId, server.core?.currentTerm, server.disk.pending.length].join();
  const before = signs();
  const most = TIMEOUTS_MAX * server.options.electionTimeoutTicksMax;
  for (let ticks = 0; ticks < most && !world.halted && signs() === before; ticks += 1) {
    world.tickNode(server.id);
  }
}
