import { faults } from '../../sim/index.ts';
import { eachLink } from '../scope/links.ts';
import { numberOf } from '../scope/scope.ts';
import { count, link, statement } from './building-blocks.ts';
import { MAX_DELAY } from '../syntax/operand-checker.ts';
import { linksNamed, clogProbes } from '../probes/effects/on-links.ts';

export const clog = statement({
  family: 'network',
  syntax: [
    'clog',
    { link },
    'for',
    { duration: count('the number of ticks', 1, MAX_DELAY) },
    'ticks?',
  ],
  help: 'Buffers a link’s messages for N ticks, and then delivers them in order.',
  example: 'clog 0 -> 1 for 30',
  also: {
    'clog LINK for TIME': 'clog LINK for TIME',
  },
  effect: ({ link }, run) => clogProbes(linksNamed(link, run)),
  act: ({ link, duration }, run) =>
    eachLink(link, run, (one) => faults.clog(run.world, one, numberOf(duration, run))),
});
