// What a run reports. Reporters are called in this order: one `begin`, then files and tests as
// they come, then one `end`, also when the run was interrupted.

import type { ParsedFile, TestResult, Verdict } from '../../../dsl/index.ts';
import type {
  EditionName,
  Implementation,
  Level,
  RequestPath,
  Stage,
  TraceEvent,
} from '../../../sim/index.ts';
import type { Change } from '../../system/code/checksums.ts';
import type { ExitStatus } from '../../system/exit.ts';
import type { KnownMatch } from '../../system/known/list.ts';
import { SEVERITY_NAMES, type Replay, type TraceStart } from '../../../sim/view/index.ts';
import type { SeedRange } from '../run/options.ts';
import type { Account } from './account.ts';

/** What a run is, known before it starts. */
export interface RunHeader {
  readonly files: number;
  /** For tests without a `seed` line. */
  readonly seed: string;
  /** Whether the seed was drawn for this run, so that the report must name it. */
  readonly drawn: boolean;
  /** What is tested, if not the built-in Raft. */
  readonly implementation?: Implementation | undefined;
  /** The folder of a planted bug. */
  readonly bug?: string | undefined;
  /** Of the command. A test can have an earlier one. */
  readonly stage?: Stage | undefined;
}

/** Two runs of one test that differ: our worst failure. */
export interface Difference {
  /** One sentence. */
  readonly message: string;
  readonly first: string;
  readonly second: string;
}

/** A finished test. */
export interface TestOutcome {
  readonly result: TestResult;
  readonly replay: Replay;
  /** Why it may not be the run that its replay id names. */
  readonly warnings?: readonly string[];
  /** For `replay`, which has no summary: the code that changed during the command. */
  readonly codeChanged?: readonly Change[] | undefined;
  /** The text of the test's file and of all it uses, by path. */
  readonly sources: ReadonlyMap<string, string>;
  readonly difference?: Difference | undefined;
  /** The request that was to be followed. */
  readonly path?: RequestPath | undefined;
  /** With `--seeds`: the seeds that ran, and how many passed. The result is that of the last one. */
  readonly seeds?: SeedRange & { readonly passed: number };
  readonly shrunk?: ShrunkFailure | undefined;
  /** With `--known`. */
  readonly known?: KnownMatch | undefined;
  readonly suite?: SuitePlace | undefined;
  /** If it did not pass: the same for all tests that have one cause. */
  readonly group?: string | undefined;
  /** If it did not pass: its statements up to the failure. */
  readonly statements?: readonly string[];
  /** Its place among the failures, if the suite explains only the first. */
  readonly turn?: 'first' | 'later' | undefined;
  /** In a report for people: the other tests of its group, which it stands for. */
  readonly sameCause?: readonly TestOutcome[];
}

/** Where a test stands in the suite, wherever the package is. */
export interface SuitePlace {
  readonly topic: string;
  /** Such as `commit/figure-8.raft`. */
  readonly scenario: string;
  /** Its section of the paper or the thesis. */
  readonly source: string | undefined;
}

export type TopicScore = { readonly topic: string } & Readonly<
  Record<'passed' | 'failed' | 'known' | 'inconclusive' | 'skipped', number>
>;

export interface SuiteSummary {
  readonly topics: readonly TopicScore[];
  readonly failures: readonly (SuitePlace & {
    readonly test: string;
    readonly level: Level | undefined;
    /** Whether it has failed only because a line could not be done. */
    readonly inconclusive?: true;
  })[];
  /** The inconclusive tests that do not fail by that, each with the line that could not be done. */
  readonly inconclusive: readonly (SuitePlace & {
    readonly test: string;
    readonly line: number;
    readonly statement: string;
  })[];
  /** The tests that count as passed although an `aim for` timed out, each with the remarks of those lines. */
  readonly missedAims: readonly (SuitePlace & {
    readonly test: string;
    readonly remarks: readonly string[];
  })[];
  /** Only with `--coverage`. */
  readonly cases?: CaseCoverage;
  /** How many skipped `tests` need a feature, and how many it `unlocks` by itself. The most come first. */
  readonly lacks: readonly {
    readonly code: string;
    readonly reason: string;
    readonly tests: number;
    readonly unlocks: number;
  }[];
}

