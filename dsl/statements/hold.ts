import { faults } from '../../sim/index.ts';
import { anyUnmatched } from '../run/each-node.ts';
import { packetFilter } from '../run/links.ts';
import { filter, statement } from '../syntax/index.ts';
import { MESSAGES } from './shared-options.ts';

export const hold = statement({
  family: 'network',
  syntax: ['hold all?', { filter }],
  help: 'Keeps messages back until `release` or `deliver`.',
  options: MESSAGES,
  example: 'hold append-request from 0 to 1',
  act: ({ filter }, run) =>
    anyUnmatched([filter.from, filter.to], run) ??
    faults.addRule(run.world, 'hold', packetFilter(filter, run), Infinity),
});
