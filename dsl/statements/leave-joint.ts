import { submitOperatorRequest } from '../actions/orders.ts';
import { statement, through } from './building-blocks.ts';
import { THROUGH_HELP } from './shared-options.ts';

export const leaveJoint = statement({
  family: 'membership',
  syntax: ['leave joint', { through }],
  help: 'Leaves the joint configuration of `reconfigure … staying joint`.',
  options: THROUGH_HELP,
  example: 'reconfigure to {1 2 3} staying joint\ntick 60\nleave joint',
  needs: () => ['changes', 'explicit-joint'],
  ask: ({ through }, run) =>
    submitOperatorRequest(
      () => ({ kind: 'change', change: { kind: 'set', voters: [], joint: 'leave' } }),
      through,
      run,
    ),
});
