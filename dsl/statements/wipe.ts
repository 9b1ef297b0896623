import { faults } from '../../sim/index.ts';
import { eachNode } from '../scope/each-node.ts';
import { nodes, statement } from './building-blocks.ts';

export const wipe = statement({
  family: 'nodes',
  injects: ['disk-faults', 'crashes'],
  syntax: ['wipe', { nodes }],
  help: 'Stops nodes and erases their disks.',
  example: 'wipe 0',
  also: {
    'wipe/erase/destroy/lose [disk/data/storage [of/on]] NODE [OF] disk/data/storage | wipe/erase/destroy/lose disk/data/storage [of/on] NODES | disk NODE loses [its/all] data | NODES lose~ [its/their] disk~/data':
      'wipe NODE NODES',
  },
  effect: 'at-once',
  act: ({ nodes }, run) => eachNode(nodes, run, 'exists', (id) => faults.wipe(run.world, id)),
});
