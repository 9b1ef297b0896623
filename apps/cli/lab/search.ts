// The search of `lab`. It runs the saved failures, the suite and random runs, and keeps the
// shortest scenarios that show each bug.

import { parseFile, type TestCase, type TestResult } from '../../../dsl/index.ts';
import { ruleOfLabTopic, storedRunOf, whyRunMayDiffer } from '../../../dsl/migrations/index.ts';
import {
  type Implementation,
  NEWEST_EDITION,
  type RaftFactory,
  ADAPTER_REPORTS,
} from '../../../sim/index.ts';
import type { Engine } from '../../engine/load.ts';
import { runToEnd, readSignals } from '../../system/runs/execute.ts';
import { withPauseMoved } from '../../bugs/failures/places.ts';
import { type RuleId, whyRuleCannotFail } from '../../bugs/failures/recheck-run.ts';
import {
  type RecheckVerdict,
  recheckBug,
  unlessRunMayDiffer,
} from '../../bugs/failures/recheck.ts';
import {
  type FuzzSessionBugRate,
  hasSeedLine,
  parseScenarioFooter,
  ruleOfBugKey,
} from '../../bugs/failures/remarks.ts';
import { countStatements } from '../../bugs/failures/statements.ts';
import type { CommandHost } from '../../system/common/host.ts';
import type { ProgressDisplay } from '../../system/common/progress.ts';
import { type MadeRun, madeRunOf, onceOn } from '../shared/session/once.ts';
import { RunPool, sourceOf } from '../shared/session/pool.ts';
import { startRun } from '../shared/session/run-order.ts';
import type { Workers } from '../shared/session/workers.ts';
import { suiteTopicAndFileOf } from '../shared/suite/score.ts';
import {
  type LabBug,
  type ExampleRun,
  type FindingExamples,
  groupBugsIntoFindings,
  withExampleRunAdded,
} from './found.ts';
import { COURSE_PARTS } from './options.ts';
import { MAX_LAB_SCENARIO_LINES_SHOWN } from './report.ts';
import { LabRuns, type PlannedRun, scenarioTextOf } from './runs.ts';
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

/** A run of the search goes on past a broken convention, to find what that leads to. */
export const LAB_FAIL_ON = 'act';

/** A run that has ended. */
interface FinishedRun extends Pick<ExampleRun, 'result' | 'restart'> {
  /** A scenario that reproduces the run, without one of its lines. */
  readonly text: (withoutLine?: number) => string;
}

export class LabSearch {
  /** The numbers of tests and of random runs so far, and how many of both showed a bug. */
  readonly counts = { tests: 0, runs: 0, failed: 0 };
  /** Totals over all runs, from which the budget for shrinking is computed. */
  readonly searched = { runs: 0, failed: 0, ticks: 0 };
  private readonly runs: LabRuns;
  private readonly tools: LabRunContext;
  private readonly engine: Engine;
  private bugs: LabBug[] = [];
  private examples = 0;

  constructor(tools: LabRunContext) {
    this.tools = tools;
    const { engine, raft } = tools;
    this.engine = { ...engine, runner: engine.runner.with({ raft, failOn: LAB_FAIL_ON }) };
    this.runs = new LabRuns(raft.about);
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
    const answer = await recheckBug({
      rule:
        key === undefined
          ? ruleOfLabTopic(topic, (id) => isUnreported(id, raft.about))
          : ruleOfBugKey(key),
      // `lab` also reports rules that only warn, so all rules count here.
      checks: { implementation: raft.about, failOn: 'convention', waive: saved.waive },
      scenarios: [saved],
      needsSeed: () => hasSeedLine(text),
      textOf: () => text,
      run: async (_, seed, move) => {
        const own = move ? parseFile(saved.file, withPauseMoved(text, move)).tests[0] : saved;
        if (!this.runs.canRun({ ...own, plan: false })) return 'it needs a part that is not tested';
        const test = seed === undefined ? own : { ...own, seed: null };
        const ran = await this.finish(this.runs.ofTest(test, seed ?? '1', true));
        if (ran === undefined) return 'the command was interrupted';
        const observation = sameIn(ran.result);
        if (observation === undefined) return ran.result;
        const isAsSaved = seed === undefined && move === undefined;
        const scenario = isAsSaved ? { text, isSmall: isShrunkEnough(text) } : { text: ran.text() };
        this.keep({ ...ran, observation, ...scenario }, 0);
        return ran.result;
      },
      shows: (result) => sameIn(result) !== undefined,
      isMetElsewhere: false,
      search: {
        runs,
        rate: rate?.options === searchLabelForFailureRate(raft.about) ? rate : undefined,
      },
      signal: host.interrupted,
    });
    const reason = answer.answer === 'fixed' ? whyPartsAreTooFew(rate, raft.about) : undefined;
    if (reason !== undefined) return { answer: 'cannot-tell', reason };
    return unlessRunMayDiffer(answer, whyRunMayDiffer(storedRunOf(saved), false));
  }

