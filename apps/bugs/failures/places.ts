// A scenario can pause a goroutine at a place in the library's code, which it names by its ordinal
// within a function. An edit to the code can give that ordinal to another line without fixing the
// bug.

import { functionOfPausePoint, type PausePoint } from '../../../sim/index.ts';

/** A change to a scenario: it pauses goroutines at the code location `to` instead of `from`. */
export interface GoroutinePauseMove {
  readonly from: string;
  readonly to: string;
}

const GOROUTINE_PAUSE_PATTERN = /(\bgoroutines? at ")([^"]+)/g;

/** The names of the code locations at which a scenario pauses goroutines. */
export function pausePointsIn(text: string): string[] {
  return [...new Set([...text.matchAll(GOROUTINE_PAUSE_PATTERN)].map(([, , place]) => place))];
}

/**
 * Every way to move one of a scenario's goroutine pauses to another location in the same function.
 */
export function possiblePauseMovesIn(
  text: string,
  places: readonly PausePoint[],
): GoroutinePauseMove[] {
  return pausePointsIn(text).flatMap((from) =>
    places
      .filter(
        ({ name }) => name !== from && functionOfPausePoint(name) === functionOfPausePoint(from),
      )
      .map(({ name }) => ({ from, to: name })),
  );
}

export function withPauseMoved(text: string, { from, to }: GoroutinePauseMove): string {
  return text.replace(GOROUTINE_PAUSE_PATTERN, (all, start: string, place) =>
    place === from ? start + to : all,
  );
}
