import { faults } from '../../sim/index.ts';
import { onNetwork } from '../run/links.ts';
import { numberOf } from '../run/scope.ts';
import { duration, onLink, share, statement } from '../syntax/index.ts';
import { FOR, ON_LINK } from './shared-options.ts';
import { travel } from '../run/changes.ts';

export const lose = statement({
  family: 'network',
  syntax: ['lose', { percent: share }, '%', { on: onLink }, { duration }],
  help: 'Loses a share of the messages.',
  options: { ...ON_LINK, ...FOR },
  example: 'lose 10%',
  changes: ({ on }, run) => travel('lose', on, run),
  act: ({ percent, on }, run) =>
    onNetwork(on, run, (link) => faults.setChance(run.world, 'lose', numberOf(percent, run), link)),
});
