import { faults } from '../../sim/index.ts';
import { duration, flag, statement } from './building-blocks.ts';
import { DURATION_HELP } from './shared-options.ts';
import { rejectAsInexpressible } from '../syntax/wording.ts';
import { tickPassedProbe } from '../probes/effects/on-nodes.ts';

export const shuffle = statement({
  family: 'network',
  syntax: ['shuffle', { on: flag('off', false) }, { duration }],
  help: 'Randomizes the order of deliveries and timers in each tick.',
  options: { off: 'returns to the usual order', ...DURATION_HELP },
  example: 'shuffle',
  also: {
    'shuffle on | shuffle [TRAFFIC]': 'shuffle',
    'shuffle NODES': rejectAsInexpressible(
      '`shuffle` applies to all nodes',
      'to change the order on one link, use `reorder P% on NODE -> NODE`',
      'shuffle',
    ),
  },
  changes: (_, run) => {
    const wasOn = run.world.shuffle !== null;
    return [{ key: 'shuffle', undo: (world) => faults.setShuffle(world, wasOn) }];
  },
  effect: ({ on }) => (on ? [tickPassedProbe((world) => world.shuffle !== null)] : []),
  act: ({ on }, run) => faults.setShuffle(run.world, on),
});
