import { faults } from '../../sim/index.ts';
import { eachNode } from '../scope/each-node.ts';
import { nodes, statement } from './building-blocks.ts';

export const retryReads = statement({
  family: 'nodes',
  syntax: ['retry reads on', { nodes }],
  help: 'Requests a ReadIndex again for each unconfirmed read, with the same request id.',
  needs: () => ['reads'],
  example: 'client 1 reads x from 1\ntick 1\nretry reads on 1',
  effect: 'at-once',
  act: ({ nodes }, run) =>
    eachNode(nodes, run, 'waits for a read', (id) => faults.retryReads(run.world, id)),
});
