import { faults } from '../../sim/index.ts';
import { eachNode } from '../scope/each-node.ts';
import { duration, nodes, statement } from './building-blocks.ts';
import { DURATION_HELP } from './shared-options.ts';
import { undoOnNodes, undoPause } from '../actions/changes.ts';
import { nodeFaultProbes } from '../probes/effects/on-nodes.ts';

export const pause = statement({
  family: 'nodes',
  injects: ['timing-faults'],
  syntax: ['pause', { nodes }, { duration }],
  help: 'Freezes nodes: their clocks stop, and messages wait for them.',
  options: DURATION_HELP,
  example: 'pause 1',
  also: {
    'pause/suspend/freeze NODES [FOR] | NODES pause~/freeze~ [FOR]': 'pause NODES FOR',
  },
  changes: ({ nodes }, run) => undoOnNodes(nodes, run, undoPause),
  effect: ({ nodes }, run) =>
    nodeFaultProbes(nodes, run, {
      holds: ({ life }) => life.pausedSince >= 0,
      shownBy: { tick: () => true, held: () => true, state: ({ disk }) => disk.pending.length > 0 },
      reason: 'it held up no tick, message or write',
    }),
  act: ({ nodes }, run) => eachNode(nodes, run, 'runs', (id) => faults.pause(run.world, id)),
});
