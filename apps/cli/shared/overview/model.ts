// The content of the HTML overview of a command's results, as plain data. No text in it is escaped
// yet.

import type { Situation } from '../../../../sim/index.ts';
import type { ResultCaveats } from '../report/account.ts';

export interface Overview {
  readonly kind: 'run' | 'suite' | 'fuzz';
  /** Whether the command exits with 0. */
  readonly isPassed: boolean;
  /** The result in a few words. */
  readonly title: string;
  /** Short phrases for the page's header, such as the Raft's name, the seed and the edition. */
  readonly facts: readonly string[];
  readonly command: string;
  /** The number of tests or runs with each status. */
  readonly counts: readonly StatusCount[];
  /** What went wrong besides the bugs, such as a file with errors. */
  readonly problems: readonly string[];
  readonly bugs: readonly BugCard[];
  readonly tests: readonly TestRow[];
  /** Warnings about scenario lines. Rule warnings are in `account.ruleWarnings`. */
  readonly warnings: readonly string[];
  readonly account: ResultCaveats;
  readonly growth?: DiscoveryProgress;
  readonly service?: ServiceOutcomes | undefined;
}

/** What the commands of a fuzz session have done to a service. */
export interface ServiceOutcomes {
  /** The titles, and then a row for each kind of command. */
  readonly table: readonly (readonly string[])[];
  /** Each `sometimes`, with the number of runs that reached it. */
  readonly sometimes: readonly (readonly [name: string, runs: number])[];
  readonly hints: readonly string[];
}

export const TEST_STATUSES = [
  'failed',
  'passed',
  'known',
  'inconclusive',
  'skipped',
  'interrupted',
] as const;
export type TestStatus = (typeof TEST_STATUSES)[number];

export interface StatusCount {
  readonly status: TestStatus;
  readonly count: number;
  readonly label: string;
}

export type LabelAndText = readonly [label: string, text: string];

/** A distinct failure, which several runs or tests may share. */
export interface BugCard {
  readonly title: string;
  /** The name of the failed test, or the facts that tell a fuzz session's bug from others of its rule. */
  readonly subtitle?: string;
  /** How often the bug occurred, such as `3 runs`. */
  readonly count: string;
  readonly tags: readonly string[];
  /** The sentences that say what happened. */
  readonly story: readonly string[];
  /** The scenario's caption: its location, and whether it was shrunk. */
  readonly caption: string;
  readonly scenario: readonly ScenarioLine[];
  /** With `--seeds`: the shrunk test. The other fields describe the test before shrinking. */
  readonly shrunk?: Pick<BugCard, 'caption' | 'scenario'>;
  readonly steps: readonly LabelAndText[];
  /** Details that are collapsed under "More". */
  readonly facts: readonly LabelAndText[];
  readonly commands: readonly LabelAndText[];
  /** The HTML file of the bug's viewer. */
  readonly page?: string | undefined;
  /** The code of the violated rule. */
  readonly rule?: string | undefined;
  /** The number of the first run of the fuzz session that showed the bug, from 0. */
  readonly firstRun?: number;
}

/** A line of a scenario. */
export interface ScenarioLine {
  readonly number: number;
  readonly text: string;
  readonly mark?: string | undefined;
  readonly isFailing?: boolean;
}

export interface TestRow {
  readonly topic: string;
  readonly name: string;
  /** The test's location, as `FILE:LINE`. */
  readonly place: string;
  readonly status: TestStatus;
  /** Why the test failed, was skipped, or passed with warnings or known bugs. */
  readonly note?: string | undefined;
  /** Whether the test passed, but with warnings or past a known bug. */
  readonly isWarned?: boolean;
  /** The offset of the test's bug in `Overview.bugs`. */
  readonly bug?: number | undefined;
  readonly page?: string | undefined;
}

/** The data for the plots: what the runs of a fuzz session found, and when. */
export interface DiscoveryProgress {
  /** The number of the first run, which is 0 except in a shard. */
  readonly from: number;
  readonly runs: number;
  /** The coverage points that the implementation can reach. */
  readonly points: readonly Situation[];
  /**
   * The number of the first run that reached each coverage point. Undefined if some runs did not
   * record their coverage points.
   */
  readonly firstReached: Readonly<Partial<Record<string, number>>> | undefined;
}
