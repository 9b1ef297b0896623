import { predicatesOf, type Condition } from '../conditions/condition.ts';
import { type WatchEnd, watchEnd } from '../conditions/watch-end.ts';
import type { OperandChecker } from '../syntax/operand-checker.ts';
import { rejectWithChoices, type Wordings } from '../syntax/wording.ts';
import { condition, statement } from './building-blocks.ts';

const END_HELP = {
  'for N': 'ends after N ticks, while the test continues',
  'until CONDITION': 'ends once that condition holds, while the test continues',
};

export const always = statement({
  family: 'conditions',
  syntax: ['always', { condition }, { end: watchEnd }],
  help: 'Fails the test if a condition is false after any later event.',
  options: END_HELP,
  example: 'always 4.state is not candidate',
  also: { ...wordingsOf('always'), 'invariant [:] CONDITION': 'always CONDITION' },
  check: checkVote,
  act: ({ condition, end }, run) => run.watcher.watch('always', condition, run.place, end),
});

export const never = statement({
  family: 'conditions',
  syntax: ['never', { condition }, { end: watchEnd }],
  help: 'Fails the test if a condition is true after any later event.',
  options: END_HELP,
  example: 'never leader.term > 30',
  also: wordingsOf('never'),
  check: checkVote,
  act: ({ condition, end }, run) => run.watcher.watch('never', condition, run.place, end),
});

function wordingsOf(verb: 'always' | 'never'): Wordings {
  const start = `[CHECK] ${verb} [that] CONDITION`;
  return {
    // In `always x is 5 for 2`, the number is a node. A number that can be none is left to the next pattern.
    [start]: ({ CONDITION }, { words, nodes }) => {
      const number = Number(/ for (\d+)$/.exec(words)?.[1]);
      const isTime = nodes > 0 && number >= nodes && CONDITION.includes(`${number}.`);
      return isTime ? undefined : `${verb} ${CONDITION}`;
    },
    [`${start} for TIME`]: ({ CONDITION, TIME }, { nodes }) =>
      `${verb} ${CONDITION} for ${TIME}${Number(TIME) < nodes ? ' ticks' : ''}`,
    [`${start} until CONDITION2`]: `${verb} CONDITION until CONDITION2`,
    [`${start} (for TIME [or] until CONDITION2 | until CONDITION2 for/within TIME)`]:
      rejectWithChoices('a watch ends with `for` or with `until`, and not with both', {
        [`${verb} CONDITION until CONDITION2`]: '',
        [`${verb} CONDITION for TIME`]: '',
      }),
    [`${start} within/during TIME | for/during TIME [,/:] ${verb} CONDITION`]: rejectWithChoices(
      `\`${verb}\` says how long it lasts with \`for\`, after its condition`,
      { [`${verb} CONDITION for TIME`]: '' },
    ),
  };
}

/** `never 1 has voted for 2` is about a vote. The error hands the line to the wordings, which read it so. */
function checkVote(
  { condition, end }: { readonly condition: Condition; readonly end: WatchEnd | null },
  by: OperandChecker,
): void {
  const last = predicatesOf(condition).at(-1);
  if (end?.kind !== 'ticks' || last?.kind !== 'has' || last.stage !== null) return;
  const { command } = last;
  if (command.kind !== 'word' || !/^vote[sd]?$/i.test(command.text)) return;
  const hint = `for a vote, compare \`NODE.votedFor\`; for a command, write \`"${command.text}"\``;
  by.accept(
    'unclear',
    command.span,
    `\`${command.text} for\` can be about a vote or a command`,
    hint,
  );
}
