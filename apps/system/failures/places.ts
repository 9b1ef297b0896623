// A saved failure names a place by its ordinal in a function. An edit can give that ordinal to another line, and leave the
// bug where it was.

import { functionOfPausePoint, type PausePoint } from '../../../sim/index.ts';

/** The pauses at one place happen at another. */
export interface Move {
  readonly from: string;
  readonly to: string;
}

const PAUSE = /(\bgoroutines? at ")([^"]+)/g;

/** The places at which a scenario pauses goroutines. */
export function placesIn(text: string): string[] {
  return [...new Set([...text.matchAll(PAUSE)].map(([, , place]) => place))];
}

/** From each of those to each other place of its function. */
export function movesIn(text: string, places: readonly PausePoint[]): Move[] {
  return placesIn(text).flatMap((from) =>
    places
      .filter(
        ({ name }) => name !== from && functionOfPausePoint(name) === functionOfPausePoint(from),
      )
      .map(({ name }) => ({ from, to: name })),
  );
}

export function withMove(text: string, { from, to }: Move): string {
  return text.replace(PAUSE, (all, start: string, place) => (place === from ? start + to : all));
}
