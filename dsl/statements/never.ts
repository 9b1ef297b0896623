import { condition, statement } from './building-blocks.ts';
import { rejectWithChoices } from '../syntax/wording.ts';

export const never = statement({
  family: 'conditions',
  syntax: ['never', { condition }],
  help: 'Fails the test if a condition is true after any later event.',
  example: 'never leader.term > 30',
  also: {
    '[CHECK] never [that] CONDITION': 'never CONDITION',
    '[CHECK] never CONDITION for/within/during TIME | for/during TIME [,/:] never CONDITION':
      rejectWithChoices('`never` lasts until the end of the test', {
        'never CONDITION\ntick TIME': 'at the end of a test',
      }),
  },
  act: ({ condition }, run) => run.watcher.watch('never', condition, run.place),
});
