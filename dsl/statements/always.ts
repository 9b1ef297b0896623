import { condition, statement } from './building-blocks.ts';
import { rejectWithChoices } from '../syntax/wording.ts';

export const always = statement({
  family: 'conditions',
  syntax: ['always', { condition }],
  help: 'Fails the test if a condition is false after any later event.',
  example: 'always 4.state is not candidate',
  also: {
    '[CHECK] always [that] CONDITION | invariant [:] CONDITION': 'always CONDITION',
    '[CHECK] always CONDITION for/within/during TIME | for/during TIME [,/:] always CONDITION':
      rejectWithChoices('`always` lasts until the end of the test', {
        'always CONDITION\ntick TIME': 'at the end of a test',
      }),
  },
  act: ({ condition }, run) => run.watcher.watch('always', condition, run.place),
});
