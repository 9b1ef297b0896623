// Before a bug is called fixed, its scenarios are rerun many times, each time with one fault added.
// A first attempt at a fix often covers just the path that a scenario takes, and an added crash or
// lost message still triggers the bug.

import type { RunOptions, TestCase, TestResult } from '../../../dsl/index.ts';
import { type FaultSurvey, Variants } from '../../../fuzz/index.ts';
import type { BugReproduction, Variation } from '../../../sim/index.ts';
import type { BareEngine } from '../../system/runs/engine.ts';
import { runToEnd, readSignals } from '../../system/runs/execute.ts';
import { yieldToEventLoop } from '../../system/common/host.ts';
import { timeSliced } from '../../system/common/time-slices.ts';
import { RECHECK_BUDGETS } from './budget.ts';
import { whyRunGivesNoVerdict } from './recheck-run.ts';
import { type RecheckCounts, RECHECK_INTERRUPTED, type RecheckVerdict } from './recheck.ts';

export interface BugReproductionSearch<Scenario> {
  readonly engine: BareEngine;
  readonly scenarios: readonly ParsedBugScenario<Scenario>[];
  reproductionOf(scenario: Scenario, result: TestResult, variation: Variation): BugReproduction;
  readonly signal: AbortSignal;
}

export interface ParsedBugScenario<Scenario> {
  readonly scenario: Scenario;
  readonly test: TestCase;
  readonly options: Pick<RunOptions, 'seed' | 'edition' | 'known'>;
}

type CompletedFaultSurvey = Exclude<FaultSurvey, { outcome: 'skipped' }>;

/**
 * Statements to append to a scenario, so that faults can hit the cluster while it recovers. A
 * shrunk scenario often leaves its bug to the final check, which no added fault can hit.
 */
const RECOVERY_STATEMENTS = 'calm\ntick 3 timeouts\n';

/**
 * An added fault is tried at the rarest points of a test first. At roughly this many of those
 * points, every kind of fault is tried.
 */
const FULLY_TRIED_FAULT_POINTS = 10;

/**
 * Reruns a bug's scenarios with one added fault per run, to see whether the bug is really fixed.
 * `checked` counts the runs that earlier rechecks have passed. An inconclusive run does not end the
 * search, because a later run may reproduce the bug.
 */
export async function recheckWithAddedFaults<Scenario>(
  search: BugReproductionSearch<Scenario>,
  checked: RecheckCounts,
): Promise<RecheckVerdict<Scenario>> {
  const { scenarios, signal } = search;
  const surveys: CompletedFaultSurvey[] = [];
  const origins = new Map<CompletedFaultSurvey['script'], ParsedBugScenario<Scenario>>();
  for (const one of scenarios) {
    for (const survey of await surveyTestAndRecovery(one, search)) {
      surveys.push(survey);
      origins.set(survey.script, one);
    }
  }
  const variants = new Variants(surveys, '1');
  let doubt: RecheckVerdict<Scenario> | undefined;
  let [silent, ticks] = [0, 0];
  for (const at of faultedRunsWithinBudget(variants)) {
    const { text, fault, staysInModel } = variants.at(at);
    const { scenario, options } = origins.get(variants.scriptAt(at)) ?? scenarios[0];
    const variant = { text, fault: fault ?? '' };
    const run = async (impatient: boolean) =>
      (await runChangedScenario(text, { known: options.known, staysInModel, impatient }, search))
        .result;
    // Stalls from other bugs would use up the ticks of `RECHECK_BUDGETS`, so the cluster first gets
    // little time to recover. A run that then fails by this bug, or by an unknown one, is repeated
    // with the full time.
    const quick = await run(true);
    const counts =
      quick.failure !== undefined &&
      search.reproductionOf(scenario, quick, 'faults') !== 'other-bug';
    const result = counts ? await run(false) : quick;
    if (signal.aborted || ticks > RECHECK_BUDGETS.faults.ticks) break;
    ticks += result.ticks;
    // Ignore a skipped run: the added fault has taken it out of the library's fault model.
    if (result.skipped !== undefined) continue;
    const reproduction = search.reproductionOf(scenario, result, 'faults');
    if (reproduction === 'shows')
      return { answer: 'still-fails', shown: { scenario, result, variant } };
    if (reproduction === 'silent') silent += 1;
    const cannotTell = (what: string): RecheckVerdict<Scenario> => ({
      answer: 'cannot-tell',
      reason: `with ${variant.fault}, ${what}`,
      next: { kind: 'more-faults', scenario },
    });
    const noAnswer = whyRunGivesNoVerdict(result);
    // Stop here, because each further run might wait for the adapter's whole timeout too.
    if (noAnswer !== undefined && result.failure !== undefined) return cannotTell(noAnswer);
    if (typeof reproduction === 'object') doubt ??= cannotTell(reproduction.doubt);
  }
  if (signal.aborted) return { answer: 'cannot-tell', reason: RECHECK_INTERRUPTED.reason };
  return doubt ?? { answer: 'fixed', checked: { ...checked, faults: silent } };
}

