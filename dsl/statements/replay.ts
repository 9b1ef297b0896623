import { faults } from '../../sim/index.ts';
import { eachLinkOrWholeNetwork } from '../scope/links.ts';
import { numberOf } from '../scope/scope.ts';
import { duration, onLink, percentOperand, statement } from './building-blocks.ts';
import { DURATION_HELP, ON_LINK_HELP } from './shared-options.ts';
import { undoLinkSetting } from '../actions/changes.ts';
import { faultRateProbes } from '../probes/effects/on-links.ts';

export const replay = statement({
  family: 'network',
  syntax: ['replay', { percent: percentOperand }, '%', { on: onLink }, { duration }],
  help: 'Delivers a share of the messages again, 10 to 60 ticks later.',
  options: { ...ON_LINK_HELP, ...DURATION_HELP },
  example: 'replay 5%',
  changes: ({ on }, run) => undoLinkSetting('replay', on, run),
  effect: (fields, run) => faultRateProbes('replay', fields, run),
  act: ({ percent, on }, run) =>
    eachLinkOrWholeNetwork(on, run, (link) =>
      faults.setChance(run.world, 'replay', numberOf(percent, run), link),
    ),
});
