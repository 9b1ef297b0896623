// Where the host or the mirror answers in the place of a library. A line of a test that depends on such
// an answer gets a note. docs/reference/protocol.md has the list.

import type { LogIndex } from '../../core/index.ts';

/** How the mirror of a node differs from what its library has reported. */
export interface StandIns {
  /** The library's own commit index, if the mirror has another. */
  readonly commitIndex: LogIndex | undefined;
  /** Where the mirror has its configuration from, if not from an entry that the library has just reported. */
  readonly members: 'disk' | 'snapshot' | 'truncation' | undefined;
  /** Why the library's log begins at another entry than the mirror's. */
  readonly logStart: 'restart' | 'compaction' | 'covered-write' | undefined;
  /** Whether the host has kept a wiped node from campaigning, and still would. */
  readonly isHeldBack: boolean;
  /** Whether its silence has counted as the rejection of a vote. */
  readonly hasGuessedRejection: boolean;
  /** The library's words, if it has rejected the last order to step down. */
  readonly refusedStepDown: string | undefined;
}

/** The host has rejected a request by itself, or has chosen the error for the library's `words`. */
type RefusalOrigin = { readonly because: string } | { readonly words: string };

/** A symbol stays in a copy of a refusal, and out of traces and reports. */
const ORIGIN = Symbol('origin');

/** Marks a refusal that did not come from the library. */
export function byHost<const Refusal extends object>(refusal: Refusal, because: string): Refusal {
  return { ...refusal, [ORIGIN]: { because } };
}

/** Marks a refusal of the library whose error was inferred from the node's state. */
export function namedByHost<Refusal extends object>(refusal: Refusal, words: string): Refusal {
  return { ...refusal, [ORIGIN]: { words } };
}

export function originOfRefusal(refusal: object): RefusalOrigin | undefined {
  return (refusal as { readonly [ORIGIN]?: RefusalOrigin })[ORIGIN];
}
