import { faults } from '../../sim/index.ts';
import { eachLinkOrWholeNetwork } from '../scope/links.ts';
import { rangeOf } from '../scope/scope.ts';
import { duration, oneOf, onLink, optional, range, statement } from './building-blocks.ts';
import { DURATION_HELP, ON_LINK_HELP } from './shared-options.ts';
import { undoLinkSetting } from '../actions/changes.ts';
import { rejectWithChoices } from '../syntax/wording.ts';
import { linksNamed, delayProbes } from '../probes/effects/on-links.ts';

export const delay = statement({
  family: 'network',
  syntax: [
    'delay',
    { ticks: range('the delay') },
    { shape: optional(oneOf('exponential', 'bimodal')) },
    { on: onLink },
    { duration },
  ],
  help: 'Sets the latency in ticks, drawn uniformly from a range.',
  options: {
    exponential: 'makes most delays short and a few long',
    bimodal: 'makes one delay in eight much longer than the others',
    ...ON_LINK_HELP,
    ...DURATION_HELP,
  },
  example: 'delay 1..20 on 0 -> 2',
  also: {
    'delay SPAN [FOR]': 'delay SPAN FOR',

    'delay [TRAFFIC] [ON] [by/of/to] SPAN [FOR] | delay [TRAFFIC] [by] SPAN ON [FOR]':
      'delay SPAN ON FOR',
    '(slow [down] [network] | [add] [network] latency) [TRAFFIC] [ON] [by/of/to] SPAN [FOR]':
      'delay SPAN ON FOR',
    'delay NODE by SPAN [FOR]': 'delay SPAN on NODE <-> all FOR',
    'delay exponential SPAN': 'delay SPAN exponential',
    'delay bimodal SPAN': 'delay SPAN bimodal',
    'delay SPAN uniform/even/evenly [ON]': 'delay SPAN ON',
    'delay SPAN gaussian/normal/lognormal/poisson/pareto [ON]': rejectWithChoices(
      'a delay is drawn evenly unless it is `exponential` or `bimodal`',
      { 'delay SPAN ON': 'to draw it evenly' },
    ),
    'slow [down] LINK | (slow | slow down | delay) [TRAFFIC] on LINK': rejectWithChoices(
      'say how many ticks a message takes',
      { 'delay 10..20 on LINK': '' },
    ),
    'slow [down] NODE [by SPAN]': ({ NODE, SPAN }) =>
      rejectWithChoices('a node can be slow in several ways', {
        [`delay ${SPAN || 10} on ${NODE} <-> all`]: 'for its links',
        [`disk ${NODE} slow ${SPAN || 10}`]: 'for its disk',
      }),
    'stop delaying [TRAFFIC] | (stop/no/end/clear/remove) delay~': 'delay 1',
  },
  changes: ({ on }, run) => undoLinkSetting('delay', on, run),
  effect: ({ ticks, on }, run) => delayProbes(linksNamed(on, run), rangeOf(ticks, run), run),
  act: ({ ticks, shape, on }, run) => {
    const latency = rangeOf(ticks, run);
    const shaped = shape === null ? latency : { min: latency.min, max: latency.max, shape };
    return eachLinkOrWholeNetwork(on, run, (link) => faults.delay(run.world, shaped, link));
  },
});
