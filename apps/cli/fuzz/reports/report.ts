// What a fuzz session reports, in this order: how it begins, what was saved before, new ways to fail as they are found, the
// bugs, the coverage, and the end. Here as JSON lines for programs.

import { bugKeyOfSymptom } from '../../../../sim/index.ts';
import type { Engine } from '../../../system/engine-loader.ts';
import type { ExitStatus } from '../../../system/exit.ts';
import type { SavedBug } from '../../../system/failures/triage.ts';
import { type Host, writeJson } from '../../../system/host.ts';
import type { Account } from '../../report/account.ts';
import type { CommonCause } from '../../report/common-cause.ts';
import { reporterOn } from '../../report/create.ts';
import type { MissingCoverage } from '../coverage.ts';
import type { FuzzOptions } from '../options.ts';
import type { SavedRecheck } from '../saved/recheck-saved.ts';
import type { SavedOutcome, SavedRun } from '../saved/saved.ts';
import type { DifferentRun, FailedRun, FuzzSession, Totals } from '../schemas.ts';
import { hashText } from '../totals.ts';
import type { Moments, SkippedTest } from '../variants/moments.ts';
import { OLD_FIELDS } from './old-fields.ts';
import { subjectName } from './subject-name.ts';

/** How a fuzz session begins. */
export interface FuzzSessionHead extends FuzzOptions {
  readonly session: FuzzSession;
  /** Runs that were made before an interruption. */
  readonly resumed: number;
  /** Why it does not continue a similar fuzz session. */
  readonly warnings: readonly string[];
  /** For `merge`: how many shards the fuzz session has. */
  readonly merged?: number;
  /** If it repeats tests: those that it cannot repeat. */
  readonly skippedTests?: readonly SkippedTest[] | undefined;
}

/** A bug, and where to find it. */
export interface BugReport extends SavedBug {
  readonly signature: string;
  /** See `bugKeyOfSymptom`. */
  readonly key: string;
  /** How many runs failed by it. */
  readonly runs: number;
  /** The number of the first of them. */
  readonly firstRun: number;
  /** The numbers of the first few. */
  readonly indexes: readonly number[];
  readonly smallest: FailedRun;
  /** A file of an earlier fuzz session that fails in the same way. */
  readonly known: string | null;
  /** What its smallest scenario came to. */
  readonly outcome: SavedOutcome | null;
}

/** How a fuzz session ended. */
export interface FuzzSessionSummary extends Account {
  readonly session: FuzzSession;
  /** The command that goes on with it. */
  readonly command: string;
  readonly totals: Totals;
  /** Present if it repeats tests. */
  readonly moments?: Moments | undefined;
  readonly bugs: number;
  /** Saved files that still fail. */
  readonly savedFailing: number;
  readonly different: number;
  readonly interrupted: boolean;
  /** Runs that this command made, and the milliseconds that they took. */
  readonly runsHere: number;
  readonly searchMilliseconds: number;
  /** With saved scenarios, shrinking and the search for causes. */
  readonly milliseconds: number;
  readonly status: ExitStatus;
  /** The file of a shard that has ended. */
  readonly shardFile?: string | undefined;
  /** The `index.html` of `--html`. */
  readonly overview?: string | undefined;
}

/** Writes a fuzz session down. */
export interface FuzzReporter {
  /** Whether it prints each block as it comes. */
  readonly streams?: true;
  begin(head: FuzzSessionHead): void;
  saved(file: string, run: SavedRun): void;
  /** Before the search, when all saved files have run. */
  savedDone?(): void;
  /** After the search, for a saved failure that no longer fails on its own seed. */
  rechecked?(saved: SavedOutcome, answer: SavedRecheck): void;
  /** The first run of a bug. */
  failed?(run: FailedRun): void;
  differed(ticket: string, run: DifferentRun): void;
  /** A worker of the queue came or went. People read that on standard error. */
  worker?(event: { change: string; name: string; jobs: number; workers: number }): void;
  /** Before the bugs. The summary has it, too. */
  commonCause?(cause: CommonCause): void;
  /** Bugs that share a block, the smallest first. Blocks come worst first, each as soon as those before it have come. */
  block?(reports: readonly BugReport[]): void;
  /** A bug is ready, but its block must wait for others. */
  waiting?(report: BugReport): void;
  /** Each bug once more, when all are ready, in the order of their smallest runs. */
  bug?(report: BugReport): void;
  coverage(totals: Totals, uncovered: MissingCoverage): void;
  end(summary: FuzzSessionSummary): void;
}

/** JSON lines for programs. */
export function jsonReporter(engine: Engine, { out, codeChanged }: Host): FuzzReporter {
  const line = (value: object): void => writeJson(out, value);
  const tests = reporterOn(out, 'json', engine);
  return {
    begin: ({ session, runs, timeMs, jobs, out: folder, resumed, warnings, ...head }) => {
      // JSON has no Infinity: what has no bound is null.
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
        ...OLD_FIELDS.campaign(head),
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
    failed: (run) => line({ type: 'run', ...withoutPlan(run), key: bugKeyOfSymptom(run) }),
    differed: (ticket, { index, difference }) =>
      line({ type: 'difference', ticket, index, ...difference }),
    worker: (event) => line({ type: 'worker', ...event }),
    bug: ({ outcome, smallest, signature, runs, plan, shrunk, known, key, problem, indexes }) => {
      line({
        type: 'bug',
        level: smallest.level ?? outcome?.result.failure?.level,
        evidence: smallest.evidence ?? outcome?.result.failure?.evidence,
        ...{ signature, runs, plan, shrunk, known },
        smallest: withoutPlan(smallest),
        ...{ key, problem, indexes },
      });
      if (outcome !== null) tests.tested(outcome);
    },
    coverage: ({ coverage, faults }, { missing, missingFaults, reason }) => {
      const isRequired = reason === null;
      line({
        type: 'coverage',
        ...coverage,
        faults,
        missing,
        missingFaults,
        isRequired,
        ...OLD_FIELDS.coverage(faults, missingFaults),
      });
    },
    end: ({ session, totals, ...rest }) => {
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
        hash: hashText(totals),
        ...rest,
        ...OLD_FIELDS.summary,
        raft: subjectName(session),
      });
    },
  };
}

function withoutPlan({ plan: _plan, ...rest }: FailedRun): object {
  return rest;
}
