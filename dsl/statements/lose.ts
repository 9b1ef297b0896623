import { faults } from '../../sim/index.ts';
import { eachLinkOrWholeNetwork } from '../scope/links.ts';
import { numberOf } from '../scope/scope.ts';
import { duration, onLink, percentOperand, statement } from './building-blocks.ts';
import { DURATION_HELP, ON_LINK_HELP } from './shared-options.ts';
import { undoLinkSetting } from '../actions/changes.ts';
import { rejectWithChoices } from '../syntax/wording.ts';
import { faultRateProbes } from '../probes/effects/on-links.ts';

export const lose = statement({
  family: 'network',
  syntax: ['lose', { percent: percentOperand }, '%', { on: onLink }, { duration }],
  help: 'Loses a share of the messages.',
  options: { ...ON_LINK_HELP, ...DURATION_HELP },
  example: 'lose 10%',
  also: {
    '[network] lose~/drop~ [TRAFFIC] SHARE [TRAFFIC] [ON] [FOR] | lose/drop [TRAFFIC] [ON] with probability SHARE [FOR]':
      'lose SHARE% ON FOR',
    '[set] [packet/message/network] [.] (loss [rate] | drop rate | droprate/lossrate/packetloss) [of/to/=] SHARE [ON] [FOR]':
      'lose SHARE% ON FOR',
    'stop dropping/losing [TRAFFIC] | (stop/no/end/clear) [packet/message] loss': rejectWithChoices(
      '`lose` and `drop` end in different ways',
      { 'lose 0%': 'after a share was lost', calm: 'to end all faults' },
    ),
  },
  changes: ({ on }, run) => undoLinkSetting('lose', on, run),
  effect: (fields, run) => faultRateProbes('lose', fields, run),
  act: ({ percent, on }, run) =>
    eachLinkOrWholeNetwork(on, run, (link) =>
      faults.setChance(run.world, 'lose', numberOf(percent, run), link),
    ),
});
