import { numberOf } from '../scope/scope.ts';
import { count, statementAfterColon, statement } from './building-blocks.ts';

export const atEvent = statement({
  family: 'conditions',
  syntax: [
    'at event',
    { event: count('the number of the event', 1) },
    'of tick',
    { tick: count('the tick', 0, (limits) => limits.ticks, 'T') },
    ':',
    { statement: statementAfterColon },
  ],
  help: 'Schedules a statement for just before one event of a tick.',
  example: 'at event 17 of tick 40: drop it',
  act: ({ event, tick, statement }, run) =>
    run.watcher.appoint({
      place: run.place,
      statement,
      event: numberOf(event, run),
      tick: numberOf(tick, run),
    }),
});
