// A step before a bug is called fixed: its scenarios are repeated with one more fault. A first attempt at a fix
// often covers just the path that a scenario takes, and a crash or a lost message next to that path still finds the bug.

import type { RunOptions, TestCase, TestResult } from '../../../dsl/index.ts';
import type { FaultSurvey, Variants } from '../../../fuzz/index.ts';
import type { BugReproduction, Variation } from '../../../sim/index.ts';
import type { Modules } from '../engine-loader.ts';
import { runToEnd } from '../execute.ts';
import { breathe } from '../host.ts';
import { inSlices } from '../time-slices.ts';
import { BUDGETS } from './budget.ts';
import { whyNoAnswer } from './recheck-run.ts';
import { type Checked, INTERRUPTED, type Recheck } from './recheck.ts';

export interface FaultSearch<Scenario> {
  readonly modules: Modules;
  readonly scenarios: readonly ScenarioTest<Scenario>[];
  bearingOf(scenario: Scenario, result: TestResult, variation: Variation): BugReproduction;
  readonly signal: AbortSignal;
}

export interface ScenarioTest<Scenario> {
  readonly scenario: Scenario;
  readonly test: TestCase;
  readonly options: Pick<RunOptions, 'seed' | 'edition' | 'known'>;
}

type Surveyed = Exclude<FaultSurvey, { outcome: 'skipped' }>;

/** A shrunk scenario often ends before its bug shows, and leaves the rest to the final check, which no fault can hit. */
const RECOVERY = 'calm\ntick 3 timeouts\n';

/** About so many of the rarest moments get all their faults. */
const EVEN_MOMENTS = 10;

/** `checked`: what has passed so far. A doubt does not end the search, because a later run may show the bug itself. */
export async function withOneMoreFault<Scenario>(
  search: FaultSearch<Scenario>,
  checked: Checked,
): Promise<Recheck<Scenario>> {
  const { modules, scenarios, signal } = search;
  const surveys: Surveyed[] = [];
  const origins = new Map<Surveyed['script'], ScenarioTest<Scenario>>();
  for (const one of scenarios) {
    for (const survey of await surveysOf(one, search)) {
      surveys.push(survey);
      origins.set(survey.script, one);
    }
  }
  const variants = new modules.Variants(surveys, '1');
  let doubt: Recheck<Scenario> | undefined;
  let [silent, ticks] = [0, 0];
  for (const at of sampleOf(variants)) {
    const { text, fault, staysInModel } = variants.at(at);
    const { scenario, options } = origins.get(variants.scriptAt(at)) ?? scenarios[0];
    const variant = { text, fault: fault ?? '' };
    const run = async (impatient: boolean) =>
      (await runText(text, { known: options.known, staysInModel, impatient }, search)).result;
    // The stalls of other bugs would use up the budget, so only a failure that counts gets the whole time to recover.
    const quick = await run(true);
    const counts =
      quick.failure !== undefined && search.bearingOf(scenario, quick, 'faults') !== 'other-bug';
    const result = counts ? await run(false) : quick;
    if (signal.aborted || ticks > BUDGETS.faults.ticks) break;
    ticks += result.ticks;
    // An added fault can take a run out of the library's model.
    if (result.skipped !== undefined) continue;
    const bearing = search.bearingOf(scenario, result, 'faults');
    if (bearing === 'shows') return { answer: 'still-fails', shown: { scenario, result, variant } };
    if (bearing === 'silent') silent += 1;
    const cannotTell = (what: string): Recheck<Scenario> => ({
      answer: 'cannot-tell',
      reason: `with ${variant.fault}, ${what}`,
      next: { kind: 'more-faults', scenario },
    });
    const noAnswer = whyNoAnswer(result);
    // Each further run might wait for the adapter as long.
    if (noAnswer !== undefined && result.failure !== undefined) return cannotTell(noAnswer);
    if (typeof bearing === 'object') doubt ??= cannotTell(bearing.doubt);
  }
  if (signal.aborted) return { answer: 'cannot-tell', reason: INTERRUPTED.reason };
  return doubt ?? { answer: 'fixed', checked: { ...checked, faults: silent } };
}

/**
 * The places of the variants that fit the budget. All faults of the rarest moments would leave out most other moments, so
 * the later a moment comes, the fewer of its faults are tried.
 */
function sampleOf(variants: Variants): number[] {
  const { runs } = BUDGETS.faults;
  const ranked: { readonly at: number; readonly rank: number }[] = [];
  for (let [moment, first] = [0, 0]; first < variants.length && moment < runs; moment += 1) {
    let count = 1;
    while (!variants.at(first + count - 1).endsMoment) count += 1;
    // Each moment begins with another kind of fault.
    for (let turn = 0; turn < count; turn += 1)
      ranked.push({
        at: first + ((moment + turn) % count),
        rank: (moment + EVEN_MOMENTS) * (turn + 1),
      });
    first += count;
  }
  return ranked
    .sort((one, other) => one.rank - other.rank)
    .slice(0, runs)
    .map(({ at }) => at);
}

/** The moments of a test, and those of its recovery. */
async function surveysOf<Scenario>(
  { test, options }: ScenarioTest<Scenario>,
  search: FaultSearch<Scenario>,
): Promise<Surveyed[]> {
  const own = await surveyOf(test, options, search);
  if (own.outcome === 'skipped') return [];
  const { head, statements } = own.script;
  const text = [head, ...statements.flatMap(({ lines }) => lines), RECOVERY].join('\n');
  const longer = await surveyOf(testIn(text, search.modules), options, search);
  return [...momentsFrom(own, 0), ...momentsFrom(longer, statements.at(-1)?.tick ?? 0)];
}

function momentsFrom(survey: FaultSurvey, tick: number): Surveyed[] {
  if (survey.outcome === 'skipped') return [];
  const moments = survey.moments.filter(({ faults }) => faults[0][0].point.tick >= tick);
  // A test that another bug ends has its moments all the same.
  return [{ ...survey, outcome: 'passed', moments }];
}

export async function surveyOf(
  test: TestCase,
  options: RunOptions,
  { modules, signal }: Pick<FaultSearch<unknown>, 'modules' | 'signal'>,
): Promise<FaultSurvey> {
  const run = new modules.FaultSurveyRun(modules, test, { ...options, raft: modules.raft });
  const slice = inSlices((ticks) => run.advance(ticks));
  while (!signal.aborted && !slice()) await breathe();
  return signal.aborted ? { outcome: 'skipped', reason: INTERRUPTED.reason } : run.survey();
}

export async function runText<Scenario>(
  text: string,
  options: RunOptions,
  { modules, signal }: FaultSearch<Scenario>,
) {
  const test = testIn(text, modules);
  const run = new modules.TestRun(test, { ...options, raft: modules.raft });
  const result = await runToEnd(run, signal, {});
  // Ctrl-C also ends the adapter, which is not a finding. Yield twice, because the first turn of
  // the event loop may end before signals are read.
  await breathe();
  await breathe();
  return { test, run, result };
}

function testIn(text: string, modules: Modules): TestCase {
  return modules.parseFile('variant', text, { read: () => undefined }).tests[0];
}
