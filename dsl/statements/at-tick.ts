import { numberOf } from '../scope/scope.ts';
import { count, statementAfterColon, statement } from './building-blocks.ts';

const ticks = count('the number of ticks', 1);

export const atTick = statement({
  family: 'conditions',
  syntax: [
    'at tick',
    { tick: count('the tick', 0, (limits) => limits.ticks, 'T') },
    ':',
    { statement: statementAfterColon },
  ],
  help: 'Schedules a statement for the end of a tick.',
  example: 'at tick 50: crash 0\ntick 60',
  also: {
    'at/on [tick/time/t [=]] NUMBER [tick~] [:/,] STATEMENT': 'at tick NUMBER: STATEMENT',
  },
  act: ({ tick: written, statement }, run) => {
    const {
      place,
      watcher,
      world: { now },
    } = run;
    const tick = numberOf(written, run);
    if (tick > now) return watcher.schedule.add({ place, statement, tick });
    if (tick === now) return watcher.executeInside({ ...place, statement });
    return {
      message: `tick ${tick} has already passed: it is tick ${now}`,
      expected: `a tick from ${now} on`,
      observed: `${tick}`,
      why: [`move this line up, or count from now: \`after ${Math.max(1, tick)} ticks: …\``],
    };
  },
});

export const after = statement({
  family: 'conditions',
  syntax: ['after', { ticks }, 'ticks/tick', ':', { statement: statementAfterColon }],
  help: 'Schedules a statement for N ticks from now.',
  example: 'after 20 ticks: crash 0\ntick 30',
  also: {
    'after/in TIME [:/,] (CHECK CONDITION | eventually CONDITION2)': ({
      TIME,
      CONDITION,
      CONDITION2,
    }) => `tick ${TIME}\n${CONDITION ? `check ${CONDITION}` : `eventually ${CONDITION2}`}`,
    'in TIME [:/,] STATEMENT': 'after TIME ticks: STATEMENT',
  },
  act: ({ ticks, statement }, run) => {
    const tick = run.world.now + numberOf(ticks, run);
    run.watcher.schedule.add({ place: run.place, statement, tick });
  },
});

export const every = statement({
  family: 'conditions',
  syntax: ['every', { ticks }, 'ticks/tick', ':', { statement: statementAfterColon }],
  help: 'Schedules a statement for every N ticks.',
  example: 'every 50 ticks: crash 0 for 20\ntick 200',
  also: {
    'every/each tick [:/,] STATEMENT': 'every 1 ticks: STATEMENT',
  },
  act: ({ ticks, statement }, run) => {
    const period = numberOf(ticks, run);
    run.watcher.schedule.add({ place: run.place, statement, tick: run.world.now + period, period });
  },
});
