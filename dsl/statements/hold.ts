import { faults } from '../../sim/index.ts';
import { unmatchedSelectorProblem } from '../scope/each-node.ts';
import { packetFilter } from '../scope/links.ts';
import { duration, filter, statement } from './building-blocks.ts';
import { DURATION_HELP, MESSAGE_FILTER_HELP } from './shared-options.ts';
import { undoMessageRule } from '../actions/changes.ts';
import { silencedLinkProbes } from '../probes/effects/on-heartbeats.ts';

export const hold = statement({
  family: 'network',
  syntax: ['hold all?', { filter }, { duration }],
  help: 'Holds messages when they arrive, until `release` or `deliver`.',
  options: { ...MESSAGE_FILTER_HELP, ...DURATION_HELP },
  example: 'hold append-request from 0 to 1',
  also: {
    'hold [back] [all] FILTER [FOR]': 'hold FILTER FOR',
  },
  effect: ({ filter }, run) => silencedLinkProbes(filter, run),
  act: ({ filter, duration }, run) => {
    const problem = unmatchedSelectorProblem([filter.from, filter.to], run);
    if (problem !== undefined) return problem;
    const packets = packetFilter(filter, run);
    run.watcher.schedule.note(() => [undoMessageRule(packets)], duration, run);
    return faults.addRule(run.world, 'hold', packets, Infinity);
  },
});
