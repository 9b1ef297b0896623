// The tasks of all commands' threads: make random runs, run tests, and shrink failures.

import { type TestResult, isAdapterTimeout, sumActivity } from '../../../../dsl/index.ts';
import type { Variant } from '../../../../fuzz/index.ts';
import {
  violatedPropertyOrVerdict,
  type Finding,
  findingsOf,
  type KnownPattern,
  matchKnownBugs,
  nameOf,
  symptomOf,
  type TraceEvent,
} from '../../../../sim/index.ts';
import { shortFormOf } from '../../../../sim/view/index.ts';
import type { Engine } from '../../../system/engine-loader.ts';
import { CONSECUTIVE_TIMEOUTS_MAX } from '../../../system/execute.ts';
import { withScenarioFooter } from '../../../system/failures/remarks.ts';
import { shrinkScenarioText } from '../../../system/failures/shrinking.ts';
import { countStatements } from '../../../system/failures/statements.ts';
import type { ShrinkReply } from '../../../system/failures/triage.ts';
import { patternsWithoutSignature, knownSignaturesInRun } from '../../../system/known/rates.ts';
import type { ThreadHeartbeat } from '../../../system/workers/index.ts';
import { notCheckedCountsOfRun, waiverCountsOfRun } from '../../report/account.ts';
import { warningCountsOfRun } from '../../report/warnings.ts';
import type {
  FailedRun,
  FuzzSession,
  RunRange,
  RunnerSettings,
  ShrinkTaskRequest,
  FuzzTotals,
} from '../schemas.ts';
import { replayIdAt } from '../session.ts';
import { bugFromFailedRun, digestOfRun, EMPTY_TOTALS, NO_ACTIVITY, sumTotals } from '../totals.ts';
import { findInjectionPointsTask } from '../variants/survey-task.ts';
import { attemptTask } from '../../session/attempt.ts';
import { advanceToEnd } from '../../session/finish.ts';
import { retryShrinkWithShorterRun } from '../../session/second-try.ts';
import { type SessionRunRequest, type SessionRun, startRun } from './start-run.ts';

/**
 * A request to make a range of runs. For `fuzz FILE`, `variants` has each run's test, with its
 * added fault.
 */
export type RunBatchRequest = RunnerSettings &
  RunRange & { readonly variants?: readonly Variant[] | undefined };

/** The results of a range of runs, with each run's hash in order for the determinism check. */
export interface RunBatchResult {
  readonly totals: FuzzTotals;
  readonly hashes: readonly string[];
  /** The violations in all runs of the range, whether or not they are known bugs. */
  readonly findings?: readonly Finding[];
  /** Whether the batch was abandoned because the adapter did not answer. */
  readonly isSilent?: boolean;
}

/**
 * The tasks that a worker thread can run, by name. A task that is stopped early returns null,
 * except that the shrinking task returns its best result so far.
 */
export const WORKER_TASKS = {
  batch: runBatchTask,
  repeat: repeatBatchTask,
  trace: traceRunTask,
  attempt: attemptTask,
  shrink: shrinkScenarioTask,
  example: makeKnownBugExampleTask,
  survey: findInjectionPointsTask,
};

function runBatchTask(
  engine: Engine,
  order: RunBatchRequest,
  heartbeat: ThreadHeartbeat,
): RunBatchResult | null {
  const { campaign: session, from, to, bail, plots } = order;
  // A queue worker lives long, and its adapter may have been rebuilt meanwhile.
  const name = engine.raft && nameOf(engine.raft.about);
  if (name !== session.implementation) throw new Error(`the adapter is now ${name ?? 'gone'}`);
  const hashes: string[] = [];
  const findings: Finding[] = [];
  let totals = EMPTY_TOTALS;
  let silent = 0;
  for (let index = from; index < to && !(bail && totals.failed > 0); index += 1) {
    const one = runRequestAt(order, index);
    const run = startRun(engine, one, { coverage: session.coverage || plots === true });
    if (!advanceToEnd(run, heartbeat)) return null;
    totals = sumTotals(totals, totalsOfSingleRun(one, run, engine.patterns));
    const result = run.result();
    hashes.push(result.hash);
    findings.push(...findingsOf(result));
    silent = isAdapterTimeout(result) ? silent + 1 : 0;
    if (silent === CONSECUTIVE_TIMEOUTS_MAX) return { totals, hashes, findings, isSilent: true };
  }
  return { totals, hashes, findings };
}

function runRequestAt(
  { campaign: session, from, variants }: RunBatchRequest,
  index: number,
): SessionRunRequest {
  return { session, index, variant: variants?.[index - from] };
}

/**
 * Repeats a batch for the determinism check, and returns the hashes. The runs are made in reverse
 * order and with a trace, neither of which may change a hash.
 */
function repeatBatchTask(
  engine: Engine,
  order: RunBatchRequest,
  heartbeat: ThreadHeartbeat,
): readonly string[] | null {
  const hashes: string[] = [];
  for (let index = order.to - 1; index >= order.from; index -= 1) {
    const run = traceRunTask(engine, runRequestAt(order, index), heartbeat);
    if (run === null) return null;
    hashes.unshift(run.hash);
  }
  return hashes;
}

