// The generator of random runs, as the language sees it. `fuzz/` implements it, because the language cannot import `fuzz/`.

import type { NodeEvent, World } from '../../sim/index.ts';
import type { Statement } from '../syntax/ast.ts';
import type { RandomFault } from '../words/random-faults.ts';

/** Sets of faults and operations that a random run may draw from. */
export const RANDOM_PROFILES = [
  'clients',
  'network',
  'crash',
  'disk',
  'reconfiguration',
  'clock',
  'everything',
] as const;

export type RandomProfile = (typeof RANDOM_PROFILES)[number];

/** What one `run random` line asks for. */
export interface RandomOrder {
  /** The run's current seed. */
  readonly seed: string;
  /** How many random runs this test has begun before this one. */
  readonly ordinal: number;
  /** The tick in which the random run begins. */
  readonly from: number;
  /** The tick in which the random run ends, or null for `run random until covered`. */
  readonly until: number | null;
  /** The validated, lower-case names of the profiles and faults to draw from. Empty means `everything`. */
  readonly words: readonly string[];
  /** @internal Whether faults and requests may end early. Undefined leaves that to the edition. */
  readonly mayIdle?: boolean | undefined;
}

/** Generates the statements of one random run. They must depend only on the `RandomOrder` and the world. */
export interface RandomStream {
  /** The next statement, given the world's state. Null ends the random run, and `busy` asks for another call. */
  next(world: World): Statement | null | 'busy';
  /** @internal Whether to call `aimAt` for the events that occur while the last statement runs. */
  readonly isAiming?: boolean;
  /** @internal `when` statements for an event that has just happened, which are carried out at once. */
  aimAt?(event: NodeEvent, world: World): readonly Statement[];
  /** @internal The faults that the line names, and that have not occurred so far. */
  readonly missing?: ReadonlySet<RandomFault> | undefined;
  /** An independent stream that generates the same statements from here on. */
  copy(): RandomStream;
}

/** A generator of random runs. */
export interface RandomPort {
  begin(order: RandomOrder, world: World): RandomStream;
}
