// Message latencies: a range of ticks, and a distribution over that range. Distributions are tables of
// integers, so that every platform draws the same values.

import { drawBetween, type Salt } from './determinism/random.ts';

/** A range of whole numbers, both ends inclusive. */
export interface Range {
  readonly min: number;
  readonly max: number;
}

/**
 * How latencies are spread over their range. `exponential`: most are short and a few are long, a
 * fifth of the range on average. `bimodal`: seven of eight lie in the lowest quarter, the others in
 * the highest.
 */
export type LatencyShape = 'exponential' | 'bimodal';

/** The latency of a message in ticks. Without a `shape`, it is uniform over the range. */
export interface Latency extends Range {
  readonly shape?: LatencyShape;
}

/**
 * A point of a quantile function: `share`/1024 of the messages take at most `part`/32768 of the latency range.
 */
type QuantilePoint = readonly [share: number, part: number];

/** The quantile function of each distribution, as points with linear interpolation between them. */
const QUANTILES: Readonly<Record<LatencyShape, readonly QuantilePoint[]>> = {
  // -ln(1 - share) / 5, cut off at the whole range.
  exponential: [
    [0, 0],
    [256, 1885],
    [512, 4543],
    [768, 9085],
    [896, 13628],
    [960, 18171],
    [992, 22713],
    [1008, 27256],
    [1024, 32768],
  ],
  bimodal: [
    [0, 0],
    [896, 8192],
    [896, 24576],
    [1024, 32768],
  ],
};

/** Draws a message's latency in ticks. Uses only the one draw at `ordinal`. */
export function drawLatency(salt: Salt, tick: number, ordinal: number, latency: Latency): number {
  const { min, max, shape } = latency;
  if (shape === undefined) return drawBetween(salt, tick, ordinal, min, max);
  const share = drawBetween(salt, tick, ordinal, 0, 1023);
  const ticks = (max - min + 1) * interpolateQuantile(QUANTILES[shape], share);
  return min + Math.floor(ticks / 32768);
}

/** Interpolates a quantile function at `share` (0 to 1023). Returns a fraction of the range, from 0 to 32767. */
function interpolateQuantile(knots: readonly QuantilePoint[], share: number): number {
  let below = knots[0];
  for (const knot of knots) {
    if (knot[0] > share) {
      const width = knot[0] - below[0];
      return below[1] + Math.floor(((knot[1] - below[1]) * (share - below[0])) / width);
    }
    below = knot;
  }
  return below[1];
}

/**
 * Larger than any tick, term or count. Fields hold this instead of Infinity, because Infinity makes V8 box the
 * field in all objects of that shape, and in every field that the value is copied to.
 */
export const NEVER = 2 ** 31 - 1;
