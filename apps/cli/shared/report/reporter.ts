// The `Reporter` interface, and the data that reporters receive. The calls come in this order: one
// `begin`, then files and tests as they finish, then one `end`, even after an interruption.

import type { ParsedFile, TestResult, Verdict } from '../../../../dsl/index.ts';
import type {
  Implementation,
  Level,
  RequestPath,
  Stage,
  TraceEvent,
} from '../../../../sim/index.ts';
import type { SourceFileChange } from '../../../system/common/host.ts';
import { EXIT_STATUS, type ExitStatus } from '../../../system/common/exit.ts';
import type { KnownBugMatchWithTitles } from '../../../bugs/known/list.ts';
import { SEVERITY_NAMES, type TraceStart } from '../../../../sim/view/index.ts';
import type { Replay } from '../../../command-line/index.ts';
import type { SeedRange } from '../common/run-options.ts';
import type { ResultCaveats } from './account.ts';

/** The facts about a command that are known before its first test runs. */
export interface RunHeader {
  readonly files: number;
  /** The seed for tests without a `seed` line. */
  readonly seed: string;
  /** Whether the seed came from `--seed random`, so that the report must name it. */
  readonly drawn: boolean;
  /** The library under test, as its adapter declares it. Absent for the built-in Raft. */
  readonly implementation?: Implementation | undefined;
  /** The name of the service that the nodes run. */
  readonly service?: string | undefined;
  /** The folder of a planted bug. */
  readonly bug?: string | undefined;
  /** The value of `--stage`. A test can declare an earlier stage. */
  readonly stage?: Stage | undefined;
}

/** How two runs of one test with the same seed differ. Such nondeterminism is an internal error. */
export interface RunDivergence {
  /** One sentence that says where the runs diverge. */
  readonly message: string;
  readonly first: string;
  readonly second: string;
}

/** A finished test. */
export interface TestOutcome {
  readonly result: TestResult;
  readonly replay: Replay;
  /** Reasons why this run may differ from the run that its replay id names. */
  readonly warnings?: readonly string[];
  /**
   * The files of the code under test that changed during the command. Only `replay` sets this
   * field, because the other commands report such changes in their summaries.
   */
  readonly codeChanged?: readonly SourceFileChange[] | undefined;
  /** The text of the test's file and of all files that it imports with `use`, by path. */
  readonly sources: ReadonlyMap<string, string>;
  readonly difference?: RunDivergence | undefined;
  /** With `--request`: the steps that the named client request went through. */
  readonly path?: RequestPath | undefined;
  /**
   * With `--seeds`: the seeds that ran, and how many passed. If a seed failed, `result` is that
   * seed's result.
   */
  readonly seeds?: SeedRange & { readonly passed: number };
  readonly shrunk?: ShrunkFailure | undefined;
  /** With `--known`: how the result matches the list of known bugs. */
  readonly known?: KnownBugMatchWithTitles | undefined;
  readonly suite?: SuiteTestLocation | undefined;
  /** For a test that did not pass: a key that is equal for all tests with the same cause. */
  readonly group?: string | undefined;
  /** For a test that did not pass: its statements up to the failure. */
  readonly statements?: readonly string[];
  /**
   * Whether this is the suite's first failure or a later one. Set only when a whole server is
   * tested, because then only the first failure gets a search for its cause.
   */
  readonly turn?: 'first' | 'later' | undefined;
  /**
   * In the text report: the other tests that failed in the same way, and get no report themselves.
   */
  readonly sameCause?: readonly TestOutcome[];
}

/** The location of a test in the suite, independent of where the package is installed. */
export interface SuiteTestLocation {
  readonly topic: string;
  /** The file's path below `scenarios`, such as `commit/figure-8.raft`. */
  readonly scenario: string;
  /** The section of the Raft paper or thesis that the test covers. */
  readonly source: string | undefined;
}

export type TopicResultCounts = { readonly topic: string } & Readonly<
  Record<'passed' | 'failed' | 'known' | 'inconclusive' | 'skipped', number>
