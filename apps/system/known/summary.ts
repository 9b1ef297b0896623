// What a command has to say about its list of known findings. Plain data.

export interface KnownSummary {
  readonly file: string;
  /** That of the format. Absent in the shards of 0.6.0. */
  readonly version?: number;
  /** The entries that some run showed, each with its place in the list. */
  readonly seen: readonly {
    readonly entry: number;
    readonly reason: string;
    readonly runs: number;
  }[];
  /** Cases that their scenarios no longer show, of those that the command has verified. */
  readonly stale: readonly StaleCase[];
  /** The entries with a scenario that passes now. */
  readonly fixed?: readonly FixedEntry[];
  /** With `--update-known`: how many cases it has written, and how many more tests of the suite each entry names. */
  readonly added?: number;
  readonly named?: readonly { readonly reason: string; readonly tests: number }[];
  /** Whether `--update-known` has converted the list without a run of the whole suite, whose tests it must name. */
  readonly needsSuite?: true;
}

export interface StaleCase {
  readonly entry?: number;
  readonly reason: string;
  readonly finding: string;
  readonly scenario: string;
  /** What the scenario does instead. */
  readonly problem: string;
  readonly passes?: boolean;
  /** Whether `--update-known` has taken it off the list. */
  readonly removed: boolean;
}

export interface FixedEntry {
  readonly entry: number;
  /** Its title, or else its reason. */
  readonly reason: string;
  /** How many of its cases have a scenario that passes, and how many are not known to be gone. */
  readonly cases: number;
  readonly remaining: number;
}