function traceRunTask(
  engine: Engine,
  order: SessionRunRequest,
  heartbeat: ThreadHeartbeat,
): (Pick<TestResult, 'hash' | 'verdict' | 'ticks'> & { trace: readonly TraceEvent[] }) | null {
  const run = startRun(engine, order, { coverage: order.session.coverage, trace: true });
  if (!advanceToEnd(run, heartbeat)) return null;
  const { hash, verdict, ticks, trace: events = [] } = run.result();
  return { hash, verdict, ticks, trace: events };
}

/** Shrinks a failing scenario. If the task is stopped, it returns the smallest scenario so far. */
async function shrinkScenarioTask(
  engine: Engine,
  order: ShrinkTaskRequest,
  heartbeat: ThreadHeartbeat,
): Promise<ShrinkReply> {
  const { text, runs, work } = order;
  if (work === 0 || heartbeat.isStopped) return { text: null };
  const budget = { budgetRuns: runs, ...(work !== undefined && { budgetWork: work }) };
  const watcher = { isStopped: () => heartbeat.isStopped, advanced: () => heartbeat.beat() };
  const first = await shrinkScenarioText(engine, text, budget, watcher);
  if (first !== undefined) {
    const shrunk = await retryShrinkWithShorterRun(first, order, engine, watcher);
    return { text: withScenarioFooter(shrunk.text, shrunk), problem: shrunk.problem };
  }
  const problem = 'it was not shrunk, because its recorded run did not fail when it was repeated';
  return { text: null, ...(!watcher.isStopped() && { problem }) };
}

/**
 * Makes an example of a known bug's signature. It repeats a run that showed the signature, this
 * time treating the bug as new, and shrinks the failure with at most about `runs` candidate runs.
 */
async function makeKnownBugExampleTask(
  engine: Engine,
  order: { session: FuzzSession; index: number; signature: string } & Omit<
    ShrinkTaskRequest,
    'text'
  >,
  heartbeat: ThreadHeartbeat,
): Promise<{ run: FailedRun; shrunk: string | null; acceptedHash: string } | null> {
  const { signature, runs, work } = order;
  const accepted = startRun(engine, order);
  if (!advanceToEnd(accepted, heartbeat)) return null;
  const known = patternsWithoutSignature(engine.patterns ?? [], signature, accepted.result());
  const strict = { ...engine, runner: engine.runner.with({ known }) };
  const failing = startRun(strict, order);
  if (!advanceToEnd(failing, heartbeat) || failing.result().failure === undefined) return null;
  const run = describeFailedRun(order, failing);
  const acceptedHash = accepted.result().hash;
  if (runs === 0) return { run, shrunk: null, acceptedHash };
  const { text } = await shrinkScenarioTask(
    strict,
    { text: run.plan ?? '', runs, work },
    heartbeat,
  );
  return { run, shrunk: text, acceptedHash };
}

function totalsOfSingleRun(
  order: SessionRunRequest,
  run: SessionRun,
  patterns: readonly KnownPattern[] = [],
): FuzzTotals {
  const { session, index, variant } = order;
  const result = run.result();
  const { ticks, hash, failure, coverage, verdict, tolerated = [] } = result;
  const { entries, isAccepted, inexact } = matchKnownBugs(patterns, result);
  const failed = failure === undefined || isAccepted ? null : describeFailedRun(order, run);
  return {
    runs: 1,
    ticks,
    failed: failed === null ? 0 : 1,
    skipped: verdict === 'skipped' ? 1 : 0,
    accepted: isAccepted ? 1 : 0,
    continued: verdict === 'passed' && tolerated.length > 0 ? 1 : 0,
    ...(variant === undefined && { activity: sumActivity(NO_ACTIVITY, result.random) }),
    ...(result.appliedWrite && { appliedWrite: true }),
    ...(variant?.endsMoment && { moments: 1 }),
    seen: Object.fromEntries(entries.map((entry) => [entry, 1])),
    ...(session.known && {
      signatures: Object.fromEntries(
        knownSignaturesInRun(patterns, result).map((name) => [name, { runs: 1, first: index }]),
      ),
    }),
    ...(inexact && { inexact: [{ ...inexact, index }] }),
    gaps: notCheckedCountsOfRun(result),
    waived: waiverCountsOfRun(result),
    warnings: warningCountsOfRun(result, index),
    digest: digestOfRun(index, hash),
    bugs: failed === null ? [] : [bugFromFailedRun(failed)],
    coverage: session.coverage ? (coverage ?? null) : null,
    ...(coverage && {
      firstReached: Object.fromEntries(Object.keys(coverage.situations).map((id) => [id, index])),
    }),
    faults: Object.fromEntries([...run.faults].map((kind) => [kind, 1])),
  };
}

function describeFailedRun(
  { session, index, variant }: SessionRunRequest,
  run: SessionRun,
): FailedRun {
  const result = run.result();
  const { verdict, ticks, hash, failure } = result;
  const property = violatedPropertyOrVerdict(result);
  const message = failure?.message ?? verdict;
  const ticket = replayIdAt(session, index, hash);
  const plan = run.planText(`${property}: ${message}`);
  const { signature } = symptomOf(result, session);
  const statements = countStatements(plan);
  const { level, evidence, finding } = failure ?? {};
  return {
    index,
    ticket,
    ...(variant && { origin: variant.origin }),
    verdict,
    property,
    level,
    evidence,
    finding,
    message,
    headline: failure && shortFormOf(failure).headline,
    signature,
    ticks,
    hash,
    statements,
    plan,
  };
}
