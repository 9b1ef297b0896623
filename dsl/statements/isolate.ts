import { faults } from '../../sim/index.ts';
import { cover } from '../run/actions/each-node.ts';
import { duration, nodes, statement } from '../syntax/index.ts';
import { FOR } from './shared-options.ts';
import { ofNodes, cuts, linksAround } from '../run/actions/changes.ts';
import { linksOfNodes, cutEffect } from '../warnings/effects/on-links.ts';

export const isolate = statement({
  family: 'network',
  syntax: ['isolate', { nodes }, { duration }],
  help: 'Cuts nodes off from all others, since edition 0.9 also from those that join later.',
  options: FOR,
  example: 'isolate leader',
  also: {
    '(isolate/disconnect | cut off) NODES [from OTHERS] [FOR] | NODES is/are isolated/disconnected [FOR]':
      'isolate NODES FOR',
    'cut NODES off [from OTHERS] [FOR] | cut NODES from OTHERS [FOR]': 'isolate NODES FOR',
  },
  changes: ({ nodes }, run) => ofNodes(nodes, run, ({ id }) => cuts(linksAround([id], run), run)),
  effect: ({ nodes }, run) => cutEffect(linksOfNodes(nodes, run)),
  act: ({ nodes }, run) => cover(nodes, run, (id) => faults.isolate(run.world, id)),
});
