import { faults } from '../../sim/index.ts';
import { eachNode } from '../run/each-node.ts';
import { duration, nodes, oneOf, optional, statement } from '../syntax/index.ts';
import { FOR } from './shared-options.ts';
import { ofNodes, downtime } from '../run/changes.ts';

export const crash = statement({
  family: 'nodes',
  syntax: [
    'crash',
    { nodes },
    { how: optional(oneOf('before next sync', 'with torn tail')) },
    { duration },
  ],
  help: 'Stops nodes until `restart`. Whatever they have not synced to disk is lost.',
  options: {
    'before next sync': 'waits until just before the next write becomes durable',
    'with torn tail': 'damages the entry that is being written',
    ...FOR,
  },
  example: 'crash leader',
  changes: ({ nodes }, run) => ofNodes(nodes, run, downtime),
  act: ({ nodes, how }, run) =>
    eachNode(nodes, run, 'runs', (id) => CRASHES[how ?? 'now'](run.world, id)),
});

const CRASHES = {
  now: faults.crash,
  'before next sync': faults.crashBeforeSync,
  'with torn tail': faults.crashTorn,
};
