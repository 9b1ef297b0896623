// The tasks of a fuzz session's threads: make runs, run saved scenarios, and shrink failures.

import type { TestCase, TestResult } from '../../../../dsl/index.ts';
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
import { engineOf, type Modules } from '../../../system/engine-loader.ts';
import {
  executeTest,
  withFailureCause,
  isSilent,
  SILENT_RUNS_MAX,
} from '../../../system/execute.ts';
import { withRemarks } from '../../../system/failures/remarks.ts';
import { shrinkText } from '../../../system/failures/shrinking.ts';
import { statementsIn } from '../../../system/failures/statements.ts';
import type { ShrinkAnswer } from '../../../system/failures/triage.ts';
import { patternsWithoutSignature, signaturesIn } from '../../../system/known/rates.ts';
import { withOptions } from '../../../system/with-options.ts';
import type { Heartbeat } from '../../../system/workers/index.ts';
import { countedGaps, countedWaivers } from '../../report/account.ts';
import { countedWarnings } from '../../report/warnings.ts';
import { listedScenario, suiteTest } from '../../suite/test-task.ts';
import type {
  FailedRun,
  FuzzSession,
  RunRange,
  RunnerSettings,
  ShrinkOrder,
  Totals,
} from '../schemas.ts';
import { replayIdIn } from '../session.ts';
import { bugOf, digestOf, EMPTY_TOTALS, sumOf } from '../totals.ts';
import { survey } from '../variants/survey-task.ts';
import { advanceToEnd } from './finish.ts';
import { withSecondTry } from './second-try.ts';
import { type RunOrder, type SessionRun, startRun } from './start-run.ts';

/**
 * A request to make a range of runs. For `fuzz FILE`, `variants` has each run's test, with its
 * added fault.
 */
export type BatchOrder = RunnerSettings &
  RunRange & { readonly variants?: readonly Variant[] | undefined };

/** The results of a range of runs, with each run's hash in order for the determinism check. */
export interface Batch {
  readonly totals: Totals;
  readonly hashes: readonly string[];
  /** The violations in all runs of the range, whether or not they are known bugs. */
  readonly findings?: readonly Finding[];
  /** Whether the batch was abandoned because the adapter did not answer. */
  readonly isSilent?: boolean;
}

/** A request to run one test of a file. Plain data. */
export interface TestOrder {
  readonly path: string;
  /** The text of the file and of every file that it imports with `use`, by path. */
  readonly sources: ReadonlyMap<string, string>;
  /** The test's index in the file. */
  readonly index: number;
  readonly suite?: TestCase['suite'];
  /** The seed for a test without a `seed` line. */
  readonly seed: string;
  /** Whether the result includes all trace events, and not only those that led to a failure. */
  readonly trace: boolean;
  /** Whether `seed` is used even for a test that has a `seed` line. */
  readonly replacesSeed?: boolean;
  /** Leaves out the search for the cause of a failure. */
  readonly skipsCause?: boolean | undefined;
}

/**
 * The tasks that a worker thread can run, by name. A task that is stopped early returns null,
 * except that the shrinking task returns its best result so far.
 */
export const TASKS = {
  batch,
  repeat,
  trace,
  test,
  shrink,
  example,
  survey,
  suiteTest,
  listedScenario,
};

function batch(modules: Modules, order: BatchOrder, heartbeat: Heartbeat): Batch | null {
  const { campaign: session, from, to, bail, plots } = order;
  // A queue worker lives long, and its adapter may have been rebuilt meanwhile.
  const name = modules.raft && nameOf(modules.raft.about);
  if (name !== session.implementation) throw new Error(`the adapter is now ${name ?? 'gone'}`);
  const hashes: string[] = [];
  const findings: Finding[] = [];
  let totals = EMPTY_TOTALS;
  let silent = 0;
  for (let index = from; index < to && !(bail && totals.failed > 0); index += 1) {
    const one = runOrderIn(order, index);
    const run = startRun(modules, one, { coverage: session.coverage || plots === true });
    if (!advanceToEnd(run, heartbeat)) return null;
    totals = sumOf(totals, totalsOf(one, run, modules.patterns));
    const result = run.result();
    hashes.push(result.hash);
    findings.push(...findingsOf(result));
    silent = isSilent(result) ? silent + 1 : 0;
    if (silent === SILENT_RUNS_MAX) return { totals, hashes, findings, isSilent: true };
  }
  return { totals, hashes, findings };
}

function runOrderIn({ campaign: session, from, variants }: BatchOrder, index: number): RunOrder {
  return { session, index, variant: variants?.[index - from] };
}

/**
 * Repeats a batch for the determinism check, and returns the hashes. The runs are made in reverse
 * order and with a trace, neither of which may change a hash.
 */
function repeat(
  modules: Modules,
  order: BatchOrder,
  heartbeat: Heartbeat,
): readonly string[] | null {
  const hashes: string[] = [];
  for (let index = order.to - 1; index >= order.from; index -= 1) {
    const run = trace(modules, runOrderIn(order, index), heartbeat);
    if (run === null) return null;
    hashes.unshift(run.hash);
  }
  return hashes;
}

function trace(
  modules: Modules,
  order: RunOrder,
  heartbeat: Heartbeat,
): (Pick<TestResult, 'hash' | 'verdict' | 'ticks'> & { trace: readonly TraceEvent[] }) | null {
  const run = startRun(modules, order, { coverage: order.session.coverage, trace: true });
  if (!advanceToEnd(run, heartbeat)) return null;
  const { hash, verdict, ticks, trace: events = [] } = run.result();
  return { hash, verdict, ticks, trace: events };
}

