import { faults } from '../../sim/index.ts';
import { actOnPresentAndFutureNodes } from '../scope/each-node.ts';
import { duration, nodes, statement } from './building-blocks.ts';
import { DURATION_HELP } from './shared-options.ts';
import { undoOnNodes, undoCuts, linksAround } from '../actions/changes.ts';
import { linksOfNodes, cutProbes } from '../probes/effects/on-links.ts';

export const isolate = statement({
  family: 'network',
  syntax: ['isolate', { nodes }, { duration }],
  help: 'Cuts nodes off from all others, also from those that join later.',
  options: DURATION_HELP,
  example: 'isolate leader',
  also: {
    '(isolate/disconnect | cut off) NODES [from OTHERS] [FOR] | NODES is/are isolated/disconnected [FOR]':
      'isolate NODES FOR',
    'cut NODES off [from OTHERS] [FOR] | cut NODES from OTHERS [FOR]': 'isolate NODES FOR',
  },
  changes: ({ nodes }, run) =>
    undoOnNodes(nodes, run, ({ id }) => undoCuts(linksAround([id], run), run)),
  effect: ({ nodes }, run) => cutProbes(linksOfNodes(nodes, run)),
  act: ({ nodes }, run) =>
    actOnPresentAndFutureNodes(nodes, run, (id) => faults.isolate(run.world, id)),
});
