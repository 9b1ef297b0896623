import { untilRequired } from '../actions/required-wait.ts';
import { condition, statement, within } from './building-blocks.ts';

export const eventually = statement({
  family: 'conditions',
  syntax: ['eventually', { condition }, { within }],
  help: 'Waits until a condition holds. Fails after 1,000 ticks.',
  options: { 'within N': 'fails after N ticks' },
  example: 'eventually one leader within 500',
  also: {
    '([CHECK] eventually [,/:] [CHECK]) CONDITION [WITHIN] | eventually WITHIN [,/:] CONDITION':
      'eventually CONDITION WITHIN',
    'CHECK CONDITION WITHIN | WITHIN [,/:] [CHECK | eventually] CONDITION':
      'eventually CONDITION WITHIN',
    'a leader is elected | elect a/any leader': 'eventually one leader',
    '[a] new leader is elected | elect [a] new leader':
      'eventually old-leader not in leader and leader hears a quorum',
  },
  isBetweenEvents: false,
  act: ({ condition, within }, run) => run.wait(untilRequired(condition, within, run)),
});
