import { Chaos, chaosOf } from '../../sim/index.ts';
import { rangeOf } from '../scope/scope.ts';
import { duration, range, statement } from './building-blocks.ts';
import { DURATION_HELP } from './shared-options.ts';
import { noteFaultEnd } from '../actions/changes.ts';
import { neverTookEffect } from '../probes/probe.ts';

export const chaos = statement({
  family: 'random runs',
  injects: ['crashes'],
  syntax: [
    'chaos leader dies every',
    { every: range('the time between two deaths', 1) },
    'ticks',
    { duration },
  ],
  help: 'Crashes the leader repeatedly, until `calm`.',
  options: DURATION_HELP,
  example: 'chaos leader dies every 50..80 ticks',
  needs: () => ['status'],
  changes: (_, run) => {
    const before = chaosOf(run.world);
    return [
      {
        key: 'chaos',
        undo: (world) => world.part(Chaos).restore(before),
        note: noteFaultEnd,
      },
    ];
  },
  strikesOnce: () => true,
  effect: () => [
    {
      on: { crashing: (world) => world.now >= (chaosOf(world)?.nextAt ?? Infinity) },
      lasts: (world) => chaosOf(world) !== null,
      otherwise: () => neverTookEffect('it crashed no leader'),
    },
  ],
  act: ({ every }, run) => run.world.part(Chaos).begin(rangeOf(every, run)),
});
