// The calls that only one library has, and that its adapter declares.

import type { Lack } from '../findings/gaps.ts';

export interface OwnOperation {
  readonly name: string;
  /** The range of its number, by default from 0. Without `max`, it takes none. */
  readonly min?: number;
  readonly max?: number;
  /** Whether random runs leave it out. */
  readonly scripted?: boolean;
}

/** An operation that a node has begun, and that has not returned. */
export interface OpenOperation {
  readonly request: string;
  readonly name: string;
  /** Its name and its number, as in the statement. */
  readonly text: string;
  readonly since: number;
}

export const NO_OPERATIONS: Lack = {
  code: 'needs-operations',
  reason: 'it declares no operations',
};

/** A name matches in any case. */
export function ownOperation(
  { operations = [] }: { readonly operations?: readonly OwnOperation[] },
  name: string,
): OwnOperation | undefined {
  return operations.find((one) => one.name.toLowerCase() === name.toLowerCase());
}
