import { faults } from '../../sim/index.ts';
import { undoMessageDelay } from '../actions/changes.ts';
import { unmatchedSelectorProblem } from '../scope/each-node.ts';
import { packetFilter } from '../scope/links.ts';
import { rangeOf } from '../scope/scope.ts';
import { duration, filter, range, statement } from './building-blocks.ts';
import { rejectWithChoices } from '../syntax/wording.ts';
import { DURATION_HELP, MESSAGE_FILTER_HELP } from './shared-options.ts';
import { silencedLinkProbes } from '../probes/effects/on-heartbeats.ts';
import { messageDelayProbes } from '../probes/effects/on-links.ts';

export const delayKind = statement({
  family: 'network',
  syntax: ['delay', { filter }, 'by', { ticks: range('the delay') }, 'ticks?', { duration }],
  help: 'Delays the messages that match filters before `by`, as in `delay vote-request to 2 by 40`. Others overtake them.',
  options: { ...MESSAGE_FILTER_HELP, ...DURATION_HELP },
  example: 'delay snapshot-request to 2 by 40',
  also: {
    'delay/slow KIND [TRAFFIC] [TRAITS] [by] SPAN [FOR]': rejectWithChoices(
      'a kind of message is delayed `by` some ticks',
      {
        'delay KIND TRAITS by SPAN FOR': '',
      },
    ),
  },
  check: ({ filter }, by, { span }) => {
    if (filter.message !== null || filter.contents.length > 0) return;
    const hint =
      'name one, such as `snapshot-request`, or delay whole links: `delay A..B on 0 -> 2`';
    by.accept('wrong-kind', span, 'this names no kind of message', hint);
  },
  effect: ({ filter }, run) => [
    ...messageDelayProbes(filter, run),
    ...silencedLinkProbes(filter, run),
  ],
  act: ({ filter, ticks, duration }, run) => {
    const problem = unmatchedSelectorProblem([filter.from, filter.to], run);
    if (problem !== undefined) return problem;
    const packets = packetFilter(filter, run);
    run.watcher.schedule.note(() => [undoMessageDelay(packets)], duration, run);
    return faults.delayKind(run.world, packets, rangeOf(ticks, run));
  },
});
