import { faults } from '../../sim/index.ts';
import { anyUnmatched } from '../run/actions/each-node.ts';
import { packetFilter } from '../run/actions/links.ts';
import { duration, filter, statement } from '../syntax/index.ts';
import { FOR, MESSAGES } from './shared-options.ts';
import { rule } from '../run/actions/changes.ts';
import { ruleEffect } from '../warnings/effects/on-links.ts';

export const hold = statement({
  family: 'network',
  syntax: ['hold all?', { filter }, { duration }],
  help: 'Holds messages until `release` or `deliver`.',
  options: { ...MESSAGES, ...FOR },
  example: 'hold append-request from 0 to 1',
  also: {
    'hold [back] [all] FILTER [FOR]': 'hold FILTER FOR',
  },
  effect: ({ filter }, run) => ruleEffect(filter, run),
  act: ({ filter, duration }, run) => {
    const problem = anyUnmatched([filter.from, filter.to], run);
    if (problem !== undefined) return problem;
    const packets = packetFilter(filter, run);
    run.watcher.schedule.note(() => [rule(packets)], duration, run);
    return faults.addRule(run.world, 'hold', packets, Infinity);
  },
});
