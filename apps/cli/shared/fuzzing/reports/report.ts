// The reporter interface of a fuzz session, and its implementation as JSON lines. Events come in
// this order: the start, the earlier saved scenarios, each new failure as it is found, the bugs,
// the coverage, and the end.

import { bugKeyOfSymptom } from '../../../../../sim/index.ts';
import type { ExitStatus } from '../../../../system/common/exit.ts';
import type { SavedBug } from '../../../../bugs/failures/triage.ts';
import { type CommandHost, type CommandOutput, writeJson } from '../../../../system/common/host.ts';
import type { ResultCaveats } from '../../report/account.ts';
import type { CommonCause } from '../../report/common-cause.ts';
import { createJsonReporter } from '../../report/json.ts';
import type { MissingCoverage } from '../coverage.ts';
import type { FuzzOptions } from '../options.ts';
import type { SavedBugVerdict } from '../saved/recheck-saved.ts';
import type { SavedTestOutcome, SavedFileResult } from '../saved/saved.ts';
import type {
  NondeterministicRun,
  FailedRun,
  FuzzSession,
  FuzzTotals,
} from '../../session/schemas.ts';
import { sessionHashText } from '../../session/totals.ts';
import type { InjectionPointCounts, SkippedTest } from '../injection-points.ts';
import { testedRaftName } from './subject-name.ts';

/** What a reporter is told when a fuzz session begins. */
export interface FuzzSessionStartInfo extends FuzzOptions {
  readonly session: FuzzSession;
  /** How many runs were made before an interruption. */
  readonly resumed: number;
  /** A warning for each similar unfinished session in the folder that is not being resumed. */
  readonly warnings: readonly string[];
  /** For `merge`: how many shards the fuzz session has. */
  readonly merged?: number;
  /** The tests that `fuzz FILE` had to skip. Absent in a random session. */
  readonly skippedTests?: readonly SkippedTest[] | undefined;
}

/** What reporters are told about one bug: its signature, its failed runs and its saved files. */
export interface BugReport extends SavedBug {
  readonly signature: string;
  /** The name of the bug in files and reports, from `bugKeyOfSymptom`. */
  readonly key: string;
  /** How many runs failed with this bug. */
  readonly runs: number;
  /** The index of the first run that failed with this bug. */
  readonly firstRun: number;
  /** The indexes of the first few runs that failed with this bug. */
  readonly indexes: readonly number[];
  readonly smallest: FailedRun;
  /** A file of an earlier fuzz session that fails in the same way. */
  readonly known: string | null;
  /** The result of running the bug's smallest scenario. */
  readonly outcome: SavedTestOutcome | null;
}

/** How a fuzz session ended. */
export interface FuzzSessionSummary extends ResultCaveats {
  readonly session: FuzzSession;
  /** The command that resumes the session. */
  readonly command: string;
  readonly totals: FuzzTotals;
  /** For `fuzz FILE`: how many of the tests' fault injection points were tried, out of how many. */
  readonly injectionPoints?: InjectionPointCounts | undefined;
  readonly bugs: number;
  /** The index of the run that found the last new bug. Absent without a bug. */
  readonly lastNewBugRun?: number | undefined;
  /** How many saved files still fail. */
  readonly savedFailing: number;
  /** How many runs were reported as not deterministic. */
  readonly different: number;
  readonly interrupted: boolean;
  /** The number of runs that this command made, not counting those from before a resumption. */
  readonly runsHere: number;
  readonly searchMilliseconds: number;
  /** The total time, including saved scenarios, shrinking and the search for causes. */
  readonly milliseconds: number;
  readonly status: ExitStatus;
  /** For a finished shard: the file with its results, which `merge` reads. */
  readonly shardFile?: string | undefined;
  /** With `--html`: the path of the overview page. */
  readonly overview?: string | undefined;
}

