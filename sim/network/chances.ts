// The random faults of a link, and the extra delay that they cause.

import type { Range } from '../common/latency.ts';
import { drawBetween, type Salt } from '../common/determinism/random.ts';

/**
 * A fault that hits each packet of a link with some probability. A packet that is reordered travels 1 to 4
 * ticks longer, so that later ones overtake it. One that is replayed arrives once more, 10 to 60 ticks after
 * it arrived first.
 */
export type Chance = 'lose' | 'duplicate' | 'reorder' | 'replay';

/** The probability of each random fault, in percent. */
export type Chances = Readonly<Record<Chance, number>>;

const REORDER_TICKS: Range = { min: 1, max: 4 };
const REPLAY_TICKS: Range = { min: 10, max: 60 };

/** Draws the extra ticks that a reordered packet travels. */
export function drawReordering(salt: Salt, tick: number, ordinal: number): number {
  return drawBetween(salt, tick, ordinal, REORDER_TICKS.min, REORDER_TICKS.max);
}

/** Draws whether a packet is replayed, and returns the ticks until the copy arrives; 0 for no replay. */
export function replayAfter(salt: Salt, tick: number, ordinal: number, percent: number): number {
  if (percent === 0) return 0;
  const { min, max } = REPLAY_TICKS;
  const drawn = drawBetween(salt, tick, ordinal, 0, 100 * (max - min + 1) - 1);
  return drawn % 100 < percent ? min + Math.trunc(drawn / 100) : 0;
}

export const NO_CHANCES: Chances = { lose: 0, duplicate: 0, reorder: 0, replay: 0 };
