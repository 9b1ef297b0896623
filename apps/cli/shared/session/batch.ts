// The tasks with which a thread makes a range of a fuzz session's runs, and counts them.

import { isAdapterTimeout, sumActivity } from '../../../../dsl/index.ts';
import type { Variant } from '../../../../fuzz/index.ts';
import {
  violatedPropertyOrVerdict,
  type Finding,
  findingsOf,
  type KnownPattern,
  matchKnownBugs,
  nameOf,
  symptomOf,
} from '../../../../sim/index.ts';
import { shortFormOf } from '../../../../sim/view/index.ts';
import type { Engine } from '../../../engine/load.ts';
import { CONSECUTIVE_TIMEOUTS_MAX } from '../../../system/runs/execute.ts';
import { countStatements } from '../../../bugs/failures/statements.ts';
import { patternsWithoutSignature, knownSignaturesInRun } from '../../../bugs/known/rates.ts';
import type { ThreadHeartbeat } from '../../../system/workers/index.ts';
import { notCheckedCountsOfRun, waiverCountsOfRun } from '../report/account.ts';
import { warningCountsOfRun } from '../report/warnings.ts';
import type {
  FailedRun,
  FuzzSession,
  RunRange,
  RunnerSettings,
  ShrinkTaskRequest,
  FuzzTotals,
} from './schemas.ts';
import { replayIdAt, runSpecAt } from './run-ids.ts';
import { bugFromFailedRun, digestOfRun, EMPTY_TOTALS, NO_ACTIVITY, sumTotals } from './totals.ts';
import { advanceToEnd } from './finish.ts';
import { type RunOrder, type StartedRun, startRun } from './run-order.ts';
import { shrinkScenarioTask } from './shrink.ts';

/**
 * A request to make a range of runs. For `fuzz FILE`, `variants` has each run's test, with its
 * added fault.
 */
export type RunBatchRequest = RunnerSettings &
  RunRange & { readonly variants?: readonly Variant[] | undefined };

/** One run of a fuzz session. For `fuzz FILE`, `variant` is its test with the added fault. */
interface SessionRunRequest {
  readonly session: FuzzSession;
  readonly index: number;
  readonly variant?: Variant | undefined;
}

export function runOrderOf({ session, index, variant }: SessionRunRequest): RunOrder {
  return variant === undefined ? { spec: runSpecAt(session, index) } : { variant };
}

/** The results of a range of runs, with each run's hash in order for the determinism check. */
export interface RunBatchResult {
  readonly totals: FuzzTotals;
  readonly hashes: readonly string[];
  /** The violations in all runs of the range, whether or not they are known bugs. */
  readonly findings?: readonly Finding[];
  /** Whether the batch was abandoned because the adapter did not answer. */
  readonly isSilent?: boolean;
}

export function runBatchTask(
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
    const run = startRun(engine, runOrderOf(one), { coverage: session.coverage || plots === true });
    if (!advanceToEnd(run.run, heartbeat)) return null;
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
export function repeatBatchTask(
  engine: Engine,
  order: RunBatchRequest,
  heartbeat: ThreadHeartbeat,
): readonly string[] | null {
  const hashes: string[] = [];
  for (let index = order.to - 1; index >= order.from; index -= 1) {
    const options = { coverage: order.campaign.coverage, trace: true };
    const { run } = startRun(engine, runOrderOf(runRequestAt(order, index)), options);
    if (!advanceToEnd(run, heartbeat)) return null;
    hashes.unshift(run.result().hash);
  }
  return hashes;
}

/**
 * Makes an example of a known bug's signature. It repeats a run that showed the signature, this
 * time treating the bug as new, and shrinks the failure with at most about `runs` candidate runs.
 */
export async function makeKnownBugExampleTask(
  engine: Engine,
  order: { session: FuzzSession; index: number; signature: string } & Omit<
    ShrinkTaskRequest,
    'text'
  >,
  heartbeat: ThreadHeartbeat,
): Promise<{ run: FailedRun; shrunk: string | null; acceptedHash: string } | null> {
  const { signature, runs, work } = order;
  const accepted = startRun(engine, runOrderOf(order));
  if (!advanceToEnd(accepted.run, heartbeat)) return null;
  const known = patternsWithoutSignature(engine.patterns ?? [], signature, accepted.result());
  const strict = { ...engine, runner: engine.runner.with({ known }) };
  const failing = startRun(strict, runOrderOf(order));
  if (!advanceToEnd(failing.run, heartbeat) || failing.result().failure === undefined) return null;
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
  run: StartedRun,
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
    ...(result.service && { service: result.service }),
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
    faults: Object.fromEntries([...(run.faults ?? [])].map((kind) => [kind, 1])),
  };
}

function describeFailedRun(
  { session, index, variant }: SessionRunRequest,
  run: StartedRun,
): FailedRun {
  const result = run.result();
  const { verdict, ticks, hash, failure } = result;
  const property = violatedPropertyOrVerdict(result);
  const message = failure?.message ?? verdict;
  const replayId = replayIdAt(session, index, hash);
  const plan = run.planText?.([`${property}: ${message}`, `replay id ${replayId}`]) ?? '';
  const { signature } = symptomOf(result, session);
  const statements = countStatements(plan);
  const { level, evidence, finding } = failure ?? {};
  return {
    index,
    ticket: replayId,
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
