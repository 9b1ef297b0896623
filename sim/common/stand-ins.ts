// Records where Whitewater, as host or mirror, supplied a value or an answer instead of the library. A
// statement that depends on such a stand-in gets a note. docs/reference/protocol.md lists them.

import type { Configuration, LogIndex } from '../../core/index.ts';

/** How the mirror of a node differs from what its library has reported. */
export interface StandIns {
  /** The library's own commit index, if the mirror's differs. */
  readonly commitIndex: LogIndex | undefined;
  /** The source of the mirror's configuration, unless a new entry or the node's status has shown it. */
  readonly members: 'disk' | 'snapshot' | 'truncation' | undefined;
  /** The configuration in the node's status, if that has one. */
  readonly reportedMembers: Configuration | undefined;
  /** Why the library's log begins at another entry than the mirror's. */
  readonly logStart: 'restart' | 'compaction' | 'covered-write' | undefined;
  /** Whether the host has kept a wiped node from campaigning, and still would. */
  readonly isHeldBack: boolean;
  /** The library's error message, if it rejected the last request to step down. */
  readonly refusedStepDown: string | undefined;
}

/**
 * The host's part in a rejection. `because`: the host rejected the request itself. `words`: the library
 * rejected it with this message, and the host chose the error code.
 */
type RefusalOrigin = { readonly because: string } | { readonly words: string };

/**
 * The key for a rejection's origin. A symbol survives an object spread, but stays out of traces and JSON
 * reports.
 */
const REJECTION_ORIGIN = Symbol('origin');

/** Marks a rejection as made by the host, not by the library. */
export function markRejectedByHost<const Refusal extends object>(
  refusal: Refusal,
  because: string,
): Refusal {
  return { ...refusal, [REJECTION_ORIGIN]: { because } };
}

/** Marks a rejection by the library whose error code the host inferred from the node's state. */
export function markErrorInferredByHost<Refusal extends object>(
  refusal: Refusal,
  words: string,
): Refusal {
  return { ...refusal, [REJECTION_ORIGIN]: { words } };
}

export function originOfRefusal(refusal: object): RefusalOrigin | undefined {
  return (refusal as { readonly [REJECTION_ORIGIN]?: RefusalOrigin })[REJECTION_ORIGIN];
}
