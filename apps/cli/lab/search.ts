// The search of `lab`. It runs the saved failures, the suite and random runs, and keeps the
// shortest scenarios that show each bug.

import { join } from 'node:path';
import {
  excludedFaultOf,
  missingFeaturesFor,
  parseFile,
  reachableStatements,
  recordingText,
  type TestCase,
  type TestResult,
  type TestRun,
} from '../../../dsl/index.ts';
import { storedRunOf, whyRunMayDiffer } from '../../../dsl/migrations/index.ts';
import { pauseScenario, FuzzRunner } from '../../../fuzz/index.ts';
import {
  findRule,
  type Implementation,
  isOutsideFaultModel,
  NEWEST_EDITION,
  type RaftFactory,
  ADAPTER_REPORTS,
  LAB_TOPIC_CODES,
} from '../../../sim/index.ts';
import { type Engine, loadEngine, type RunningTest } from '../../system/engine-loader.ts';
import { runToEnd, readSignals } from '../../system/execute.ts';
import { withPauseMoved } from '../../system/failures/places.ts';
import { type RuleId, whyRuleCannotFail } from '../../system/failures/recheck-run.ts';
import {
  type RecheckVerdict,
  recheckBug,
  unlessRunMayDiffer,
} from '../../system/failures/recheck.ts';
import {
  type FuzzSessionBugRate,
  hasSeedLine,
  parseScenarioFooter,
  ruleOfBugKey,
} from '../../system/failures/remarks.ts';
import { countStatements } from '../../system/failures/statements.ts';
import { collectFiles } from '../../system/files/collect.ts';
import type { CommandHost } from '../../system/host.ts';
import type { ProgressDisplay } from '../../system/progress.ts';
import { packageRoot } from '../../system/version.ts';
import { loadFile } from '../run/load.ts';
import { isInSuite, suiteTopicAndFileOf } from '../suite/score.ts';
import { EXTRA_LAB_SCENARIOS } from './drills.ts';
import {
  type LabBug,
  type ExampleRun,
  type FindingExamples,
  groupBugsIntoFindings,
  withExampleRunAdded,
} from './found.ts';
import { COURSE_PARTS } from './options.ts';
import { MAX_LAB_SCENARIO_LINES_SHOWN } from './report.ts';
import {
  failedSuiteAssertion,
  MESSAGE_LIVELOCK_RULE,
  problemsInRun,
  ADAPTER_TIMEOUT_TOPIC,
} from './observations.ts';

export interface LabRunContext {
  readonly engine: Engine;
  readonly raft: RaftFactory;
  readonly host: CommandHost;
  readonly progress: ProgressDisplay;
}

interface RunWithScenarioText {
  readonly run: RunningTest;
  /** Returns a scenario that reproduces the run. Call it after the run has ended. */
  readonly text: () => string;
}

/**
 * The kinds of statement that only assert. They are dropped when a run is saved as a scenario: they
 * do not affect the run, and outside the suite a failed assertion would end the run early.
 */
const ASSERTION_STATEMENT_KINDS = ['check', 'always', 'never', 'show'];

export class LabSearch {
  /** The numbers of tests and of random runs so far, and how many of both showed a bug. */
  readonly counts = { tests: 0, runs: 0, failed: 0 };
  /** Totals over all runs, from which the budget for shrinking is computed. */
  readonly searched = { runs: 0, failed: 0, ticks: 0 };
  private readonly runner: FuzzRunner;
  private readonly tools: LabRunContext;
  private bugs: LabBug[] = [];
  private examples = 0;

  constructor(tools: LabRunContext) {
    this.tools = tools;
    this.runner = new FuzzRunner({ raft: tools.raft, failOn: 'act' });
  }

  /** The findings so far, in report order. */
  get found(): FindingExamples[] {
    return groupBugsIntoFindings(this.bugs, this.counts.tests + this.counts.runs);
  }

