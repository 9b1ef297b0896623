// A scenario can pause a goroutine at a place in the library's code, which it names by its ordinal
// within a function. An edit to the code can give that ordinal to another line without fixing the
// bug.

import { functionOfPausePoint, type PausePoint } from '../../../sim/index.ts';

/** Moves a scenario's pauses from one pause point to another. */
export interface PauseMove {
  readonly from: string;
  readonly to: string;
}

const PAUSE = /(\bgoroutines? at ")([^"]+)/g;

/** The places at which a scenario pauses goroutines. */
export function pausePointsIn(text: string): string[] {
  return [...new Set([...text.matchAll(PAUSE)].map(([, , place]) => place))];
}

/** Every move from one of the scenario's pause points to another in the same function. */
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
