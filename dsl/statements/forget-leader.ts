import { faults } from '../../sim/index.ts';
import { instruct } from '../run/each-node.ts';
import { nodes, statement } from '../syntax/index.ts';

export const forgetLeader = statement({
  family: 'nodes',
  syntax: ['forget leader', { nodes }],
  help: 'Makes followers forget their leader, so that they vote for candidates.',
  example: 'forget leader 2',
  needs: () => ['forget-leader'],
  act: ({ nodes }, run) =>
    instruct(
      nodes,
      run,
      'follows a leader',
      (id) => faults.forget(run.world, id),
      () => 'no-change',
    ),
});