  /** Whether a run has hung. The search then stops, because every further run could hang too. */
  get isStuck(): boolean {
    return this.bugs.some(({ first }) =>
      [ADAPTER_TIMEOUT_TOPIC, 'endless-loop'].includes(first.observation.topic),
    );
  }

  private get hasStopped(): boolean {
    return this.tools.host.interrupted.aborted || this.isStuck;
  }

  /**
   * Reruns a saved scenario, to see whether it still breaks the course's rule `topic`. `runs` is
   * the number of random runs that will follow.
   */
  async repeat(
    saved: TestCase,
    text: string,
    topic: string,
    runs: number,
  ): Promise<RecheckVerdict<TestCase>> {
    const { raft, host } = this.tools;
    const { key, rate } = parseScenarioFooter(text);
    const sameIn = (result: TestResult) => problemsInRun(result).find((one) => one.topic === topic);
    let scenario = { text, isSmall: isShrunkEnough(text) };
    const answer = await recheckBug({
      rule: key === undefined ? ruleToRecheckForTopic(topic, raft.about) : ruleOfBugKey(key),
      // `lab` also reports rules that only warn, so all rules count here.
      checks: { implementation: raft.about, failOn: 'convention', waive: saved.waive },
      scenarios: [saved],
      needsSeed: () => hasSeedLine(text),
      textOf: () => text,
      run: async (_, seed, move) => {
        const own = move ? parseFile(saved.file, withPauseMoved(text, move)).tests[0] : saved;
        if (!this.canRun({ ...own, plan: false })) return 'it needs a part that is not tested';
        const test = seed === undefined ? own : { ...own, seed: null };
        const run = this.start(test, seed ?? '1', true);
        const result = await this.finish(run);
        if (seed !== undefined || move)
          scenario = { text: recordedScenarioText(test, run), isSmall: false };
        return result ?? 'the command was interrupted';
      },
      shows: (result) => sameIn(result) !== undefined,
      isMetElsewhere: false,
      search: {
        runs,
        rate: rate?.options === searchLabelForFailureRate(raft.about) ? rate : undefined,
      },
      signal: host.interrupted,
    });
    const result = answer.answer === 'still-fails' ? answer.shown?.result : undefined;
    const observation = result && sameIn(result);
    if (result && observation) this.keep({ observation, result, ...scenario }, 0);
    const reason = answer.answer === 'fixed' ? whyPartsAreTooFew(rate, raft.about) : undefined;
    if (reason !== undefined) return { answer: 'cannot-tell', reason };
    return unlessRunMayDiffer(answer, whyRunMayDiffer(storedRunOf(saved), false));
  }

  async runSuite(seed: string): Promise<void> {
    const { host, progress } = this.tools;
    const engine = await loadEngine();
    const files = await collectFiles([join(packageRoot(), 'scenarios')], host.folder);
    const tests = files
      .map((file) => loadFile(engine, file, host.folder))
      .flatMap((read) => (read.ok ? read.loaded.parsed.tests : []))
      .filter((test) => isInSuite(test) && this.canRun(test));
    for (const [done, given] of tests.entries()) {
      progress.update(done / tests.length, () => `${done} of ${tests.length} tests of the suite`);
      const test = { ...given, suite: { knownLines: [] } };
      if (this.hasStopped) return;
      const run = this.start(test, seed);
      const result = await this.finish(run);
      if (result === undefined) return;
      if (result.ticks > 0 || result.verdict !== 'skipped') this.counts.tests += 1;
      await this.countTest(test, run, result);
    }
  }

