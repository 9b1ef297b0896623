// How a fault with `for N` is undone.

import type { Endpoint, World } from '../../sim/index.ts';

/**
 * An undo record for one piece of state, such as a link's latency. It must be created before the statement
 * acts, because it captures the previous value. Copies of a run share it, so it must not hold on to a world.
 */
export interface UndoRecord {
  /** Identifies the piece of state, so that overlapping faults on it can be matched up. */
  readonly key: unknown;
  /** Restores the previous value. The world is a parameter because each copy of the run has its own. */
  readonly undo: (world: World) => unknown;
  /**
   * For a fault that also covers future nodes (`FUTURE_NODES`): returns the undo records for node `id`, which has
   * joined and inherited the fault.
   */
  readonly heirs?: ((id: Endpoint) => readonly UndoRecord[]) | undefined;
  /** Records the fault's end in the hash and the trace, if `undo` does not. Called once for each statement. */
  readonly note?: (world: World, text: string) => void;
  /**
   * For a delayed fault, such as a crash before the next sync: the tick in which it began, or Infinity until
   * then.
   */
  readonly beganAt?: (world: World) => number;
}
