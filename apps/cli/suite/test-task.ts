// What a thread does for the suite: a test with the further runs that its result calls for, or the scenario of a known bug.

import {
  isOnlyOfSuite,
  type ParsedFile,
  type TestCase,
  type TestResult,
} from '../../../dsl/index.ts';
import { acceptorsOf, type FindingPattern, findingsOf } from '../../../sim/index.ts';
import { engineOf, type Modules } from '../../system/engine-loader.ts';
import { executeTest, explainTest } from '../../system/execute.ts';
import { runScenario, type ScenarioRun } from '../../system/known/scenarios.ts';
import { withOptions } from '../../system/with-options.ts';
import type { Heartbeat } from '../../system/workers/index.ts';
import { finishReruns } from '../run/strict.ts';

/** All that a run depends on, besides what is tested. Plain data. */
export interface SuiteOrder extends Pick<TestCase, 'file' | 'sources' | 'index' | 'suite'> {
  readonly seed: string;
  /** The known bugs that count in this test. */
  readonly known: readonly FindingPattern[] | undefined;
  /** Whether to search for the cause of a failure that is not known, and whether to make the reruns of `--strict`. */
  readonly explains: boolean;
  readonly isStrict: boolean;
  readonly coverage: boolean;
}

export interface SuiteAnswer {
  readonly result: TestResult;
  /** The result with its cause, or after those reruns. */
  readonly examined?: TestResult | undefined;
}

/** With `--seeds`, a thread gets the same file many times in a row. */
let last: { readonly modules: Modules; readonly parsed: ParsedFile } | undefined;

/** Null if it was stopped. */
export async function suiteTest(
  modules: Modules,
  order: SuiteOrder,
  heartbeat: Heartbeat,
): Promise<SuiteAnswer | null> {
  const { seed, known, explains, isStrict, coverage } = order;
  const { tests } = parsedFile(modules, order);
  const test = { ...tests[order.index], suite: order.suite };
  const engine = engineOf(known === undefined ? modules : withOptions(modules, () => ({ known })));
  const { signal, progress } = listenTo(heartbeat);
  const settings = { seed, trace: false, staysInModel: true, coverage };
  const result = await executeTest(engine, test, settings, signal, { progress });
  let examined: TestResult | undefined;
  if (explains && isNewFailure(result, known))
    examined = await explainTest(engine, searchedFor(test, result), result, signal, {
      update: progress,
    });
  else if (isStrict && result.verdict === 'passed')
    examined = await finishReruns(engine.strictResult(test, tests, result), signal, progress);
  return signal.aborted ? null : { result, examined };
}

/** A `ScenarioRun` as plain data. */
export interface ScenarioOrder extends Pick<TestCase, 'file' | 'sources' | 'index'> {
  /** What the list has changed in the test, or has read in another way than a thread does. */
  readonly own: Pick<TestCase, 'suite' | 'seed' | 'failOn'>;
  readonly options: ScenarioRun['options'];
}

/** Null if it was stopped. */
export async function listedScenario(
  modules: Modules,
  order: ScenarioOrder,
  heartbeat: Heartbeat,
): Promise<TestResult | null> {
  const test = { ...parsedFile(modules, order).tests[order.index], ...order.own };
  const { signal, progress } = listenTo(heartbeat);
  const result = await runScenario(modules, { test, options: order.options }, signal, { progress });
  return signal.aborted ? null : result;
}

function listenTo(heartbeat: Heartbeat): { signal: AbortSignal; progress: () => void } {
  const stopping = new AbortController();
  const progress = (): void => {
    heartbeat.beat();
    if (heartbeat.isStopped) stopping.abort();
  };
  progress();
  return { signal: stopping.signal, progress };
}

/** The search for a cause learns from the lines that fail in changed tests. */
export function searchedFor(test: TestCase, result: TestResult): TestCase {
  return isOnlyOfSuite(result) ? test : { ...test, suite: undefined };
}

function isNewFailure(result: TestResult, known: SuiteOrder['known'] = []): boolean {
  if (result.failure?.finding === undefined) return result.failure !== undefined;
  return acceptorsOf(known, findingsOf(result)).at(-1)?.length === 0;
}

function parsedFile(
  modules: Modules,
  { file, sources }: Pick<TestCase, 'file' | 'sources'>,
): ParsedFile {
  const isSame =
    last?.modules === modules &&
    last.parsed.path === file &&
    [...sources].every(([path, text]) => last?.parsed.sources.get(path) === text);
  if (last === undefined || !isSame) {
    const files = { read: (path: string) => sources.get(path) };
    last = { modules, parsed: modules.parseFile(file, sources.get(file) ?? '', files) };
  }
  return last.parsed;
}
