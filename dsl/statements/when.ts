import { condition, statementAfterColon, statement } from './building-blocks.ts';

export const when = statement({
  family: 'conditions',
  syntax: ['when', { condition }, ':', { statement: statementAfterColon }],
  help: 'Runs a statement once, right after the event that makes a condition true.',
  example: 'when 2.state is candidate: crash 2',
  also: {
    '(when | once | as soon as) CONDITION [:/,/then/do] STATEMENT': 'when CONDITION: STATEMENT',
  },
  act: ({ condition }, run) => run.watcher.watch('when', condition, run.place),
});

export const whenever = statement({
  family: 'conditions',
  syntax: ['whenever', { condition }, ':', { statement: statementAfterColon }],
  help: 'Runs a statement each time a condition becomes true.',
  example: 'whenever 2.state is candidate: crash 2 for 10',
  also: {
    '(every/each time) CONDITION [:/,/then/do] STATEMENT': 'whenever CONDITION: STATEMENT',
  },
  act: ({ condition }, run) => run.watcher.watch('whenever', condition, run.place),
});
