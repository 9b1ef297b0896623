// A judge runs named trials on a copy of a library, with any of its bugs switched on.

import type { BugsOn } from './switches.ts';

export interface Failure {
  /** The same for all failures of one kind. */
  readonly signature: string;
  /** What broke, in a word or two. */
  readonly property: string;
  readonly message: string;
  /** Whether it is on the library's list of known bugs. */
  readonly isKnown: boolean;
}

export interface Attempt {
  readonly failure?: Failure | undefined;
  /** The bugs that made a difference, or would have. */
  readonly struck: readonly string[];
  /** Cheap trials are repeated first. Without it, they keep their order. */
  readonly cost?: number;
}

/** The suite, the random runs, or a library's own tests. */
export interface Judge extends Disposable {
  /** The names of its scenarios, runs or tests. */
  readonly trials: readonly string[];
  /** How many attempts can be under way. */
  readonly width: number;
  /** How often a failure must come again, each time after a pass without the bug. */
  readonly repeats: number;
  attempt(trial: string, bugs?: BugsOn): Promise<Attempt>;
}
