import { faults, filterText } from '../../sim/index.ts';
import { unmatchedSelectorProblem } from '../scope/each-node.ts';
import { packetFilter } from '../scope/links.ts';
import { filter, statement } from './building-blocks.ts';
import { MESSAGE_FILTER_HELP } from './shared-options.ts';

export const dropPending = statement({
  family: 'network',
  syntax: ['drop pending', { filter }],
  help: 'Drops the messages that are held or in flight now.',
  options: MESSAGE_FILTER_HELP,
  example: 'campaign 0\ndrop pending from 0 to 1',
  effect: 'at-once',
  act: ({ filter }, run) => {
    const problem = unmatchedSelectorProblem([filter.from, filter.to], run);
    if (problem !== undefined) return problem;
    const packets = packetFilter(filter, run);
    if (faults.dropPending(run.world, packets)) return undefined;
    const expected = filterText(packets, Infinity);
    const observed = 'nothing that fits is held or in flight';
    return { message: `cannot drop ${expected}: ${observed}`, expected, observed };
  },
});
