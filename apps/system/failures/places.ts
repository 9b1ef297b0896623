// A scenario can pause a goroutine at a place in the library's code, which it names by its ordinal
// within a function. An edit to the code can give that ordinal to another line without fixing the
// bug.

import { functionOfPausePoint, type PausePoint } from '../../../sim/index.ts';

/** A change to a scenario: it pauses goroutines at the code location `to` instead of `from`. */
export interface PauseMove {
  readonly from: string;
  readonly to: string;
}

const PAUSE = /(\bgoroutines? at ")([^"]+)/g;

/** The names of the code locations at which a scenario pauses goroutines. */
export function pausePointsIn(text: string): string[] {
  return [...new Set([...text.matchAll(PAUSE)].map(([, , place]) => place))];
}

/**
 * Every way to move one of a scenario's goroutine pauses to another location in the same function.
 */
export function pauseMovesIn(text: string, places: readonly PausePoint[]): PauseMove[] {
  return pausePointsIn(text).flatMap((from) =>
    places
      .filter(
        ({ name }) => name !== from && functionOfPausePoint(name) === functionOfPausePoint(from),
      )
      .map(({ name }) => ({ from, to: name })),
  );
}

export function withPauseMoved(text: string, { from, to }: PauseMove): string {
  return text.replace(PAUSE, (all, start: string, place) => (place === from ? start + to : all));
}