  /** Makes the runs of the suite, of the extra scenarios, and then `runs` random runs, on `jobs` workers. */
  async run(seed: string, runs: number, workers: Workers, jobs: number): Promise<void> {
    const { engine, host, progress } = this.tools;
    const tests = [
      ...(await this.runs.ofSuite(engine, host.folder, seed)),
      ...this.runs.ofExtraScenarios(seed),
    ];
    const sources = [sourceOf(tests), sourceOf(this.runs.random(seed, runs))];
    const pool = new RunPool(() => (this.hasStopped ? undefined : (sources[0]() ?? sources[1]())), {
      width: 2 * jobs,
      make: ({ run, options }) => onceOn(workers, { run, options }),
      stop: () => workers.stop(),
    });
    let done = 0;
    await pool.inOrder(async (made, planned) => {
      await readSignals();
      // This thread makes a run that a worker has lost, so that no run goes missing.
      const ran = this.hasStopped ? undefined : await this.finish(planned, made);
      if (ran === undefined) return workers.stop();
      const counter = done < tests.length ? 'tests' : 'runs';
      done += 1;
      const { ofSuite } = planned;
      const { verdict, ticks } = ran.result;
      if (verdict !== 'skipped' || (ofSuite !== undefined && ticks > 0)) this.counts[counter] += 1;
      await (ofSuite === undefined ? this.count(ran) : this.countTest(ofSuite, ran));
      progress.update(done / (tests.length + runs), () =>
        counter === 'tests'
          ? `${done} of ${tests.length} tests`
          : `${done - tests.length} of ${runs} random runs`,
      );
    });
  }

  /**
   * Records the result of a test of the suite. A failed statement need not be a bug: the suite's
   * time limits are tighter than the course's, and some statements assume one design. So the test
   * is rerun without the failed statement, to see whether the cluster recovers.
   */
  private async countTest(test: TestCase, ran: FinishedRun): Promise<void> {
    const inSuite = `${suiteTopicAndFileOf(test, this.tools.host.folder).scenario}:${test.line}`;
    const { failure, verdict } = ran.result;
    if (verdict !== 'failed' || failure === undefined) return this.count(ran, inSuite);
    const text = ran.text(failure.span.line);
    const before = this.counts.failed;
    await this.countPlan(text, inSuite);
    const isForOneDesign = test.cluster.options.some(
      (one) => one.kind === 'setting' && !one.isOptional,
    );
    if (this.counts.failed > before || isForOneDesign || failure.statement.startsWith('eventually'))
      return;
    this.counts.failed += 1;
    this.keep({ ...ran, observation: failedSuiteAssertion(ran.result, failure), text, inSuite }, 1);
  }

  private async countPlan(text: string, inSuite?: string): Promise<void> {
    const ran = await this.finish(this.runs.ofTest(parseFile('plan.raft', text).tests[0], '1'));
    if (ran !== undefined) await this.count({ ...ran, text: () => text }, inSuite);
  }

  /** Counts a run, which this thread makes unless a worker has. Undefined if the user interrupted it. */
  private async finish(planned: PlannedRun, ofWorker?: MadeRun): Promise<FinishedRun | undefined> {
    const made = ofWorker ?? (await this.make(planned));
    if (made === undefined) return undefined;
    const { result } = made;
    this.searched.runs += 1;
    this.searched.failed += Number(result.failure !== undefined);
    this.searched.ticks += result.ticks;
    return {
      result,
      text: (withoutLine) => scenarioTextOf(planned, made, withoutLine),
      restart: () => startRun(this.engine, planned.run, planned.options).run,
    };
  }

  private async make({ run, options }: PlannedRun): Promise<MadeRun | undefined> {
    const { interrupted } = this.tools.host;
    const started = startRun(this.engine, run, options);
    await runToEnd(started.run, interrupted, {});
    await readSignals();
    return interrupted.aborted ? undefined : madeRunOf(started, options);
  }

  private async count(ran: FinishedRun, inSuite?: string): Promise<void> {
    const observations = problemsInRun(ran.result);
    if (observations.length === 0) return;
    const text = ran.text();
    for (const observation of observations) this.keep({ ...ran, observation, text, inSuite }, 1);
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

/** Whether the adapter reports too little to check a rule. */
function isUnreported(id: RuleId, implementation: Implementation): boolean {
  return (
    ADAPTER_REPORTS.some((report) => implementation.reports?.has(report) === false) &&
    whyRuleCannotFail(id, { implementation, failOn: 'convention' }) !== undefined
  );
}