/** Receives the events of a fuzz session. The reporter of one format may leave out some. */
export interface FuzzReporter {
  begin(head: FuzzSessionStartInfo): void;
  saved(file: string, run: SavedFileResult): void;
  /** Called when all saved files have run, before the session's own runs. */
  savedDone(): void;
  /**
   * Called after the runs, for each saved failure that now passes with its saved seed. `answer`
   * says whether the bug is fixed.
   */
  rechecked(saved: SavedTestOutcome, answer: SavedBugVerdict): void;
  /** Called with the first failed run of each bug. */
  failed(run: FailedRun): void;
  differed(replayId: string, run: NondeterministicRun): void;
  /** Called when a queue worker joins or leaves. A message on standard error says so too. */
  worker(event: { change: string; name: string; jobs: number; workers: number }): void;
  /** Called before the bugs are reported, if many failures share one cause. */
  commonCause(cause: CommonCause): void;
  /**
   * Called with a group of bugs that violate the same rule and need the same cluster options, the
   * smallest bug first. Groups come worst first, each as soon as it and all earlier groups are
   * ready.
   */
  block(reports: readonly BugReport[]): void;
  /** Called when a bug is shrunk, but cannot be reported until other bugs are shrunk too. */
  waiting(report: BugReport): void;
  /** Called again for each bug when all are ready, in the order of their smallest runs. */
  bug(report: BugReport): void;
  coverage(totals: FuzzTotals, uncovered: MissingCoverage): void;
  end(summary: FuzzSessionSummary): void;
}

/** The reporter of `fuzz --json`, which writes one JSON object per line. */
export function jsonReporter(
  out: CommandOutput,
  codeChanged: CommandHost['codeChanged'],
): Partial<FuzzReporter> {
  const line = (value: object): void => writeJson(out, value);
  const tests = createJsonReporter(out);
  return {
    begin: ({ session, runs, timeMs, jobs, out: folder, resumed, warnings, ...head }) => {
      // JSON has no Infinity, so a missing limit is written as null.
      line({
        type: 'campaign',
        ...session,
        runs,
        milliseconds: timeMs,
        jobs: (head.merged ?? head.queue) === undefined ? jobs : null,
        queue: head.queue?.shown,
        shard: head.shard && { ...head.shard, ...head.range },
        merged: head.merged,
        skippedTests: head.skippedTests,
        out: folder,
        resumed,
        warnings,
      });
    },
    saved: (file, run) => {
      if (run.kind === 'unreadable') return line({ type: 'saved', file, problem: run.problem });
      line({ type: 'saved', file, verdicts: run.outcomes.map(({ result }) => result.verdict) });
      run.outcomes.forEach((outcome) => tests.tested(outcome));
    },
    rechecked: ({ test: { file } }, recheck) => {
      const shown = recheck.answer === 'still-fails' ? recheck.shown : undefined;
      const reason = recheck.answer === 'cannot-tell' ? recheck.reason : undefined;
      const by = { scenario: shown?.scenario, seed: shown?.result.seed };
      const checked = recheck.answer === 'fixed' ? recheck.checked : undefined;
      const { answer, command } = recheck;
      line({ type: 'recheck', file, answer, reason, ...by, checked, command });
    },
    failed: (run) => line({ type: 'run', ...withoutRecordedRun(run), key: bugKeyOfSymptom(run) }),
    differed: (replayId, { index, difference }) =>
      line({ type: 'difference', ticket: replayId, index, ...difference }),
    worker: (event) => line({ type: 'worker', ...event }),
    bug: ({ outcome, smallest, signature, runs, plan, shrunk, known, key, problem, indexes }) => {
      line({
        type: 'bug',
        level: smallest.level ?? outcome?.result.failure?.level,
        evidence: smallest.evidence ?? outcome?.result.failure?.evidence,
        ...{ signature, runs, plan, shrunk, known },
        smallest: withoutRecordedRun(smallest),
        ...{ key, problem, indexes },
      });
      if (outcome !== null) tests.tested(outcome);
    },
    coverage: ({ coverage, faults }, { missing, missingFaults, reason }) => {
      const isRequired = reason === null;
      line({ type: 'coverage', ...coverage, faults, missing, missingFaults, isRequired });
    },
    end: ({ session, totals, injectionPoints, ...rest }) => {
      const { runs, ticks, failed, skipped, accepted, continued } = totals;
      line({
        type: 'summary',
        codeChanged: codeChanged?.(),
        runs,
        ticks,
        failed,
        skipped,
        accepted,
        continued,
        activity: totals.activity,
        hash: sessionHashText(totals),
        ...rest,
        moments: injectionPoints,
        raft: testedRaftName(session),
      });
    },
  };
}

function withoutRecordedRun({ plan: _plan, ...rest }: FailedRun): object {
  return rest;
}
