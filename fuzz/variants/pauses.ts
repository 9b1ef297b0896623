// Adds a crash during a goroutine's pause to a test of a server: at each place, and at each of the test's waits.
// The trace does not show which places a test reaches, so all get their turn.

import { quoted } from '../../dsl/index.ts';
import { NEWEST_EDITION, type World } from '../../sim/index.ts';
import type { Dice } from '../generate/dice.ts';
import { canDoFault, isInFaultModel } from '../generate/fault-kinds.ts';
import type { AddedFault } from './faults.ts';
import type { InjectionPoint } from './survey.ts';

/** With more places than this, several are paused together. */
const GROUPS_MAX = 48;
/** Of a longer list, each test draws this many. */
const PLACES_MAX = 8 * GROUPS_MAX;
/** The most waits of one test that get a pause at one group of places. */
const WAITS_MAX = 4;
/** The added writes come from clients of their own, and go on for at most this many ticks. */
const FIRST_CLIENT = 801;
const WRITING_TICKS_MAX = 4;

/** Statements that take no time, and the wait that follows them. */
interface Wait {
  readonly line: number;
  readonly tick: number;
  readonly ticks: number;
}

/** `beginnings` has the first tick of each statement, and then the test's last tick. */
export function pausePoints(
  beginnings: readonly number[],
  { raft: { about }, nodes }: World,
  dice: Dice,
): InjectionPoint[] {
  const kind = 'crashes-in-pauses';
  if (!canDoFault(about, kind, NEWEST_EDITION) || !isInFaultModel(about, kind)) return [];
  const names = dice.take(about.places ?? [], PLACES_MAX).map(({ name }) => name);
  const groups = Map.groupBy(names, (_, at) => at % GROUPS_MAX).values();
  const end = beginnings[beginnings.length - 1];
  const moments = [...new Set(beginnings)];
  const waits = moments
    .slice(0, -1)
    .map((tick, at) => ({ line: beginnings.indexOf(tick), tick, ticks: moments[at + 1] - tick }));
  // The node's periodic work must get a turn during the pause.
  const shortest = Math.ceil(nodes[0].options.electionTimeoutTicksMin / 4);
  return [...groups].flatMap((places) =>
    dice.take(waits, WAITS_MAX).map((wait) => {
      const wanted = Math.max(shortest, dice.pick([0, wait.ticks]));
      const fault = crashInPause(places, wait, Math.min(wanted, end - wait.tick));
      return { kind: `a pause at ${places[0]}`, faults: [fault] };
    }),
  );
}

/** `settle` lets a write finish without a timer in between, as a test with shorter ticks would. */
function crashInPause(places: readonly string[], { line, tick }: Wait, ticks: number): AddedFault {
  const part = (statement: string, later = 0, isDetail = true): AddedFault[number] => ({
    point: { line, tick: tick + later },
    statement,
    isDetail,
  });
  const write = (count: number): string =>
    `client ${FIRST_CLIENT + count} writes added${count} = ${count}`;
  return [
    part(write(0)),
    part('settle'),
    ...places.map((place, at) =>
      part(`pause goroutines at ${quoted(place)} on all for ${ticks + 1}`, 0, at > 0),
    ),
    part(write(1)),
    part('settle'),
    ...Array.from({ length: Math.min(ticks, WRITING_TICKS_MAX) - 1 }, (_, at) =>
      part(write(at + 2), at + 1),
    ),
    part('crash all for 2', ticks, false),
  ];
}
