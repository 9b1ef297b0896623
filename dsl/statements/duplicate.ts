import { faults } from '../../sim/index.ts';
import { onNetwork } from '../run/actions/links.ts';
import { numberOf } from '../run/scope.ts';
import { duration, onLink, share, statement } from '../syntax/index.ts';
import { FOR, ON_LINK } from './shared-options.ts';
import { travel } from '../run/actions/changes.ts';
import { unclear } from '../syntax/wordings/wording.ts';
import { chanceEffect } from '../warnings/effects/on-links.ts';

export const duplicate = statement({
  family: 'network',
  syntax: ['duplicate', { percent: share }, '%', { on: onLink }, { duration }],
  help: 'Delivers a share of the messages twice.',
  options: { ...ON_LINK, ...FOR },
  example: 'duplicate 5%',
  also: {
    'duplicate/dup [TRAFFIC] SHARE [TRAFFIC] [ON] [FOR]': 'duplicate SHARE% ON FOR',
    'duplicate [TRAFFIC]': unclear('say which share of the messages', { 'duplicate 20%': '' }),
    'stop duplicating [TRAFFIC]': 'duplicate 0%',
  },
  changes: ({ on }, run) => travel('duplicate', on, run),
  effect: (fields, run) => chanceEffect('duplicate', fields, run),
  act: ({ percent, on }, run) =>
    onNetwork(on, run, (link) =>
      faults.setChance(run.world, 'duplicate', numberOf(percent, run), link),
    ),
});
