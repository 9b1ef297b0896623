import { faults } from '../../sim/index.ts';
import { onNetwork } from '../run/links.ts';
import { rangeOf } from '../run/scope.ts';
import { duration, oneOf, onLink, optional, range, statement } from '../syntax/index.ts';
import { FOR, ON_LINK } from './shared-options.ts';
import { travel } from '../run/changes.ts';

export const delay = statement({
  family: 'network',
  syntax: [
    'delay',
    { ticks: range('the delay') },
    { shape: optional(oneOf('exponential', 'bimodal')) },
    { on: onLink },
    { duration },
  ],
  help: 'Sets how many ticks messages take, drawn evenly from a range.',
  options: {
    exponential: 'makes most delays short and a few long',
    bimodal: 'makes one delay in eight much longer than the others',
    ...ON_LINK,
    ...FOR,
  },
  example: 'delay 1..20 on 0 -> 2',
  changes: ({ on }, run) => travel('delay', on, run),
  act: ({ ticks, shape, on }, run) => {
    const latency = rangeOf(ticks, run);
    const shaped = shape === null ? latency : { min: latency.min, max: latency.max, shape };
    return onNetwork(on, run, (link) => faults.delay(run.world, shaped, link));
  },
});
