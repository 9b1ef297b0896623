// The sequential specification that a history is checked against. The search identifies operations by their
// index and states by integers, so that a step costs only a few array reads.

/** The result of `step` if an operation cannot have this outcome in this state. */
export const REJECTED = -1;

/**
 * How an operation depends on the state and changes it. The search uses this to skip pointless
 * choices.
 */
export const OPERATION_ROLE = {
  /** Never changes the object. */
  observer: 0,
  /** Replaces the value without a condition. */
  blind: 1,
  /** An update that depends on the current state, such as a cas or an append. */
  conditional: 2,
} as const;

/**
 * The sequential model for one list of operations, which its methods identify by index.
 *
 * The full search prunes by `roles`, `effects`, `hides` and `isPast`, so these must never claim too much, or
 * the check raises false alarms. `spoils` and `strays` are heuristics, which only the search of likely orders
 * uses.
 */
export interface PreparedModel {
  /** The state before the first operation. States are numbered from 0. */
  readonly initial: number;
  /** Whether a read can change the model's state, by revealing a value or a version that was unknown. */
  readonly learns: boolean;
  /** One of `OPERATION_ROLE`, by operation. */
  readonly roles: Uint8Array;
  /** By unknown operation, a number that is equal for those with the same effect in every state. */
  readonly effects: Int32Array;
  /**
   * The state after an operation, or `REJECTED`. For an unknown operation, the state if it took
   * effect.
   */
  step(state: number, operation: number): number;
  /**
   * Whether an operation overwrites this state, so that nothing shows whether the previous operation happened.
   */
  hides(state: number, operation: number): boolean;
  /**
   * Whether the key's version is already higher than the operation found. Only a delete can then make it fit.
   */
  isPast(state: number, operation: number): boolean;
  /**
   * Heuristic: whether a step from `before` to `after` probably makes the `pending` operation impossible to
   * order.
   */
  spoils(before: number, after: number, pending: number): boolean;
  /**
   * Heuristic: whether the resulting state `after` suggests that the operation belongs elsewhere in the order.
   */
  strays(after: number, operation: number): boolean;
  /** Start states that together stand for whatever the object held before these operations. */
  anyStart(): readonly number[];
  /** As `anyStart`, but each state has a definite value, so an order that the search finds is a real one. */
  everyStart(): readonly number[];
}

/**
 * What each key holds before a history starts: nil, or (`open`) an unknown value that may differ between keys.
 */
export type InitialValueKind = 'nil' | 'open';

export function startStatesOf(model: PreparedModel, first: InitialValueKind): readonly number[] {
  return first === 'nil' ? [model.initial] : model.everyStart();
}
