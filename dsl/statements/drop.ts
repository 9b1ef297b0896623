import { faults } from '../../sim/index.ts';
import { anyUnmatched } from '../run/each-node.ts';
import { howMany, packetFilter } from '../run/links.ts';
import { amount, duration, filter, statement } from '../syntax/index.ts';
import { FOR, MESSAGES } from './shared-options.ts';
import { rule } from '../run/changes.ts';

export const drop = statement({
  family: 'network',
  syntax: ['drop', { amount }, { filter }, { duration }],
  help: 'Loses messages when they arrive.',
  options: {
    next: 'only the next message',
    'next N': 'only the next N messages',
    all: 'every message until `calm`',
    ...MESSAGES,
    ...FOR,
  },
  example: 'drop next 2 append-request from 0 to 1',
  act: ({ amount, filter, duration }, run) => {
    const problem = anyUnmatched([filter.from, filter.to], run);
    if (problem !== undefined) return problem;
    const packets = packetFilter(filter, run);
    run.watcher.schedule.note(() => [rule(packets)], duration, run);
    return faults.addRule(run.world, 'drop', packets, howMany(amount, run));
  },
});