/** Runs a test as the command `run` does. */
async function test(
  modules: Modules,
  order: TestOrder,
  heartbeat: Heartbeat,
): Promise<TestResult | null> {
  const { path, sources, index, seed, trace: isTraced } = order;
  const bounded = { ...modules, causeWork: modules.raft && modules.CAUSE_SEARCH_BUDGET };
  const engine = engineOf(order.skipsCause ? { ...bounded, skipsCause: true } : bounded);
  const files = { read: (name: string) => sources.get(name) };
  const parsed = engine.parseFile(path, sources.get(path) ?? '', files).tests[index];
  if (parsed === undefined) throw new Error(`${path} has no test ${index} in a thread`);
  const found = { ...parsed, suite: order.suite, ...(order.replacesSeed && { seed: null }) };
  const stopping = new AbortController();
  const progress = (): void => {
    heartbeat.beat();
    if (heartbeat.isStopped) stopping.abort();
  };
  const settings = { seed, trace: isTraced, staysInModel: order.suite !== undefined };
  const result = await executeTest(engine, found, settings, stopping.signal, { progress });
  if (result.verdict === 'interrupted') return null;
  if (isTraced || matchKnownBugs(modules.patterns ?? [], result).isAccepted) return result;
  return withFailureCause(engine, found, { ...result, trace: [] }, stopping.signal, {
    update: progress,
  });
}

/** Shrinks a failing scenario. If the task is stopped, it returns the smallest scenario so far. */
async function shrink(
  modules: Modules,
  order: ShrinkOrder,
  heartbeat: Heartbeat,
): Promise<ShrinkAnswer> {
  const { text, runs, work } = order;
  if (work === 0 || heartbeat.isStopped) return { text: null };
  const budget = { budgetRuns: runs, ...(work !== undefined && { budgetWork: work }) };
  const watcher = { isStopped: () => heartbeat.isStopped, advanced: () => heartbeat.beat() };
  const first = await shrinkText(modules, text, budget, watcher);
  if (first !== undefined) {
    const shrunk = await withSecondTry(first, order, modules, watcher);
    return { text: withRemarks(shrunk.text, shrunk), problem: shrunk.problem };
  }
  const problem = 'it was not shrunk, because its recorded run did not fail when it was repeated';
  return { text: null, ...(!watcher.isStopped() && { problem }) };
}

/**
 * Makes an example of a known bug's signature. It repeats a run that showed the signature, this
 * time treating the bug as new, and shrinks the failure with at most about `runs` candidate runs.
 */
async function example(
  modules: Modules,
  order: { session: FuzzSession; index: number; signature: string } & Omit<ShrinkOrder, 'text'>,
  heartbeat: Heartbeat,
): Promise<{ run: FailedRun; shrunk: string | null } | null> {
  const { signature, runs, work } = order;
  const accepted = startRun(modules, order);
  if (!advanceToEnd(accepted, heartbeat)) return null;
  const known = patternsWithoutSignature(modules.patterns ?? [], signature, accepted.result());
  const strict = withOptions(modules, () => ({ known }));
  const failing = startRun(strict, order);
  if (!advanceToEnd(failing, heartbeat) || failing.result().failure === undefined) return null;
  const run = failedRun(order, failing);
  if (runs === 0) return { run, shrunk: null };
  const { text } = await shrink(strict, { text: run.plan ?? '', runs, work }, heartbeat);
  return { run, shrunk: text };
}

function totalsOf(
  order: RunOrder,
  run: SessionRun,
  patterns: readonly KnownPattern[] = [],
): Totals {
  const { session, index, variant } = order;
  const result = run.result();
  const { ticks, hash, failure, coverage, verdict, tolerated = [] } = result;
  const { entries, isAccepted, inexact } = matchKnownBugs(patterns, result);
  const failed = failure === undefined || isAccepted ? null : failedRun(order, run);
  return {
    runs: 1,
    ticks,
    failed: failed === null ? 0 : 1,
    skipped: verdict === 'skipped' ? 1 : 0,
    accepted: isAccepted ? 1 : 0,
    continued: verdict === 'passed' && tolerated.length > 0 ? 1 : 0,
    ...(result.appliedWrite && { appliedWrite: true }),
    ...(variant?.endsMoment && { moments: 1 }),
    seen: Object.fromEntries(entries.map((entry) => [entry, 1])),
    ...(session.known && {
      signatures: Object.fromEntries(
        signaturesIn(patterns, result).map((name) => [name, { runs: 1, first: index }]),
      ),
    }),
    ...(inexact && { inexact: [{ ...inexact, index }] }),
    gaps: countedGaps(result),
    waived: countedWaivers(result),
    warnings: countedWarnings(result, index),
    digest: digestOf(index, hash),
    bugs: failed === null ? [] : [bugOf(session, failed)],
    coverage: session.coverage ? (coverage ?? null) : null,
    ...(coverage && {
      firstReached: Object.fromEntries(Object.keys(coverage.situations).map((id) => [id, index])),
    }),
    faults: Object.fromEntries([...run.faults].map((kind) => [kind, 1])),
  };
}

function failedRun({ session, index, variant }: RunOrder, run: SessionRun): FailedRun {
  const result = run.result();
  const { verdict, ticks, hash, failure } = result;
  const property = violatedPropertyOrVerdict(result);
  const message = failure?.message ?? verdict;
  const ticket = replayIdIn(session, index);
  const plan = run.planText(`${property}: ${message}`);
  const { signature } = symptomOf(result, session);
  const statements = statementsIn(plan);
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
