// The generator of random runs, as the language sees it. `fuzz/` implements it, because the language cannot import `fuzz/`.

import type { NodeEvent, World } from '../../../sim/index.ts';
import type { Statement } from '../../syntax/ast.ts';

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

/** The name of such a set. */
export type RandomProfile = (typeof RANDOM_PROFILES)[number];

/** What one `run random` line asks for. */
export interface RandomOrder {
  /** The seed that draws follow at this moment. */
  readonly seed: string;
  /** Random runs of this test before this one. */
  readonly ordinal: number;
  /** Tick in which it begins. */
  readonly from: number;
  /** Tick in which it ends; null when it ends as soon as everything is covered. */
  readonly until: number | null;
  /** Profiles and faults, in lower case, each known; empty for `everything`. */
  readonly words: readonly string[];
}

/** A stream of statements that depends on the order and on the world alone. */
export interface RandomStream {
  /** The next statement, in view of the world; null when the random run is over, `busy` if it needs another call. */
  next(world: World): Statement | null | 'busy';
  /** @internal Whether it wants to hear of events while its last statement runs. */
  readonly isAiming?: boolean;
  /** @internal `when` statements for an event that has just happened, which are carried out at once. */
  aimAt?(event: NodeEvent, world: World): readonly Statement[];
  /** A stream that goes on the same way. */
  copy(): RandomStream;
}

/** A generator of random runs. */
export interface RandomPort {
  begin(order: RandomOrder, world: World): RandomStream;
}
