// What becomes of the errors that a test injects into a node's storage.

import type { FailingAccess, StorageAccess } from '../common/library.ts';

/** The built-in Raft leaves its disk and its state machine to its host, which keeps these flags on the disk. */
export const ERROR_FLAGS = {
  write: 'failsNextSync',
  read: 'failsNextRead',
  save: 'failsNextSave',
  load: 'failsNextLoad',
} as const;

/** Replaced, never changed. */
export interface InjectedErrors {
  /** Those that a library has yet to get. */
  readonly due: readonly FailingAccess[];
  /** Those that the running library's adapter holds. No call takes them back. */
  readonly told: readonly StorageAccess[];
  /** Whether one was raised since the node started. */
  readonly hasRaised: boolean;
  /** How often each kind was raised. */
  readonly raised: Readonly<Record<StorageAccess, number>>;
  /** How often a library gave up, and its adapter did not say after which of several errors. */
  readonly unclearStops: number;
}

export const NO_ERRORS: InjectedErrors = {
  due: [],
  told: [],
  hasRaised: false,
  raised: { write: 0, read: 0, save: 0, load: 0 },
  unclearStops: 0,
};

/** It replaces an earlier error of its kind. */
export function afterInjection(
  errors: InjectedErrors,
  failing: FailingAccess,
  isTold: boolean,
): InjectedErrors {
  const { due, told } = without(errors, failing.access);
  return { ...errors, due: [...due, failing], told: isTold ? [...told, failing.access] : told };
}

/** A node has started with these errors, and has lost all others. */
export function afterBoot(errors: InjectedErrors, due: readonly FailingAccess[]): InjectedErrors {
  if (errors === NO_ERRORS && due.length === 0) return errors;
  return { ...errors, due, told: due.map(({ access }) => access), hasRaised: false };
}

export function counting(errors: InjectedErrors, access: StorageAccess): InjectedErrors {
  return { ...errors, raised: { ...errors.raised, [access]: errors.raised[access] + 1 } };
}

/** A library has got an error. */
export function afterRaising(errors: InjectedErrors, access: StorageAccess): InjectedErrors {
  return { ...counting(without(errors, access), access), hasRaised: true };
}

/** A panic can cost an adapter its report. The errors are spent all the same, or the node would never start again. */
export function afterGivingUp(errors: InjectedErrors): InjectedErrors {
  if (errors.hasRaised) return errors;
  if (errors.told.length === 1) return afterRaising(errors, errors.told[0]);
  return { ...errors, due: [], told: [], unclearStops: errors.unclearStops + 1 };
}

/** A node that starts later does not get this error. The running library keeps it. */
export function afterRepair(errors: InjectedErrors, access: StorageAccess): InjectedErrors {
  return { ...without(errors, access), told: errors.told };
}

function without(errors: InjectedErrors, access: StorageAccess): InjectedErrors {
  const due = errors.due.filter((other) => other.access !== access);
  return { ...errors, due, told: errors.told.filter((other) => other !== access) };
}
