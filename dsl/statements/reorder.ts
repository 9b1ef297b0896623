import { faults } from '../../sim/index.ts';
import { onNetwork } from '../run/actions/links.ts';
import { numberOf } from '../run/scope.ts';
import { duration, onLink, share, statement } from '../syntax/index.ts';
import { FOR, ON_LINK } from './shared-options.ts';
import { travel } from '../run/actions/changes.ts';
import { unclear } from '../syntax/wordings/wording.ts';
import { chanceEffect } from '../warnings/effects/on-links.ts';

export const reorder = statement({
  family: 'network',
  syntax: ['reorder', { percent: share }, '%', { on: onLink }, { duration }],
  help: 'Lets later messages overtake a share of the messages.',
  options: { ...ON_LINK, ...FOR },
  example: 'reorder 20%',
  also: {
    'reorder [TRAFFIC] SHARE [TRAFFIC] [ON] [FOR]': 'reorder SHARE% ON FOR',
    'reorder [TRAFFIC]': unclear('say which share of the messages', { 'reorder 20%': '' }),
    'stop reordering [TRAFFIC]': 'reorder 0%',
  },
  isRandom: true,
  changes: ({ on }, run) => travel('reorder', on, run),
  effect: (fields, run) => chanceEffect('reorder', fields, run),
  act: ({ percent, on }, run) =>
    onNetwork(on, run, (link) =>
      faults.setChance(run.world, 'reorder', numberOf(percent, run), link),
    ),
});