  /**
   * Records the result of a test of the suite. A failed statement need not be a bug: the suite's
   * time limits are tighter than the course's, and some statements assume one design. So the test
   * is rerun without the failed statement, to see whether the cluster recovers.
   */
  private async countTest(test: TestCase, run: TestRun, result: TestResult): Promise<void> {
    const inSuite = `${suiteTopicAndFileOf(test, this.tools.host.folder).scenario}:${test.line}`;
    const { failure, verdict } = result;
    if (verdict !== 'failed' || failure === undefined)
      return this.count(result, () => recordedScenarioText(test, run), inSuite);
    const text = recordedScenarioText(test, run, failure.span.line);
    const before = this.counts.failed;
    await this.countPlan(text, inSuite);
    const isForOneDesign = test.cluster.options.some(
      (one) => one.kind === 'setting' && !one.isOptional,
    );
    if (this.counts.failed > before || isForOneDesign || failure.statement.startsWith('eventually'))
      return;
    this.counts.failed += 1;
    this.keep({ observation: failedSuiteAssertion(result, failure), result, text, inSuite }, 1);
  }

  private async countPlan(text: string, inSuite?: string): Promise<void> {
    const result = await this.finish(this.start(parseFile('plan.raft', text).tests[0], '1'));
    if (result !== undefined) await this.count(result, () => text, inSuite);
  }

  async runExtraScenarios(seed: string): Promise<void> {
    const tests = EXTRA_LAB_SCENARIOS.flatMap((text) => parseFile('drill.raft', text).tests);
    for (const test of tests.filter((one) => this.canRun(one))) {
      if (this.hasStopped) return;
      const run = this.start(test, seed, true);
      const result = await this.finish(run);
      if (result === undefined || result.verdict === 'skipped') continue;
      this.counts.tests += 1;
      await this.count(result, () => recordedScenarioText(test, run));
    }
  }

  /**
   * Makes the random runs. If the adapter can pause goroutines, every second run is a short
   * scenario with pauses. The others are the runs of `whitewater fuzz`.
   */
  async runRandom(seed: string, runs: number): Promise<void> {
    const { raft, progress } = this.tools;
    const kinds = (raft.about.places ?? []).length > 0 ? 2 : 1;
    for (let done = 0; done < runs && !this.hasStopped; done += 1) {
      progress.update(done / runs, () => `${done} of ${runs} random runs`);
      const index = Math.floor(done / kinds);
      const { run, text } =
        done % kinds === 0 ? this.fuzzRun(seed, index) : this.pauseRun(seed, index);
      const result = await this.finish(run);
      if (result === undefined) return;
      if (result.verdict !== 'skipped') this.counts.runs += 1;
      await this.count(result, text);
    }
  }

  private fuzzRun(seed: string, index: number): RunWithScenarioText {
    const spec = { seed: `${seed}.${index}`, overrides: {}, edition: NEWEST_EDITION };
    const run = this.runner.startRandom({ ...spec, profile: 'everything' });
    return { run, text: () => run.planText() };
  }

  private pauseRun(seed: string, index: number): RunWithScenarioText {
    const [test] = parseFile(
      'pauses.raft',
      pauseScenario(seed, index, this.tools.raft.about),
    ).tests;
    const run = this.start(test, seed);
    return { run, text: () => recordedScenarioText(test, run) };
  }

  /** Whether a test needs only the course's fault model and the parts that are tested. */
  private canRun(test: TestCase): boolean {
    const { about } = this.tools.raft;
    const hasLogs = test.cluster.options.some(({ kind }) => kind === 'logs');
    return (
      test.expectedViolation === null &&
      !(hasLogs && isOutsideFaultModel(about, 'crashes')) &&
      missingFeaturesFor(test, about, test.plan).next().done === true &&
      reachableStatements(test.statements, test.define).every(
        ({ action }) => !excludedFaultOf(action, about),
      )
    );
  }

  private start(test: TestCase, seed: string, plan = false): TestRun {
    return this.runner.start(test, { seed, plan, record: true, staysInModel: true });
  }

