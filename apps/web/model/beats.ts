// The time axis: a run is cut into beats, and long quiet stretches are folded.

import type { TraceEvent, TraceKind } from '../../../sim/index.ts';
import type { Beat, Fold } from './timeline.ts';

const BUSY: ReadonlySet<TraceKind> = new Set([
  'role',
  'term',
  'vote',
  'append',
  'truncate',
  'commit',
  'fault',
  'client',
  'violation',
  'timer',
]);
/** The most ticks without any event that get a beat each. */
const EMPTY_TICKS_MAX = 200;
/** Quiet beats that stay unfolded at each end of a fold, the fewest that are worth folding, and the width of a fold. */
const FOLD = { margin: 5, least: 14, width: 4 };

/** The beats of consecutive events, up to the end of tick `ticks`. */
export function axisOf(
  events: readonly TraceEvent[],
  ticks: number,
): { beats: Beat[]; folds: Fold[] } {
  const skipped = events.at(0)?.i ?? 0;
  let beat: Beat = { tick: skipped > 0 ? events[0].tick : 0, x: 0, row: -1, isBusy: true };
  const beats = [beat];
  let firstRow = 0;
  const begin = (tick: number): void => {
    firstRow = beat.row + 1;
    beat = { tick, x: 0, row: beat.row, isBusy: false };
    beats.push(beat);
  };
  const reach = (tick: number): void => {
    const most = beats.length > 100_000 ? 0 : EMPTY_TICKS_MAX;
    for (let empty = 0; beat.tick < tick; empty++) begin(empty < most ? beat.tick + 1 : tick);
  };
  let faultLine = -1;
  for (const [row, { tick, kind, cause, line }] of events.entries()) {
    reach(tick);
    const isHop = kind === 'deliver' && cause - skipped >= firstRow;
    const isNewLine = (kind === 'fault' || kind === 'phase') && line !== faultLine;
    if (isHop || isNewLine) begin(beat.tick);
    if (isNewLine) faultLine = line;
    beat.row = row;
    beat.isBusy ||= isHop || BUSY.has(kind);
  }
  reach(ticks);
  beat.isBusy = true;
  return { beats, folds: place(beats) };
}

/** Sets the `x` of all beats. */
function place(beats: readonly Beat[]): Fold[] {
  const folds: Fold[] = [];
  let previous = 0;
  for (const [busy, { isBusy }] of beats.entries()) {
    if (!isBusy) continue;
    const [first, last] = [previous + FOLD.margin, busy - FOLD.margin];
    const isFolded = last - first >= FOLD.least;
    for (let at = previous + 1; at <= busy; at++) {
      const isInside = isFolded && at > first && at <= last;
      beats[at].x = isInside
        ? beats[first].x + (FOLD.width * (at - first)) / (last - first)
        : beats[at - 1].x + 1;
    }
    if (isFolded)
      folds.push({
        x0: beats[first].x,
        x1: beats[last].x,
        ticks: beats[last].tick - beats[first].tick,
      });
    previous = busy;
  }
  return folds;
}
