import { faults } from '../../sim/index.ts';
import { requestOnNodes } from '../scope/each-node.ts';
import { nodes, statement } from './building-blocks.ts';

export const stepDown = statement({
  family: 'nodes',
  syntax: ['step down', { nodes }],
  help: 'Makes a leader step down.',
  example: 'step down 0',
  also: {
    '(step down | stepdown/step-down) NODES | NODES (step~ down | resign~)': 'step down NODES',
    'step down | stepdown/step-down': 'step down leader',
  },
  needs: () => ['step-down'],
  effect: 'at-once',
  act: ({ nodes }, run) =>
    requestOnNodes(
      nodes,
      run,
      'leads',
      (id) => faults.stepDown(run.world, id),
      () => 'not-leader',
    ),
});
