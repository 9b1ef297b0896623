// What an overview shows, as plain data. No text in it is escaped yet.

import type { Situation } from '../../../sim/index.ts';
import type { Account } from '../report/account.ts';

export interface Overview {
  readonly kind: 'run' | 'suite' | 'fuzz';
  /** Whether the command exits with 0. */
  readonly isPassed: boolean;
  /** The result in a few words. */
  readonly title: string;
  /** What was tested, and how. */
  readonly facts: readonly string[];
  readonly command: string;
  /** How the tests or runs ended. */
  readonly counts: readonly Count[];
  /** What went wrong besides the bugs, such as a file with errors. */
  readonly problems: readonly string[];
  readonly bugs: readonly Bug[];
  readonly tests: readonly Test[];
  /** Warnings about lines of scenarios. Those about rules are in the account. */
  readonly warnings: readonly string[];
  readonly account: Account;
  readonly growth?: Growth;
}

export const STATUSES = [
  'failed',
  'passed',
  'known',
  'inconclusive',
  'skipped',
  'interrupted',
] as const;
export type Status = (typeof STATUSES)[number];

export interface Count {
  readonly status: Status;
  readonly count: number;
  readonly label: string;
}

export type Labelled = readonly [label: string, text: string];

/** One way to fail, which several runs or tests may share. */
export interface Bug {
  readonly title: string;
  /** The name of its test. */
  readonly subtitle?: string;
  /** Such as `3 runs`. */
  readonly count: string;
  readonly tags: readonly string[];
  /** What happened, in sentences. */
  readonly story: readonly string[];
  /** Where the scenario is, and whether it was shrunk. */
  readonly caption: string;
  readonly scenario: readonly Line[];
  /** With `--seeds`: the shrunk test. Everything else is about the original. */
  readonly shrunk?: Pick<Bug, 'caption' | 'scenario'>;
  readonly steps: readonly Labelled[];
  /** What only a closer look needs. */
  readonly facts: readonly Labelled[];
  readonly commands: readonly Labelled[];
  /** The file of its viewer. */
  readonly page?: string | undefined;
  /** The rule that it violates. */
  readonly rule?: string | undefined;
  /** The first run of a fuzz session that showed it, from 0. */
  readonly firstRun?: number;
}

/** A line of a scenario. */
export interface Line {
  readonly number: number;
  readonly text: string;
  readonly mark?: string | undefined;
  readonly isFailing?: boolean;
}

export interface Test {
  readonly topic: string;
  readonly name: string;
  /** Its file and line. */
  readonly place: string;
  readonly status: Status;
  /** Why it did not simply pass. */
  readonly note?: string | undefined;
  /** The place of its bug in `Overview.bugs`. */
  readonly bug?: number | undefined;
  readonly page?: string | undefined;
}

/** What the runs of a fuzz session found, and when. */
export interface Growth {
  /** The number of the first run, which is 0 except in a shard. */
  readonly from: number;
  readonly runs: number;
  /** The coverage points that the implementation can reach. */
  readonly points: readonly Situation[];
  /** By coverage point: the first run that reached it. Undefined unless all runs recorded that. */
  readonly firstReached: Readonly<Partial<Record<string, number>>> | undefined;
}
