// Library-specific operations, which an adapter declares and a test invokes with `call`.

import type { Lack } from '../findings/gaps.ts';

export interface OwnOperation {
  readonly name: string;
  /** The range of the operation's numeric argument. `min` defaults to 0. Without `max`, there is no argument. */
  readonly min?: number;
  readonly max?: number;
  /** If set, only written scenarios use the operation, and random runs never do. */
  readonly scripted?: boolean;
}

/** An operation that a node has begun, and that has not returned. */
export interface OpenOperation {
  readonly request: string;
  readonly name: string;
  /** The operation's name and argument, as written in the `call` statement. */
  readonly text: string;
  readonly since: number;
}

export const NO_OPERATIONS: Lack = {
  code: 'needs-operations',
  reason: 'it declares no operations',
};

/** Finds a declared operation by its name, ignoring case. */
export function findLibraryOperation(
  { operations = [] }: { readonly operations?: readonly OwnOperation[] },
  name: string,
): OwnOperation | undefined {
  return operations.find((one) => one.name.toLowerCase() === name.toLowerCase());
}
