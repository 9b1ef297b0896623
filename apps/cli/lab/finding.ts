// Prepares a finding, which is a bug or warning that `lab` reports: shrinks a run that shows it,
// and reruns the result with a trace.

import * as language from '../../../dsl/index.ts';
import { FuzzRunner } from '../../../fuzz/index.ts';
import { bugIdOfSymptom, type Implementation } from '../../../sim/index.ts';
import { readSignals, runToEnd } from '../../system/runs/execute.ts';
import { withScenarioFooter } from '../../bugs/failures/remarks.ts';
import { shrinkScenarioText } from '../../bugs/failures/shrinking.ts';
import { countStatements } from '../../bugs/failures/statements.ts';
import { unrepeatedRunText } from '../../bugs/failures/unrepeated.ts';
import type { ShrinkBudget } from './budget.ts';
import { hasNoEffectOnCourseRaft } from './course-lines.ts';
import type { ExampleRun, FindingExamples } from './found.ts';
import { replacePausesWithMessageDelays } from './late-messages.ts';
import type { LabRunContext } from './search.ts';
import { SUITE_ASSERTION_TOPIC, type RunProblem, problemsInRun } from './observations.ts';

export interface LabFinding extends RunProblem {
  /** How many tests and random runs have shown this finding. */
  readonly runs: number;
  /**
   * The result of a run that shows this bug or warning. The result has a trace if `scenario` or
   * `hiddenBy` is set, unless the command was interrupted.
   */
  readonly result: language.TestResult;
  /** A scenario that fails with this finding. */
  readonly scenario?: { readonly text: string; readonly test: language.TestCase };
  /** Whether `scenario` pauses goroutines, and passes without those pauses. */
  readonly needsPause?: boolean;
  /**
   * The key of another finding that masks this one: a replay fails at the other finding first. If
   * this field is set, `scenario` is absent.
   */
  readonly hiddenBy?: string | undefined;
  /** The replayed test, which fails at the masking finding that `hiddenBy` names. */
  readonly hidingTest?: language.TestCase;
  readonly inSuite?: string | undefined;
  /** If the failure's run did not repeat: both results, and the likely reason. */
  readonly unrepeated?: string;
}

interface LabShrinkContext extends LabRunContext {
  readonly budget: ShrinkBudget;
}

/**
 * If a scenario still has more statements than this when its shrinking budget ends, shrinking
 * continues with the budget of later bugs.
 */
const TARGET_SHRUNK_STATEMENTS = 15;
/**
 * The most statements of a scenario in which `lab` tries to replace goroutine pauses with message
 * delays. A longer scenario can have too many pauses to try each.
 */
const MAX_STATEMENTS_FOR_PAUSE_REMOVAL = 40;

/**
 * Whether `lab` shrinks a scenario for this finding. It does so only for bugs, and not for a failed
 * assertion of the suite.
 */
export function isShrinkable({ examples: [{ observation }] }: FindingExamples): boolean {
  return observation.level === 'bug' && observation.topic !== SUITE_ASSERTION_TOPIC;
}

export async function shrinkAndTraceFinding(
  found: FindingExamples,
  tools: LabShrinkContext,
): Promise<LabFinding> {
  const { runs, examples } = found;
  const isInterrupted = (): boolean => tools.host.interrupted.aborted;
  const work = tools.budget.begin(found);
  for (const example of examples) {
    const { observation, result } = example;
    if (observation.level === 'warning' || observation.topic === SUITE_ASSERTION_TOPIC) break;
    const whole = scenarioFailingAtViolatedRule(example);
    const simpler = example.isSmall ? [] : simplerScenarioTexts(whole, tools.raft.about);
    const text = simpler.find((one) => showsSameBug(one, example, tools)) ?? whole;
    const small =
      isShrinkable(found) && !isInterrupted()
        ? await shrinkAndReplacePauses(text, example, work, tools)
        : text;
    const finding =
      reproduceWithTrace(small, example, tools) ?? reproduceWithTrace(text, example, tools);
    if (finding !== undefined)
      return { ...finding, runs, needsPause: passesWithoutGoroutinePauses(finding, tools) };
    if (!isInterrupted()) continue;
    // Ctrl-C has killed the adapter, so keep the scenario without running it again.
    const isWhole = small === text && !example.isSmall;
    const kept = isWhole ? withScenarioFooter(text, { unfinished: 'interrupted' }) : small;
    const [test] = language.parseFile('scenario.raft', kept).tests;
    return { ...observation, runs, result, scenario: { text: kept, test } };
  }
  const [{ observation, result, inSuite }] = examples;
  const unrepeated = await whyRunDoesNotRepeat(examples[0], tools);
  if (unrepeated !== undefined) return { ...observation, runs, result, unrepeated };
  return { ...observation, runs, result, inSuite, ...findMaskingFinding(examples[0], tools) };
}

