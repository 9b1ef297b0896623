// The data with which a command's report describes its list of known bugs.

import type { InexactPanicMatch } from '../../../sim/index.ts';
import type { RecheckCounts } from '../failures/recheck.ts';
import type { SignatureRates } from './format.ts';
import type { SignatureRateRise } from './rates.ts';

export interface KnownBugSummary extends KnownListUpdate {
  readonly file: string;
  /** The format version of the list of known bugs. Absent in shard files from Whitewater 0.6.0. */
  readonly version?: number;
  /** The known bugs that some run showed, each with its index in the list. */
  readonly seen: readonly {
    readonly entry: number;
    readonly reason: string;
    readonly runs: number;
  }[];
  /**
   * Panics that were accepted as a known bug although their message or function differs from the
   * list's. Absent if there are none.
   */
  readonly inexact?: readonly (InexactPanicMatch & { readonly reason: string })[];
  /** The cases of known bugs that their scenarios no longer reproduce. */
  readonly stale: readonly UnreproducedKnownCase[];
  readonly fixed?: readonly FixedKnownBug[];
  /**
   * The known bugs that their scenarios reproduce only after a change: another seed, an added
   * fault, a mutation or random faults. Absent if there are none.
   */
  readonly unfixed?: readonly UnresolvedKnownBug[];
  /**
   * The known bugs that no run has shown, and that are not known to be fixed. Absent if there are
   * none.
   */
  readonly undecided?: readonly UnresolvedKnownBug[];
  /** For a fuzz session: the rates of known bugs that were recorded for its edition and options. */
  readonly rates?: SignatureRates;
  /**
   * Why no recorded rates apply to a fuzz session. `ratesCommand` is the command that records them.
   */
  readonly whyUnrated?: string;
  readonly ratesCommand?: string;
  /**
   * The signatures of known bugs that were far more frequent than their recorded rates. That fails
   * the fuzz session, unless the session has recorded new rates. Absent if there are none.
   */
  readonly risen?: readonly RateRiseWithExample[];
}

/** What `--update-known` has done. */
export interface KnownListUpdate {
  /**
   * `added` counts the cases that the update has added to the list. `named` counts, for each known
   * bug, the tests in which the bug is newly accepted.
   */
  readonly added?: number;
  readonly named?: readonly { readonly reason: string; readonly tests: number }[];
  /**
   * Set if `--update-known` has converted the list to a newer format without running the whole
   * suite. The new format must name each test of the suite that shows a known bug.
   */
  readonly needsSuite?: true;
  /**
   * For a fuzz session: from how many runs it recorded rates, and which rates rose. Otherwise
   * `whyUnrecorded` says why it recorded none.
   */
  readonly recorded?: { readonly runs: number; readonly raised: readonly SignatureRateRise[] };
  readonly whyUnrecorded?: string;
  /** Why `--update-known` has left the list as it was. */
  readonly whyUnchanged?: string;
}

export interface RateRiseWithExample extends SignatureRateRise {
  /** The replay id of the first run with that signature. */
  readonly ticket: string;
  /**
   * The command that runs the saved `example`, or else replays the first run with this signature.
   */
  readonly command: string;
  /**
   * A run that shows the signature, saved as a scenario. `statements` is empty if it was not
   * shrunk. Absent if the command could not run the implementation.
   */
  readonly example?: {
    readonly file: string;
    readonly message: string;
    readonly statements: readonly string[];
  };
}

export interface UnreproducedKnownCase {
  readonly entry?: number;
  readonly reason: string;
  readonly finding: string;
  readonly scenario: string;
  /**
   * What the known bug's scenario does now instead of reproducing the bug, such as `it passes now`.
   */
  readonly problem: string;
  readonly passes?: boolean;
  /** Whether `--update-known` has taken the case off the list. */
  readonly removed: boolean;
  /** Present if the case still accepts failures, because its bug as a whole is not fixed. */
  readonly counts?: true;
}

export interface UnresolvedKnownBug {
  readonly entry: number;
  /** The entry's title, or else its reason. */
  readonly reason: string;
  /** Why the known bug cannot be called fixed. */
  readonly why: string;
  /**
   * The command that shows the bug, or would help to decide whether it is fixed. A shard's file
   * does not store the command, because it names a program to run.
   */
  readonly command?: string;
}

export interface FixedKnownBug {
  readonly entry: number;
  /** The entry's title, or else its reason. */
  readonly reason: string;
  /**
   * How many cases the fixed bug has. `remaining` counts those that still fail, and is 0 except in
   * shard files from Whitewater 0.7.0, in which a bug could be partly fixed.
   */
  readonly cases: number;
  readonly remaining: number;
  /** Counts of the runs that showed the fix. Absent in shard files from before Whitewater 0.9.0. */
  readonly checked?: RecheckCounts;
}
