import { faults } from '../../sim/index.ts';
import { onNetwork } from '../run/actions/links.ts';
import { numberOf } from '../run/scope.ts';
import { duration, onLink, share, statement } from '../syntax/index.ts';
import { FOR, ON_LINK } from './shared-options.ts';
import { travel } from '../run/actions/changes.ts';
import { chanceEffect } from '../warnings/effects/on-links.ts';

export const replay = statement({
  family: 'network',
  syntax: ['replay', { percent: share }, '%', { on: onLink }, { duration }],
  help: 'Delivers a share of the messages again, 10 to 60 ticks later.',
  options: { ...ON_LINK, ...FOR },
  example: 'replay 5%',
  changes: ({ on }, run) => travel('replay', on, run),
  effect: (fields, run) => chanceEffect('replay', fields, run),
  act: ({ percent, on }, run) =>
    onNetwork(on, run, (link) =>
      faults.setChance(run.world, 'replay', numberOf(percent, run), link),
    ),
});
