import { faults } from '../../sim/index.ts';
import { unmatchedSelectorProblem } from '../scope/each-node.ts';
import { singleMessageFilter } from '../scope/links.ts';
import type { Problem } from '../results/result.ts';
import { numberOf, type Scope, ticksOf } from '../scope/scope.ts';
import type { Operand } from '../syntax/ast.ts';
import type { MessageFilter } from '../syntax/filter.ts';
import { after, count, filter, optional, statement, time } from './building-blocks.ts';
import { filteredFaultProbes } from '../probes/effects/on-links.ts';
import { MESSAGE_FILTER_HELP } from './shared-options.ts';

const messages = optional(count('the number of messages', 1));
const ticks = time('the delay', 1);

export const delayNext = statement({
  family: 'network',
  syntax: ['delay next', { count: messages }, { filter }, 'by', { ticks }, 'ticks?'],
  help: 'Delays only the next message that is sent, as in `delay next vote-request by 40`. Later ones overtake it.',
  options: { N: 'delays the next N messages', ...MESSAGE_FILTER_HELP },
  example: 'delay next append-request to 2 by 2 timeouts',
  strikesOnce: () => true,
  effect: ({ filter }, run) =>
    filteredFaultProbes(singleMessageFilter(filter, run), 'it delayed no message'),
  act: (fields, run) => delayOrDuplicateNext('delay', fields, run),
});

export const duplicateNext = statement({
  family: 'network',
  syntax: [
    'duplicate next',
    { count: messages },
    { filter },
    { ticks: optional(after('after', ticks)) },
  ],
  help: 'Delivers the next message that is sent twice in a row.',
  options: {
    N: 'duplicates the next N messages',
    ...MESSAGE_FILTER_HELP,
    'after N': 'delivers the copy N ticks after the message',
  },
  example: 'duplicate next append-request to 2 after 30',
  strikesOnce: () => true,
  effect: ({ filter }, run) =>
    filteredFaultProbes(singleMessageFilter(filter, run), 'it duplicated no message'),
  act: (fields, run) => delayOrDuplicateNext('duplicate', fields, run),
});

interface NextMessageFields {
  readonly count: Operand | null;
  readonly filter: MessageFilter;
  readonly ticks: Operand | null;
}

function delayOrDuplicateNext(
  action: 'delay' | 'duplicate',
  { count, filter, ticks }: NextMessageFields,
  scope: Scope,
): Problem | undefined {
  const problem = unmatchedSelectorProblem([filter.from, filter.to], scope);
  if (problem !== undefined) return problem;
  faults.addDetour(scope.world, {
    action,
    filter: singleMessageFilter(filter, scope),
    remaining: count === null ? 1 : numberOf(count, scope),
    ticks: ticks === null ? 0 : ticksOf(ticks, scope),
  });
  return undefined;
}
