// Tracks the storage errors that a test injects, from their injection until the node hits them.

import type { FailingAccess, StorageAccess } from '../common/library.ts';

/**
 * For each kind of storage access, the flag of `Disk` that makes the next one fail. They serve the built-in
 * Raft, whose host does all storage access.
 */
export const ERROR_FLAGS = {
  write: 'failsNextSync',
  read: 'failsNextRead',
  save: 'failsNextSave',
  load: 'failsNextLoad',
} as const;

/** The injected storage errors of one node. Replaced, never changed. */
export interface InjectedErrors {
  /** The injected errors that the library has not hit yet. */
  readonly due: readonly FailingAccess[];
  /** The errors that the running node's adapter already holds. They cannot be withdrawn. */
  readonly told: readonly StorageAccess[];
  /** Whether the node has hit an injected error since it started. */
  readonly hasRaised: boolean;
  /** How many errors the node has hit, by kind of access. */
  readonly raised: Readonly<Record<StorageAccess, number>>;
  /** How often the library stopped without its adapter saying which of several injected errors it had hit. */
  readonly unclearStops: number;
}

export const NO_ERRORS: InjectedErrors = {
  due: [],
  told: [],
  hasRaised: false,
  raised: { write: 0, read: 0, save: 0, load: 0 },
  unclearStops: 0,
};

/** Adds an injected error, in place of any for the same access. `isTold`: the adapter already holds it. */
export function afterInjection(
  errors: InjectedErrors,
  failing: FailingAccess,
  isTold: boolean,
): InjectedErrors {
  const { due, told } = withoutErrorFor(errors, failing.access);
  return { ...errors, due: [...due, failing], told: isTold ? [...told, failing.access] : told };
}

/** The state after a node starts with the errors `due`. All other pending errors are dropped. */
export function afterBoot(errors: InjectedErrors, due: readonly FailingAccess[]): InjectedErrors {
  if (errors === NO_ERRORS && due.length === 0) return errors;
  return { ...errors, due, told: due.map(({ access }) => access), hasRaised: false };
}

export function withErrorCounted(errors: InjectedErrors, access: StorageAccess): InjectedErrors {
  return { ...errors, raised: { ...errors.raised, [access]: errors.raised[access] + 1 } };
}

/** The state after the library has hit the error for `access`. */
export function afterErrorHit(errors: InjectedErrors, access: StorageAccess): InjectedErrors {
  return { ...withErrorCounted(withoutErrorFor(errors, access), access), hasRaised: true };
}

/** A server's failed system call holds its node up as a failing write does: until its next write. */
export function afterFailedCall(errors: InjectedErrors): InjectedErrors {
  const counted = withErrorCounted(afterInjection(errors, { access: 'write' }, true), 'write');
  return { ...counted, hasRaised: true };
}

/**
 * The state after a library has stopped on a storage error. A panic can keep the adapter from reporting which
 * error was hit. The pending errors are used up anyway, or the node could never start again.
 */
export function afterStopOnError(errors: InjectedErrors): InjectedErrors {
  if (errors.hasRaised) return errors;
  if (errors.told.length === 1) return afterErrorHit(errors, errors.told[0]);
  return { ...errors, due: [], told: [], unclearStops: errors.unclearStops + 1 };
}

/** Withdraws the error for `access` from later starts. A running library will still hit it. */
export function afterRepair(errors: InjectedErrors, access: StorageAccess): InjectedErrors {
  return { ...withoutErrorFor(errors, access), told: errors.told };
}

function withoutErrorFor(errors: InjectedErrors, access: StorageAccess): InjectedErrors {
  const due = errors.due.filter((other) => other.access !== access);
  return { ...errors, due, told: errors.told.filter((other) => other !== access) };
}
