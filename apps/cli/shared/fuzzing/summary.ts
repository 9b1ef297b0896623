// The summary of a range of runs. Threads, shards and queue workers all make summaries with
// `runRangeIsolatingCrashes`, and all are added up with `joinedSummaries`, so a fuzz session has
// the same result wherever its runs are made.

import type { Variant, Variants } from '../../../../fuzz/index.ts';
import { Coverage } from '../../../../sim/index.ts';
import type { ShrinkReply } from '../../../bugs/failures/triage.ts';
import type { TaskOutcome } from '../../../system/workers/index.ts';
import type {
  FuzzSession,
  RunRange,
  RunnerSettings,
  RunRangeSummary,
  FuzzTotals,
} from '../session/schemas.ts';
import { runSpecAt, replayIdAt } from '../session/run-ids.ts';
import {
  bugFromFailedRun,
  digestOfRun,
  passedRunCount,
  EMPTY_TOTALS,
  NO_ACTIVITY,
  sumTotals,
} from '../session/totals.ts';

/** Combines the summaries of two consecutive ranges of runs. */
export function joinedSummaries(first: RunRangeSummary, second: RunRangeSummary): RunRangeSummary {
  return {
    totals: sumTotals(first.totals, second.totals),
    different: [...first.different, ...second.different],
    ...(second.isSilent === true && { isSilent: true }),
  };
}

/**
 * Whether the session ends with this range of runs, because of a failure under `--bail` or an
 * adapter that does not answer.
 */
export function endsSession({ totals, isSilent }: RunRangeSummary, bail: boolean): boolean {
  return isSilent === true || (bail && totals.failed > 0);
}

/**
 * Checks that a summary can be the result of the given range of runs. Returns the contradiction, or
 * undefined if there is none.
 */
export function findSummaryContradiction(
  summary: RunRangeSummary,
  { from, to }: RunRange,
  { campaign: session, bail }: RunnerSettings,
): string | undefined {
  const { runs, failed, bugs, coverage } = summary.totals;
  if (runs === 0 || runs > to - from || (runs < to - from && !endsSession(summary, bail)))
    return `it has ${runs} runs instead of ${to - from}`;
  const byBugs = bugs.reduce((sum, bug) => sum + bug.runs, 0);
  if (passedRunCount(summary.totals) < 0 || byBugs !== failed) return 'its counts do not add up';
  const failing = bugs.flatMap(({ first, smallest }) => [first, smallest]);
  const tallies = Object.values(summary.totals.signatures ?? {});
  if (tallies.some((one) => one.runs > runs) || (summary.totals.moments ?? 0) > runs)
    return 'its counts do not add up';
  if ([...failing, ...summary.different].some(({ index }) => index < from || index >= from + runs))
    return 'it reports a run of another range';
  if (
    failing.some(
      (run) =>
        run.ticket !== replayIdAt(session, run.index, run.hash === NO_HASH ? undefined : run.hash),
    )
  )
    return 'it has a replay id of another fuzz session';
  try {
    if (coverage !== null) Coverage.fromJSON(coverage);
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

/** Stands for the hash of a run that hung, or killed its worker. */
const NO_HASH = '-'.repeat(16);

/** For `fuzz FILE`: gives the test of each run, with its added fault, by the run's index. */
export type FaultedTestSource = Pick<Variants, 'at'>;

export function faultedTestsInRange(
  { from, to }: RunRange,
  source?: FaultedTestSource,
): Variant[] | undefined {
  return source && Array.from({ length: to - from }, (_, offset) => source.at(from + offset));
}

/** Tries once to make a range of runs on a worker. The answer is null if that was interrupted. */
export type TryRunRange = (range: RunRange) => Promise<TaskOutcome<RunRangeSummary | null>>;

/**
 * Makes a range's runs, and returns their summary, or null if interrupted. If a run kills or hangs
 * its worker, the range is bisected until that run is isolated. That run counts as failed.
 */
export async function runRangeIsolatingCrashes(
  range: RunRange,
  search: RunnerSettings,
  attempt: TryRunRange,
  variants?: FaultedTestSource,
): Promise<RunRangeSummary | null> {
  const { from, to } = range;
  const answered = await attempt(range);
  if (answered.kind === 'answer') return answered.answer;
  if (to - from === 1) {
    const totals = totalsOfCrashedRun(search.campaign, from, answered, variants?.at(from));
    return { totals, different: [] };
  }
  const middle = (from + to) >> 1;
  const first = await runRangeIsolatingCrashes({ from, to: middle }, search, attempt, variants);
  if (first === null || endsSession(first, search.bail)) return first;
  const second = await runRangeIsolatingCrashes({ from: middle, to }, search, attempt, variants);
  return second && joinedSummaries(first, second);
}

type WorkerCrashOrHang = Exclude<TaskOutcome<unknown>, { readonly kind: 'answer' }>;

/** Describes a run that hung or killed its worker, as a verb phrase such as `hangs`. */
export function crashOrHangText(answered: WorkerCrashOrHang): string {
  if (answered.kind === 'stuck') return 'hangs';
  return `ends its ${answered.victim ?? 'thread'}: ${answered.error.message}`;
}

export function shrinkResultFromWorker(answered: TaskOutcome<ShrinkReply>): ShrinkReply {
  if (answered.kind === 'answer') return answered.answer;
  return {
    text: null,
    problem: `it was not shrunk, because a candidate ${crashOrHangText(answered)}`,
  };
}

function totalsOfCrashedRun(
  session: FuzzSession,
  index: number,
  answered: WorkerCrashOrHang,
  variant?: Variant,
): FuzzTotals {
  const reason = crashOrHangText(answered);
  const hash = NO_HASH;
  const bug = bugFromFailedRun({
    index,
    hash,
    ticket: replayIdAt(session, index),
    verdict: 'broken',
    property: 'broken',
    level: 'harm',
    message: `${variant?.origin ?? `the run of seed ${runSpecAt(session, index).seed}`} ${reason}`,
    signature: `broken: a run ${reason}`,
    ticks: 0,
    statements: 0,
    plan: variant?.text ?? null,
    ...(variant && { origin: variant.origin }),
  });
  const counts = {
    runs: 1,
    failed: 1,
    waived: {},
    firstReached: {},
    ...(variant === undefined && { activity: NO_ACTIVITY }),
    ...(variant?.endsMoment && { moments: 1 }),
    ...(session.known && { signatures: {} }),
  };
  return { ...EMPTY_TOTALS, ...counts, digest: digestOfRun(index, hash), bugs: [bug] };
}
