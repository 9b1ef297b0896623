import { faults } from '../../sim/index.ts';
import { onNetwork } from '../run/actions/links.ts';
import { numberOf } from '../run/scope.ts';
import { duration, onLink, share, statement } from '../syntax/index.ts';
import { FOR, ON_LINK } from './shared-options.ts';
import { travel } from '../run/actions/changes.ts';
import { unclear } from '../syntax/wordings/wording.ts';
import { chanceEffect } from '../warnings/effects/on-links.ts';

export const lose = statement({
  family: 'network',
  syntax: ['lose', { percent: share }, '%', { on: onLink }, { duration }],
  help: 'Loses a share of the messages.',
  options: { ...ON_LINK, ...FOR },
  example: 'lose 10%',
  also: {
    '[network] lose~/drop~ [TRAFFIC] SHARE [TRAFFIC] [ON] [FOR] | lose/drop [TRAFFIC] [ON] with probability SHARE [FOR]':
      'lose SHARE% ON FOR',
    '[set] [packet/message/network] [.] (loss [rate] | drop rate | droprate/lossrate/packetloss) [of/to/=] SHARE [ON] [FOR]':
      'lose SHARE% ON FOR',
    'stop dropping/losing [TRAFFIC] | (stop/no/end/clear) [packet/message] loss': unclear(
      '`lose` and `drop` end in different ways',
      { 'lose 0%': 'after a share was lost', calm: 'to end all faults' },
    ),
  },
  changes: ({ on }, run) => travel('lose', on, run),
  effect: (fields, run) => chanceEffect('lose', fields, run),
  act: ({ percent, on }, run) =>
    onNetwork(on, run, (link) => faults.setChance(run.world, 'lose', numberOf(percent, run), link)),
});