>;

export interface SuiteSummary {
  readonly topics: readonly TopicResultCounts[];
  readonly failures: readonly (SuiteTestLocation & {
    readonly test: string;
    readonly level: Level | undefined;
    /** Whether the test failed only because a setup statement failed. */
    readonly inconclusive?: true;
  })[];
  /** The inconclusive tests that do not count as failures, each with its failed setup statement. */
  readonly inconclusive: readonly (SuiteTestLocation & {
    readonly test: string;
    readonly line: number;
    readonly statement: string;
  })[];
  /**
   * The tests that count as passed although an `aim for` line timed out before its state was
   * reached, with a remark on each such line.
   */
  readonly missedAims: readonly (SuiteTestLocation & {
    readonly test: string;
    readonly remarks: readonly string[];
  })[];
  /** The protocol cases that the suite reached. Present only with `--coverage`. */
  readonly cases?: ProtocolCaseCoverage;
  /**
   * For each feature that the adapter lacks: how many skipped `tests` need it, and how many would
   * run if only this feature were added (`unlocks`). Sorted by `unlocks`, largest first.
   */
  readonly lacks: readonly {
    readonly code: string;
    readonly reason: string;
    readonly tests: number;
    readonly unlocks: number;
  }[];
}

/** Which cases of the protocol the nodes reached during the suite, and which they missed. */
export interface ProtocolCaseCoverage {
  readonly reached: number;
  readonly missed: readonly {
    readonly id: string;
    readonly sentence: string;
    readonly source: string;
  }[];
  /**
   * How many more cases of the protocol cannot be reached, because they need a capability or node
   * state that the adapter does not provide.
   */
  readonly unsupported: number;
}

/** The smallest test that the shrinker found for a failure. */
export interface ShrunkFailure {
  /** The number of statements `before` and `after` shrinking. */
  readonly before: number;
  readonly after: number;
  readonly text: string;
  /** The saved `file` and the `command` that runs it, or the `problem` that prevented saving. */
  readonly file?: string;
  readonly command?: string;
  readonly problem?: string;
}

/** The totals of a `run` or `suite` command. */
export interface RunSummary extends ResultCaveats {
  /** The number of tests that failed only by known bugs. They are not counted in `verdicts`. */
  readonly accepted: number;
  /**
   * In the suite: the number of inconclusive tests that are not failures. Not counted in
   * `verdicts`.
   */
  readonly inconclusive?: number;
  readonly verdicts: Readonly<Record<Verdict, number>>;
  readonly files: number;
  /** Files that could not be read or had errors. */
  readonly badFiles: number;
  /** The number of tests whose two runs differed under `--check-determinism`. */
  readonly different: number;
  /** Whether every test was run twice, for `--check-determinism`. */
  readonly runTwice: boolean;
  /**
   * The number of tests that did not run in files already begun, because the command ended early.
   */
  readonly notRun: number;
  /** Files that were not begun, because the run ended early. */
  readonly filesNotReached: number;
  readonly interrupted: boolean;
  /** The files in which `--update` rewrote the expected output of `show` statements. */
  readonly updated: readonly string[];
  /**
   * With `--seeds`: the range of seeds, the number of `runs`, and the number of tests that ran only
   * once (`pinned`) because they have a `seed` line.
   */
  readonly seeds?: SeedRange & { readonly runs: number; readonly pinned: number };
  readonly suite?: SuiteSummary | undefined;
  readonly milliseconds: number;
  readonly status: ExitStatus;
}

/** A parsed scenario file's path, sources, and errors and warnings. */
export type FileWithDiagnostics = Pick<ParsedFile, 'path' | 'diagnostics' | 'sources'>;

