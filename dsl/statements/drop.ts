import { faults } from '../../sim/index.ts';
import { anyUnmatched } from '../run/each-node.ts';
import { howMany, packetFilter } from '../run/links.ts';
import { amount, filter, statement } from '../syntax/index.ts';
import { MESSAGES } from './shared-options.ts';

export const drop = statement({
  family: 'network',
  syntax: ['drop', { amount }, { filter }],
  help: 'Loses messages when they arrive.',
  options: {
    next: 'only the next message',
    'next N': 'only the next N messages',
    all: 'every message until `calm`',
    ...MESSAGES,
  },
  example: 'drop next 2 append-request from 0 to 1',
  act: ({ amount, filter }, run) =>
    anyUnmatched([filter.from, filter.to], run) ??
    faults.addRule(run.world, 'drop', packetFilter(filter, run), howMany(amount, run)),
});