/**
 * Chooses which runs with an added fault to make within the budget, and returns their indexes. The
 * runs are grouped by the point in the test where the fault hits, rarest point first. Later points
 * get fewer faults, because trying all faults at the first points would use up the budget.
 */
function faultedRunsWithinBudget(variants: Variants): number[] {
  const { runs } = RECHECK_BUDGETS.faults;
  const ranked: { readonly at: number; readonly rank: number }[] = [];
  for (let [point, first] = [0, 0]; first < variants.length && point < runs; point += 1) {
    let count = 1;
    while (!variants.at(first + count - 1).endsMoment) count += 1;
    // Rotate the faults, so that each point in the test gets a different kind of fault first.
    for (let turn = 0; turn < count; turn += 1)
      ranked.push({
        at: first + ((point + turn) % count),
        rank: (point + FULLY_TRIED_FAULT_POINTS) * (turn + 1),
      });
    first += count;
  }
  return ranked
    .sort((one, other) => one.rank - other.rank)
    .slice(0, runs)
    .map(({ at }) => at);
}

/**
 * Finds the points at which a fault can be added: during the test, and while the cluster recovers
 * after it.
 */
async function surveyTestAndRecovery<Scenario>(
  { test, options }: ParsedBugScenario<Scenario>,
  search: BugReproductionSearch<Scenario>,
): Promise<CompletedFaultSurvey[]> {
  const own = await surveyFaultPoints(test, options, search);
  if (own.outcome === 'skipped') return [];
  const { head, statements } = own.script;
  const text = [head, ...statements.flatMap(({ lines }) => lines), RECOVERY_STATEMENTS].join('\n');
  const longer = await surveyFaultPoints(parseFirstTest(text, search.engine), options, search);
  return [
    ...faultPointsFromTick(own, 0),
    ...faultPointsFromTick(longer, statements.at(-1)?.tick ?? 0),
  ];
}

function faultPointsFromTick(survey: FaultSurvey, tick: number): CompletedFaultSurvey[] {
  if (survey.outcome === 'skipped') return [];
  const points = survey.points.filter(({ faults }) => faults[0][0].point.tick >= tick);
  // Mark the test as passed even if another bug fails it, since faults are still worth adding to
  // it.
  return [{ ...survey, outcome: 'passed', points }];
}

export async function surveyFaultPoints(
  test: TestCase,
  options: RunOptions,
  { engine, signal }: Pick<BugReproductionSearch<unknown>, 'engine' | 'signal'>,
): Promise<FaultSurvey> {
  const run = engine.runner.startSurvey(test, options);
  const slice = timeSliced((ticks) => run.advance(ticks));
  while (!signal.aborted && !slice()) await yieldToEventLoop();
  return signal.aborted ? { outcome: 'skipped', reason: RECHECK_INTERRUPTED.reason } : run.survey();
}

export async function runChangedScenario<Scenario>(
  text: string,
  options: RunOptions,
  { engine, signal }: BugReproductionSearch<Scenario>,
) {
  const test = parseFirstTest(text, engine);
  const run = engine.runner.start(test, options);
  const result = await runToEnd(run, signal, {});
  await readSignals();
  return { test, run, result };
}

function parseFirstTest(text: string, engine: BareEngine): TestCase {
  return engine.parseFile('variant', text, { read: () => undefined }).tests[0];
}