/** Writes the report of a run. */
export interface Reporter {
  begin(header: RunHeader): void;
  /** Called for a file that cannot be read. */
  unreadable(file: string, problem: string): void;
  /**
   * Called for a file with errors or warnings. `refusals` say why a `use` line may not read a file.
   */
  diagnosed(parsed: FileWithDiagnostics, refusals: readonly string[]): void;
  /**
   * Called with each batch of trace events, which may be empty. `test` is the same object for all
   * batches of one test.
   */
  traced(test: TraceStart, events: readonly TraceEvent[]): void;
  /**
   * Called for a failure before the search for its cause. `tested` follows, perhaps after other
   * tests.
   */
  failing?(outcome: TestOutcome): void;
  tested(outcome: TestOutcome): void;
  end(summary: RunSummary): void;
}

/** A result that is not that of one test, such as a whole fuzz session or a finding of `lab`. */
export interface CheckResult {
  /** What a test's file is to a test: the name under which similar results are listed. */
  readonly group: string;
  readonly name: string;
  readonly outcome: 'passed' | 'failure' | 'error' | 'skipped';
  /** What happened, in one line. */
  readonly message: string;
  readonly details?: readonly string[] | undefined;
  /** The file that shows a failure, which names it in a short list. */
  readonly file?: string | undefined;
}

/** The check that stands for a whole search. Its outcome follows from the exit status. */
export interface SearchVerdict extends Omit<CheckResult, 'outcome'> {
  /** The headline of a report, with its mark. */
  readonly title: string;
  /** What a reader must know besides the message, as lines. */
  readonly notes: readonly string[];
}

/** The summary of `fuzz`, `merge` or `lab`, which count runs instead of tests. */
export type SearchSummary = ResultCaveats &
  Pick<RunSummary, 'interrupted' | 'milliseconds' | 'status'> & {
    readonly verdict: SearchVerdict;
    readonly suite?: undefined;
  };

export type CommandSummary = (RunSummary & { readonly verdict?: undefined }) | SearchSummary;

/** The check that stands for a whole command. Undefined if its tests say it all. */
export function checkOfCommand(summary: CommandSummary): CheckResult | undefined {
  const { verdict, status } = summary;
  if (verdict === undefined) return undefined;
  const message = [verdict.message, ...verdict.notes].join(' ');
  return { ...verdict, message, outcome: outcomeOfStatus(status) };
}

function outcomeOfStatus(status: ExitStatus): CheckResult['outcome'] {
  if (status === EXIT_STATUS.ok) return 'passed';
  if (status === EXIT_STATUS.interrupted) return 'skipped';
  return status === EXIT_STATUS.failed ? 'failure' : 'error';
}

/** `raft` names a Raft that this process has not loaded as a library. */
export type CaseHeader = Partial<RunHeader> & { readonly raft?: string | undefined };

/** Writes JUnit, TAP, Markdown or annotations for a CI server. Every command that tests a Raft feeds it. */
export interface CaseReporter extends Reporter {
  begin(header: CaseHeader): void;
  checked(check: CheckResult): void;
  end(summary: CommandSummary): void;
}

/** Whether a test's outcome makes the command fail. */
export function isFailure(outcome: TestOutcome): boolean {
  const { result, difference } = outcome;
  if (difference !== undefined) return true;
  return !['passed', 'skipped'].includes(result.verdict) && !failedOnlyByKnownBug(outcome);
}

/** Whether a test failed, but only by a known bug. */
export function failedOnlyByKnownBug({ known, difference }: TestOutcome): boolean {
  return known?.isAccepted === true && difference === undefined;
}

/** The report's text for a test that failed by a known bug. */
export function knownBugText({ known, result }: TestOutcome): string {
  const level = result.failure?.level;
  const actual = known?.inexact ? `; here, ${known.inexact.message}` : '';
  return `known ${level === undefined ? 'finding' : SEVERITY_NAMES[level]}: ${known?.reasons.at(-1) ?? ''}${actual}`;
}

/**
 * A key that identifies a test's run within one command. The key is the same before and after the
 * search for the failure's cause.
 */
export function runKeyOf({ result: { file, line, test, seed } }: TestOutcome): string {
  return JSON.stringify([file, line, test, seed]);
}
