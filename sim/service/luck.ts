// Each copy of the user's state machine lives at another time, and draws other random numbers. So
// a machine whose answers depend on either disagrees with its copies at once. The values follow
// from the run's seed and the copy's era, so such a failure repeats.

import { foldNumber, foldText } from '../common/determinism/hash.ts';
import { draw } from '../common/determinism/random.ts';
import { placeOf } from './place.ts';

/** How time passes for a copy, in milliseconds. */
interface Pace {
  /** The clock starts between this time and twice this time. */
  readonly start: number;
  /** What passes before a call's first look at the clock, and before each later one. */
  readonly betweenCalls: number;
  readonly withinCall: number;
}

/** A day, an hour, a minute, a second and a millisecond, so that every rounding changes. */
const ODD_DAY = 90_061_001;

/**
 * A copy's era, modulo 3, chooses its pace. Every deadline has passed for the first, which leaps
 * through the 22nd century. None has for the second, which crawls through the first second of 1970.
 */
const PACES: readonly Pace[] = [
  { start: 4.2e12, betweenCalls: 100 * ODD_DAY, withinCall: 61_001 },
  { start: 3, betweenCalls: 1, withinCall: 1 },
  { start: 1e12, betweenCalls: ODD_DAY, withinCall: 1_001 },
];

export const LEAPING = 0;
export const CRAWLING = 1;
export const ORDINARY = 2;
export const PACE_COUNT = PACES.length;

/** The `nth` era with this pace. */
export function eraOf(pace: number, nth: number): number {
  return pace + PACE_COUNT * nth;
}

export class Luck {
  /** By each clock or source of randomness that a copy has used: the first place that did. */
  private readonly sources: Map<string, string | undefined>;
  private readonly pace: Pace;
  private readonly era: number;
  private readonly salt: number;
  private elapsed = 0;
  private draws = 0;
  private hasLooked = false;
  private hasDrawn = false;

  constructor(seed: string, era: number, sources: Map<string, string | undefined>) {
    this.sources = sources;
    this.era = era;
    this.pace = PACES[era % PACE_COUNT];
    this.salt = foldNumber(foldText(7, seed), era);
  }

  beginCall(): void {
    this.hasLooked = this.hasDrawn = false;
  }

  /** Notes that the machine calls `source`, such as `Date.now`. */
  use(source: string): void {
    const act = `calls ${source}()`;
    if (!this.sources.has(act)) this.noteUse(act, placeOf(new Error(), 2)?.text);
  }

  /** `act` is a phrase such as `reads the clock`. */
  noteUse(act: string, place: string | undefined): void {
    if (!this.sources.has(act)) this.sources.set(act, place);
  }

  /**
   * The slot at which a range over a map of Go begins. A map with two keys has another order only from slot 1 on,
   * so chance alone would seldom show it.
   */
  firstSlot(): number {
    if (this.era % PACE_COUNT === LEAPING) return 0;
    return this.era % PACE_COUNT === CRAWLING || this.era === ORDINARY ? 1 : this.bits();
  }

  /** Milliseconds since 1970. */
  now(): number {
    const { start, betweenCalls, withinCall } = this.pace;
    this.elapsed += this.hasLooked ? withinCall : betweenCalls;
    this.hasLooked = true;
    return start + Math.floor((start * draw(this.salt, 0, 0)) / 2 ** 32) + this.elapsed;
  }

  /** 32 random bits. */
  bits(): number {
    return draw(this.salt, 1, ++this.draws);
  }

  /**
   * A number from 0 up to 1. A call's first one is near 0 if the copy leaps, and near 1 if it
   * crawls, so that those two take different branches also at `random() < 0.01`.
   */
  fraction(): number {
    const value = (this.bits() + (this.bits() >>> 21) / 2 ** 11) / 2 ** 32;
    const pace = this.hasDrawn ? ORDINARY : this.era % PACE_COUNT;
    this.hasDrawn = true;
    return pace === ORDINARY ? value : (value + (pace === LEAPING ? 0 : 1023)) / 1024;
  }
}

/** The luck of the copy whose call is in progress. A program can have several builds of this module. */
// eslint-disable-next-line no-restricted-globals -- Those builds share one set of wrappers.
export const present = ((globalThis as Record<symbol, unknown>)[Symbol.for('whitewater.luck')] ??= {
  luck: undefined,
  isWrapped: false,
}) as { luck: Luck | undefined; isWrapped: boolean };