  /** Runs a test to its end. Undefined if the user interrupted it, which also ends the adapter. */
  private async finish(run: RunningTest): Promise<TestResult | undefined> {
    const { interrupted } = this.tools.host;
    const result = await runToEnd(run, interrupted, {});
    this.searched.runs += 1;
    this.searched.failed += Number(result?.failure !== undefined);
    this.searched.ticks += result?.ticks ?? 0;
    await readSignals();
    return interrupted.aborted ? undefined : result;
  }

  private async count(result: TestResult, textOf: () => string, inSuite?: string): Promise<void> {
    const observations = problemsInRun(result);
    if (observations.length === 0) return;
    const text = textOf();
    for (const observation of observations) this.keep({ observation, result, text, inSuite }, 1);
    if (observations.some(({ level }) => level === 'bug')) this.counts.failed += 1;
    else if (
      observations.some(({ rule }) => rule === MESSAGE_LIVELOCK_RULE) &&
      /^settle\b/m.test(text)
    )
      await this.countPlan(text.replace(/^settle\b.*/gm, 'tick 4'), inSuite);
  }

  private keep(given: Omit<ExampleRun, 'index'>, runs: number): void {
    this.bugs = withExampleRunAdded(this.bugs, { ...given, index: (this.examples += 1) }, runs);
  }
}

/**
 * Returns a label for the search settings under which a bug's failure rate was measured. Rates are
 * comparable only if their labels are equal. The adapter's version names the tested course parts.
 */
export function searchLabelForFailureRate({ version }: Implementation): string {
  return `lab, ${version}, edition ${NEWEST_EDITION}`;
}

/**
 * Why a saved failure that passes may still be there, if fewer parts are tested now than when it last
 * failed. The same scenario then checks less: before part C, nothing looks at what `persist` saves.
 * A file that does not name its parts may need all of them.
 */
export function whyPartsAreTooFew(
  rate: FuzzSessionBugRate | undefined,
  { version }: Pick<Implementation, 'version'>,
): string | undefined {
  const [then, now] = [rate?.options ?? '', version].map(
    (label) => COURSE_PARTS.find((part) => label.includes(`part ${part}`)) ?? 'D',
  );
  if (now >= then) return undefined;
  return `it may need a part that is not tested now, so only \`--part ${then}\` can show that it is fixed`;
}

/**
 * Whether a saved scenario is shrunk enough to stay as it is. Otherwise it is shrunk further, or
 * replaced by a shorter run of the search.
 */
export function isShrunkEnough(text: string): boolean {
  const { unfinished } = parseScenarioFooter(text);
  return unfinished === 'cut'
    ? countStatements(text) <= MAX_LAB_SCENARIO_LINES_SHOWN
    : unfinished === undefined;
}

/**
 * Chooses the simulator's rule to recheck for a failure saved before 0.8.0, whose file names only
 * the course's rule (`topic`). If the adapter reports too little to check one of the matching
 * rules, that rule is returned, so that a passing run is not mistaken for a fix.
 */
function ruleToRecheckForTopic(topic: string, implementation: Implementation): RuleId {
  const codes = topic in LAB_TOPIC_CODES ? LAB_TOPIC_CODES[topic] : [topic];
  const rules = codes
    .flatMap((code) => findRule(code) ?? [])
    .map(({ property, code }) => ({ property, rule: code }));
  const isBlind = ADAPTER_REPORTS.some((report) => implementation.reports?.has(report) === false);
  const off = isBlind
    ? rules.find((rule) => whyRuleCannotFail(rule, { implementation, failOn: 'convention' }))
    : undefined;
  return off ?? { property: rules.at(0)?.property ?? 'convergence', rule: '' };
}

function recordedScenarioText(
  test: TestCase,
  { recording }: TestRun,
  withoutLine?: number,
): string {
  const statements = recording.statements.filter(
    ({ action, span }) =>
      !ASSERTION_STATEMENT_KINDS.includes(action.kind) && span.line !== withoutLine,
  );
  return recordingText(test, { ...recording, statements });
}
