// The behaviour of an object, without time: the model that a history is checked against. The search
// identifies operations by their position and states by integers, so that a step is a few array
// reads.

/** The result of `step` if an operation cannot have this outcome in this state. */
export const REJECTED = -1;

/**
 * How an operation depends on the state and changes it. The search uses this to skip pointless
 * choices.
 */
export const ROLE = {
  /** Never changes the object. */
  observer: 0,
  /** Replaces the value without a condition. */
  blind: 1,
  /** Anything else. */
  conditional: 2,
} as const;

/** A model that is prepared for one list of operations. */
export interface PreparedModel {
  /** The state before the first operation. States are numbered from 0. */
  readonly initial: number;
  /** Whether an observer can change the state, by revealing something that was not known. */
  readonly learns: boolean;
  /** One of `ROLE`, by operation. */
  readonly roles: Uint8Array;
  /** By unknown operation, a number that is equal for those with the same effect in every state. */
  readonly effects: Int32Array;
  /**
   * The state after an operation, or `REJECTED`. For an unknown operation, the state if it took
   * effect.
   */
  step(state: number, operation: number): number;
  /** Whether an operation leaves no trace of the one that led to this state. */
  hides(state: number, operation: number): boolean;
  /** Whether an operation cannot follow this state until the key is deleted. */
  isPast(state: number, operation: number): boolean;
  /** Whether a step from `before` to `after` probably leaves no place for a pending operation. */
  spoils(before: number, after: number, pending: number): boolean;
  /** Whether an operation that results in a state probably belongs elsewhere. */
  strays(after: number, operation: number): boolean;
  /** Start states that together stand for whatever the object held before these operations. */
  anyStart(): readonly number[];
  /** As `anyStart`, but each state has a definite value, so an order that the search finds is a real one. */
  everyStart(): readonly number[];
}

/** What each key holds before a history: nil, or a value of its own that the history does not name. */
export type FirstValue = 'nil' | 'open';

export function startsOf(model: PreparedModel, first: FirstValue): readonly number[] {
  return first === 'nil' ? [model.initial] : model.everyStart();
}
