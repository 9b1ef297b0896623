// What a command has to say about its list of known bugs. Plain data.

import type { InexactPanicMatch } from '../../../sim/index.ts';
import type { RecheckCounts } from '../failures/recheck.ts';
import type { Rates } from './format.ts';
import type { RateRise } from './rates.ts';

export interface KnownSummary extends KnownListUpdate {
  readonly file: string;
  /** The version of the format. Absent in the shards of 0.6.0. */
  readonly version?: number;
  /** The entries that some run showed, each with its index in the list. */
  readonly seen: readonly {
    readonly entry: number;
    readonly reason: string;
    readonly runs: number;
  }[];
  /** Accepted panics whose message or function is not the listed one. Absent if there are none. */
  readonly inexact?: readonly (InexactPanicMatch & { readonly reason: string })[];
  /** The cases whose scenarios were rerun, and no longer show them. */
  readonly stale: readonly StaleCase[];
  readonly fixed?: readonly FixedEntry[];
  /** The entries whose scenarios show them only with another seed, one more fault, an edit or random faults. Absent if there are none. */
  readonly unfixed?: readonly UnresolvedEntry[];
  /** The entries that no run has shown, and that are not known to be fixed. Absent if there are none. */
  readonly undecided?: readonly UnresolvedEntry[];
  /** For a fuzz session: the rates that the list had for its edition and options. */
  readonly rates?: Rates;
  /** Why no rates apply to a fuzz session, and the command that records some. */
  readonly whyUnrated?: string;
  readonly ratesCommand?: string;
  /**
   * The signatures that are far more frequent than their rates. Such a rise fails the session,
   * unless the session has `recorded` new rates. Absent if there are none.
   */
  readonly risen?: readonly ShownRise[];
}

/** What `--update-known` has done. */
export interface KnownListUpdate {
  /** How many cases the update has written, and how many more tests each entry names. */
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
  readonly recorded?: { readonly runs: number; readonly raised: readonly RateRise[] };
  readonly whyUnrecorded?: string;
  /** Why `--update-known` has left the list as it was. */
  readonly whyUnchanged?: string;
}

export interface ShownRise extends RateRise {
  /** The replay id of the first run with that signature. */
  readonly ticket: string;
  /** The command that shows the example, or else that first run. */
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

export interface StaleCase {
  readonly entry?: number;
  readonly reason: string;
  readonly finding: string;
  readonly scenario: string;
  /** What the case's scenario does now, instead of showing the case. */
  readonly problem: string;
  readonly passes?: boolean;
  /** Whether `--update-known` has taken the case off the list. */
  readonly removed: boolean;
  /** Present if the case still accepts failures, because its entry as a whole is not fixed. */
  readonly counts?: true;
}

export interface UnresolvedEntry {
  readonly entry: number;
  /** The entry's title, or else its reason. */
  readonly reason: string;
  /** Why the entry cannot be called fixed. */
  readonly why: string;
  /**
   * The command that shows the bug, or would tell more. A shard's file does not store the command,
   * because it names a program to run.
   */
  readonly command?: string;
}

export interface FixedEntry {
  readonly entry: number;
  /** The entry's title, or else its reason. */
  readonly reason: string;
  /** How many cases the entry has, and how many remain. Cases remain only in shards of 0.7.0, where an entry could be partly fixed. */
  readonly cases: number;
  readonly remaining: number;
  /** The runs that showed the fix. Absent in shards before 0.9.0. */
  readonly checked?: RecheckCounts;
}