/** Makes the run of a failure that has no scenario again. Undefined if it ends as it did before. */
async function whyRunDoesNotRepeat(
  { observation, result, restart }: ExampleRun,
  { raft, host: { interrupted } }: LabRunContext,
): Promise<string | undefined> {
  const isInterrupted = (): boolean => interrupted.aborted;
  if (observation.level === 'warning' || isInterrupted()) return undefined;
  const again = await runToEnd(restart(), interrupted, {});
  await readSignals();
  if (isInterrupted() || language.isSameRun(result, again)) return undefined;
  return unrepeatedRunText(
    [result, again],
    { raft },
    [result, again].some(language.isAdapterTimeout),
  );
}

/**
 * Replays an example run, and returns the other finding, if any, at which the replay fails first.
 * During the search, a run can continue after two rules break in one step, but a saved scenario
 * stops at the first. Both findings then show the same timeline.
 */
function findMaskingFinding(example: ExampleRun, tools: LabRunContext): Partial<LabFinding> {
  const { level, wasTolerated, key } = example.observation;
  const ran =
    level === 'bug' && wasTolerated
      ? runScenarioText(scenarioFailingAtViolatedRule(example), true, tools)
      : undefined;
  const hider =
    ran && problemsInRun(ran.result).find((one) => !one.wasTolerated && one.key !== key);
  return ran && hider ? { hiddenBy: hider.key, hidingTest: ran.test, result: ran.result } : {};
}

/**
 * Returns the scenario text of an example run. If that run continued after the rule violation,
 * `fail on` and `waive` lines are added, so that the scenario fails at the violated rule.
 */
function scenarioFailingAtViolatedRule({ text, observation, result, isSmall }: ExampleRun): string {
  if (!observation.wasTolerated || (isSmall && text.includes('fail on convention'))) return text;
  const { warnings = [] } = result;
  const before = warnings.slice(
    0,
    warnings.findIndex(({ rule }) => rule === observation.rule),
  );
  const waive = before.flatMap(({ rule }) => (language.waiverMistake(rule) ? [] : rule));
  const lines = language.strictnessLines({ failOn: 'convention', waive });
  return text
    .replace(/^(fail on|waive) .*\n/gm, '')
    .replace(/^edition .*$/m, (edition) => [edition, ...lines].join('\n'));
}

/**
 * Returns simplified copies of a scenario, simplest first, without the statements and settings that
 * have no effect on a course's Raft. The preferred copies also omit `check … recover alone`,
 * because a failure in the final check is easier to understand.
 */
function simplerScenarioTexts(text: string, about: Implementation): string[] {
  const [test] = language.parseFile('scenario.raft', text).tests;
  const { cluster, statements } = language.withoutLacks(test, about);
  const options = cluster.options.filter(
    (one) => one.kind !== 'setting' || /timeout/i.test(one.name.text),
  );
  const header = text.slice(0, text.search(/^cluster of/m));
  const texts = [
    statements.filter(({ action }) => !hasNoEffectOnCourseRaft(action)),
    statements,
  ].flatMap((kept) => {
    const lines = language.printStatements([
      { action: { ...cluster, options }, span: test.clusterSpan },
      ...kept,
    ]);
    const plain = `${header}${lines.join('\n')}\n${test.convergence ? '' : 'no convergence\n'}`;
    return [plain.replace(/^check .* recover alone\n/m, ''), plain];
  });
  return [...new Set(texts)];
}

/**
 * Shrinks a scenario, and replaces goroutine pauses with message delays where the bug still shows.
 * After Ctrl-C, it returns the smallest scenario so far.
 */
