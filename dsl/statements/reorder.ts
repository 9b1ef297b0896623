import { faults } from '../../sim/index.ts';
import { eachLinkOrWholeNetwork } from '../scope/links.ts';
import { numberOf } from '../scope/scope.ts';
import { duration, onLink, percentOperand, statement } from './building-blocks.ts';
import { DURATION_HELP, ON_LINK_HELP } from './shared-options.ts';
import { undoLinkSetting } from '../actions/changes.ts';
import { rejectWithChoices } from '../syntax/wording.ts';
import { faultRateProbes } from '../probes/effects/on-links.ts';

export const reorder = statement({
  family: 'network',
  syntax: ['reorder', { percent: percentOperand }, '%', { on: onLink }, { duration }],
  help: 'Lets later messages overtake a share of the messages.',
  options: { ...ON_LINK_HELP, ...DURATION_HELP },
  example: 'reorder 20%',
  also: {
    'reorder [TRAFFIC] SHARE [TRAFFIC] [ON] [FOR]': 'reorder SHARE% ON FOR',
    'reorder [TRAFFIC]': rejectWithChoices('say which share of the messages', {
      'reorder 20%': '',
    }),
    'stop reordering [TRAFFIC]': 'reorder 0%',
  },
  isRandom: true,
  changes: ({ on }, run) => undoLinkSetting('reorder', on, run),
  effect: (fields, run) => faultRateProbes('reorder', fields, run),
  act: ({ percent, on }, run) =>
    eachLinkOrWholeNetwork(on, run, (link) =>
      faults.setChance(run.world, 'reorder', numberOf(percent, run), link),
    ),
});
