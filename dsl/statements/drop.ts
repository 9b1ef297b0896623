import { faults } from '../../sim/index.ts';
import { unmatchedSelectorProblem } from '../scope/each-node.ts';
import { messageCountOf, countedFilter } from '../scope/links.ts';
import { amount, duration, filter, statement } from './building-blocks.ts';
import { DURATION_HELP, MESSAGE_FILTER_HELP } from './shared-options.ts';
import { undoMessageRule } from '../actions/changes.ts';
import { rejectWithChoices } from '../syntax/wording.ts';
import { silencedLinkProbes } from '../probes/effects/on-heartbeats.ts';

export const drop = statement({
  family: 'network',
  syntax: ['drop', { amount }, { filter }, { duration }],
  help: 'Drops messages when they arrive.',
  options: {
    next: 'only the next message',
    'next N': 'only the next N messages',
    all: 'every message until `calm`',
    ...MESSAGE_FILTER_HELP,
    ...DURATION_HELP,
  },
  example: 'drop next 2 append-request from 0 to 1',
  also: {
    'drop/block/lose all FILTER [FOR]': 'drop all FILTER FOR',
    'drop/lose next [NUMBER] FILTER [FOR]': 'drop next NUMBER FILTER FOR',
    'drop/lose NUMBER (KIND [TRAFFIC] | TRAFFIC) [TRAITS] [FOR]':
      'drop next NUMBER KIND TRAITS FOR',
    // A plural such as `drop messages` clearly means all of them.
    'drop/block/lose [KIND] messages/packets/traffic [TRAITS] [FOR]': 'drop all KIND TRAITS FOR',
    'drop/block/lose heartbeats [TRAITS] [FOR]':
      'drop all append-request without entries TRAITS FOR',
    'drop FILTER [FOR]': rejectWithChoices('say how many messages to drop', {
      'drop all FILTER FOR': 'for every one',
      'drop next FILTER FOR': 'for just one',
    }),
  },
  strikesOnce: ({ amount }) => amount.kind !== 'all',
  effect: ({ amount, filter }, run) =>
    amount?.kind === 'all' ? silencedLinkProbes(filter, run) : [],
  act: ({ amount, filter, duration }, run) => {
    const problem = unmatchedSelectorProblem([filter.from, filter.to], run);
    if (problem !== undefined) return problem;
    const packets = countedFilter(amount, filter, run);
    run.watcher.schedule.note(() => [undoMessageRule(packets)], duration, run);
    return faults.addRule(run.world, 'drop', packets, messageCountOf(amount, run));
  },
});