async function shrinkAndReplacePauses(
  text: string,
  example: ExampleRun,
  work: number,
  tools: LabShrinkContext,
): Promise<string> {
  const { budget, host } = tools;
  const small = example.isSmall ? text : await shrinkScenario(text, work, tools);
  if (countStatements(small) > MAX_STATEMENTS_FOR_PAUSE_REMOVAL) return small;
  const late = replacePausesWithMessageDelays(small, {
    traceOf: (one) => runScenarioText(one, true, tools)?.result.trace ?? [],
    shows: (one) => showsSameBug(one, example, tools),
  });
  if (late === small || host.interrupted.aborted) return small;
  // Shrink again, because only the shrinker finds out whether the scenario with delayed messages
  // still depends on its seed.
  return shrinkScenario(
    late,
    Math.max(budget.reserve, Math.min(work, budget.availableWork)),
    tools,
  );
}

async function shrinkScenario(
  text: string,
  budgetWork: number,
  tools: LabShrinkContext,
): Promise<string> {
  const { raft, host, progress, budget } = tools;
  let spent = 0;
  const small = await shrinkScenarioText(
    { runner: new FuzzRunner({ raft }) },
    text,
    { budgetWork },
    {
      isStopped: () => host.interrupted.aborted,
      advanced({ work }) {
        spent = work;
        progress.update(work / Math.max(1, budgetWork), () => 'shrinking a scenario');
      },
    },
  );
  budget.spend(spent);
  if (small === undefined) return text;
  const best = withScenarioFooter(small.text, small);
  const isLong = small.unfinished === 'cut' && countStatements(best) > TARGET_SHRUNK_STATEMENTS;
  return isLong && spent > 0 && budget.availableWork > budget.reserve
    ? shrinkScenario(best, budget.availableWork, tools)
    : best;
}

function passesWithoutGoroutinePauses(
  { scenario }: Pick<LabFinding, 'scenario'>,
  { raft, host }: LabRunContext,
): boolean {
  // For a long scenario, never claim that the bug needs a goroutine pause: only in short scenarios
  // has `lab` tried to replace the pauses with message delays.
  if (scenario === undefined || countStatements(scenario.text) > MAX_STATEMENTS_FOR_PAUSE_REMOVAL)
    return false;
  const { test } = scenario;
  const statements = test.statements.filter(({ action }) => action.kind !== 'pauseGoroutines');
  if (statements.length === test.statements.length || host.interrupted.aborted) return false;
  const without = new FuzzRunner({ raft }).start({ ...test, statements }, { plan: true });
  return language.ended(without).result().verdict === 'passed';
}

function showsSameBug(text: string, example: ExampleRun, tools: LabRunContext): boolean {
  const ran = runScenarioText(text, false, tools);
  return ran !== undefined && findSameBugInResult(ran.result, example) !== undefined;
}

/**
 * Runs a scenario with a trace, and returns the finding that it shows. Returns undefined if the run
 * does not show the example's bug.
 */
function reproduceWithTrace(
  text: string,
  example: ExampleRun,
  tools: LabRunContext,
): Omit<LabFinding, 'runs'> | undefined {
  const ran = runScenarioText(text, true, tools);
  const same = ran && findSameBugInResult(ran.result, example);
  if (ran === undefined || same === undefined) return undefined;
  const { key, level } = example.observation;
  return { ...same, key, level, result: ran.result, scenario: { text, test: ran.test } };
}

/**
 * Finds the bug of an example run in another run's result. Shrinking can move the failure to
 * another line of the student's code, which changes its key, so an equal bug id also matches.
 */
function findSameBugInResult(
  result: language.TestResult,
  { observation }: ExampleRun,
): RunProblem | undefined {
  return problemsInRun(result).find(
    ({ key, symptom, wasTolerated }) =>
      !wasTolerated &&
      (key === observation.key || bugIdOfSymptom(symptom) === bugIdOfSymptom(observation.symptom)),
  );
}

/** Runs a scenario to its end. Undefined if the text has no test, or after an interruption. */
function runScenarioText(text: string, trace: boolean, { raft, host }: LabRunContext) {
  const test = language.parseFile('scenario.raft', text).tests.at(0);
  if (test === undefined || host.interrupted.aborted) return undefined;
  const running = language.ended(new FuzzRunner({ raft }).start(test, { trace }));
  return { test, result: running.result() };
}
