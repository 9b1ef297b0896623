// What a command has to say about its list of known bugs. Plain data.

import type { InexactPanicMatch } from '../../../sim/index.ts';
import type { Checked } from '../failures/recheck.ts';
import type { Rates } from './format.ts';
import type { Rise } from './rates.ts';

export interface KnownSummary extends Update {
  readonly file: string;
  /** The version of the format. Absent in the shards of 0.6.0. */
  readonly version?: number;
  /** The entries that some run showed, each with its place in the list. */
  readonly seen: readonly {
    readonly entry: number;
    readonly reason: string;
    readonly runs: number;
  }[];
  /** Accepted panics whose message or function is not the listed one. Absent if there are none. */
  readonly inexact?: readonly (InexactPanicMatch & { readonly reason: string })[];
  /** Cases that their scenarios no longer show, of those that the command has verified. */
  readonly stale: readonly StaleCase[];
  readonly fixed?: readonly FixedEntry[];
  /** The entries whose scenarios show them only with another seed, one more fault, an edit or random faults. Absent if there are none. */
  readonly unfixed?: readonly OpenEntry[];
  /** The entries that no run has shown, and that are not known to be fixed. Absent if there are none. */
  readonly undecided?: readonly OpenEntry[];
  /** Of a fuzz session: the rates that the list had for its edition and options. */
  readonly rates?: Rates;
  /** Why no rates apply to a fuzz session, and the command that records some. */
  readonly whyUnrated?: string;
  readonly ratesCommand?: string;
  /** The signatures that are far more frequent. Such a rise fails a session that has not `recorded` its rates. Absent if there are none. */
  readonly risen?: readonly ShownRise[];
}

/** What `--update-known` has done. */
export interface Update {
  /** How many cases the update has written, and how many more tests each entry names. */
  readonly added?: number;
  readonly named?: readonly { readonly reason: string; readonly tests: number }[];
  /** Whether `--update-known` has converted the list without a run of the whole suite, whose tests it must name. */
  readonly needsSuite?: true;
  /** In a fuzz session: the runs whose rates it has recorded and the rates that this raised, or why it has not. */
  readonly recorded?: { readonly runs: number; readonly raised: readonly Rise[] };
  readonly whyUnrecorded?: string;
  /** Why `--update-known` has left the list as it was. */
  readonly whyUnchanged?: string;
}

export interface ShownRise extends Rise {
  /** The replay id of the first run with that signature. */
  readonly ticket: string;
  /** Shows the example, or else that run. */
  readonly command: string;
  /** The example run as a scenario, without statements if the run was not shrunk. Absent without the implementation. */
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
  /** What the scenario does instead. */
  readonly problem: string;
  readonly passes?: boolean;
  /** Whether `--update-known` has taken the case off the list. */
  readonly removed: boolean;
  /** Present if the case still accepts failures, because its entry does. */
  readonly counts?: true;
}

export interface OpenEntry {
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
  /** Absent in shards before 0.9.0. */
  readonly checked?: Checked;
}
