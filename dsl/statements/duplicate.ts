import { faults } from '../../sim/index.ts';
import { eachLinkOrWholeNetwork } from '../scope/links.ts';
import { numberOf } from '../scope/scope.ts';
import { duration, onLink, percentOperand, statement } from './building-blocks.ts';
import { DURATION_HELP, ON_LINK_HELP } from './shared-options.ts';
import { undoLinkSetting } from '../actions/changes.ts';
import { rejectWithChoices } from '../syntax/wording.ts';
import { faultRateProbes } from '../probes/effects/on-links.ts';

export const duplicate = statement({
  family: 'network',
  syntax: ['duplicate', { percent: percentOperand }, '%', { on: onLink }, { duration }],
  help: 'Delivers a share of the messages twice.',
  options: { ...ON_LINK_HELP, ...DURATION_HELP },
  example: 'duplicate 5%',
  also: {
    'duplicate/dup [TRAFFIC] SHARE [TRAFFIC] [ON] [FOR]': 'duplicate SHARE% ON FOR',
    'duplicate [TRAFFIC]': rejectWithChoices('say which share of the messages', {
      'duplicate 20%': '',
    }),
    'stop duplicating [TRAFFIC]': 'duplicate 0%',
  },
  changes: ({ on }, run) => undoLinkSetting('duplicate', on, run),
  effect: (fields, run) => faultRateProbes('duplicate', fields, run),
  act: ({ percent, on }, run) =>
    eachLinkOrWholeNetwork(on, run, (link) =>
      faults.setChance(run.world, 'duplicate', numberOf(percent, run), link),
    ),
});