/** Which cases of the protocol a Raft was in. */
export interface CaseCoverage {
  readonly reached: number;
  readonly missed: readonly {
    readonly id: string;
    readonly sentence: string;
    readonly source: string;
  }[];
  /** How many more cases need a feature or a report that the adapter does not declare. */
  readonly unsupported: number;
}

/** The smallest test found that fails like another one. */
export interface ShrunkFailure {
  /** Statements of the original test and of this one. */
  readonly before: number;
  readonly after: number;
  readonly text: string;
  /** Its file and the command that runs it, or the problem that kept it from being saved. */
  readonly file?: string;
  readonly command?: string;
  readonly problem?: string;
}

/** How many tests ended how, and what else happened. */
export interface RunSummary extends Account {
  /** Tests that failed in a known way. They are not among the verdicts. */
  readonly accepted: number;
  /** In the suite: inconclusive tests that do not fail by that. Nor are they among the verdicts. */
  readonly inconclusive?: number;
  readonly verdicts: Readonly<Record<Verdict, number>>;
  readonly files: number;
  /** Files that could not be read or had errors. */
  readonly badFiles: number;
  /** Tests that gave two different runs. */
  readonly different: number;
  /** Whether every test was run twice, to compare. */
  readonly runTwice: boolean;
  /** Tests left out, of files that were begun, because the run ended early. */
  readonly notRun: number;
  /** Files that were not begun, because the run ended early. */
  readonly filesNotReached: number;
  readonly interrupted: boolean;
  /** Golden lines that `--update` rewrote, by file. */
  readonly updated: readonly string[];
  /** With `--seeds`: the range, all runs, and the tests that ran once because they have a `seed` line. */
  readonly seeds?: SeedRange & { readonly runs: number; readonly pinned: number };
  readonly suite?: SuiteSummary | undefined;
  /** The edition of the tests for which no line, flag or project file names one, if any ran. */
  readonly defaultEdition?: EditionName;
  readonly milliseconds: number;
  readonly status: ExitStatus;
}

/** A file with its diagnostics. */
export type Diagnosed = Pick<ParsedFile, 'path' | 'diagnostics' | 'sources'>;

/** Writes the report of a run. */
export interface Reporter {
  begin(header: RunHeader): void;
  /** A file that cannot be read. */
  unreadable(file: string, problem: string): void;
  /** A file with diagnostics. `refusals` are sentences about files that it may not use. */
  diagnosed(parsed: Diagnosed, refusals: readonly string[]): void;
  /** Further events of the running test, of which there may be none; the same object for all of one test. */
  traced(test: TraceStart, events: readonly TraceEvent[]): void;
  /**
   * A failure whose cause is yet to be searched for. `tested` follows, perhaps after other tests.
   */
  failing?(outcome: TestOutcome): void;
  tested(outcome: TestOutcome): void;
  end(summary: RunSummary): void;
}

/** Whether a test counts against the run. */
export function isFailure(outcome: TestOutcome): boolean {
  const { result, difference } = outcome;
  if (difference !== undefined) return true;
  return !['passed', 'skipped'].includes(result.verdict) && !isAccepted(outcome);
}

/** Whether a test failed, but only in a way that is known. */
export function isAccepted({ known, difference }: TestOutcome): boolean {
  return known?.isAccepted === true && difference === undefined;
}

/** What a report says about such a test. */
export function acceptedText({ known, result }: TestOutcome): string {
  const level = result.failure?.level;
  const actual = known?.inexact ? `; here, ${known.inexact.message}` : '';
  return `known ${level === undefined ? 'finding' : SEVERITY_NAMES[level]}: ${known?.reasons.at(-1) ?? ''}${actual}`;
}

/** Tells the runs of one command apart. It is the same before and after the search for a cause. */
export function runKeyOf({ result: { file, line, test, seed } }: TestOutcome): string {
  return JSON.stringify([file, line, test, seed]);
}
