// One mistake as it is reported: its example is shrunk, and run once more with a trace.

import * as language from '../../../dsl/index.ts';
import { createRandomPort, Shrinker } from '../../../fuzz/index.ts';
import { bugIdOfSymptom, type Implementation } from '../../../sim/index.ts';
import { withRemarks } from '../../system/failures/remarks.ts';
import { shrinkText } from '../../system/failures/shrinking.ts';
import { statementsIn } from '../../system/failures/statements.ts';
import type { Budget } from './budget.ts';
import { isForeign } from './course-lines.ts';
import type { Example, Found } from './found.ts';
import { withLateMessages } from './late-messages.ts';
import type { Tools } from './search.ts';
import { CLAIM, type Observation, observationsIn } from './observations.ts';

export interface Finding extends Observation {
  /** How many tests and random runs have shown it. */
  readonly runs: number;
  /** A run that shows it; traced if there is a scenario or `hiddenBy`, unless the command was interrupted. */
  readonly result: language.TestResult;
  /** A scenario that fails with it. */
  readonly scenario?: { readonly text: string; readonly test: language.TestCase };
  /** Whether that scenario pauses goroutines, and passes if it does not. */
  readonly needsPause?: boolean;
  /** Without a scenario: the key of the finding that ends its example first. */
  readonly hiddenBy?: string | undefined;
  /** With `hiddenBy`: the test that ends with that other finding. */
  readonly hidingTest?: language.TestCase;
  readonly inSuite?: string | undefined;
}

interface Shrinking extends Tools {
  readonly budget: Budget;
}

/** While a scenario has more lines, it takes work from the findings below it. */
const SHORT = 15;
/** A longer scenario can have many pauses, and is too slow to try a late message for each. */
const LATE_MESSAGE_LINES_MAX = 40;

/** Whether a finding gets a scenario that is shrunk. */
export function isShrinkable({ examples: [{ observation }] }: Found): boolean {
  return observation.level === 'bug' && observation.topic !== CLAIM;
}

export async function findingOf(found: Found, tools: Shrinking): Promise<Finding> {
  const { runs, examples } = found;
  const isInterrupted = (): boolean => tools.host.interrupted.aborted;
  const work = tools.budget.begin(found);
  for (const example of examples) {
    const { observation, result } = example;
    if (observation.level === 'warning' || observation.topic === CLAIM) break;
    const whole = endingAt(example);
    const simpler = example.isSmall ? [] : simplerTexts(whole, tools.raft.about);
    const text = simpler.find((one) => shows(one, example, tools)) ?? whole;
    const small =
      isShrinkable(found) && !isInterrupted() ? await plainest(text, example, work, tools) : text;
    const finding = traced(small, example, tools) ?? traced(text, example, tools);
    if (finding !== undefined) return { ...finding, runs, needsPause: needsPause(finding, tools) };
    if (!isInterrupted()) continue;
    // Ctrl-C has ended the adapter, so the scenario is kept without another run.
    const isWhole = small === text && !example.isSmall;
    const kept = isWhole ? withRemarks(text, { unfinished: 'interrupted' }) : small;
    const [test] = language.parseFile('scenario.raft', kept).tests;
    return { ...observation, runs, result, scenario: { text: kept, test } };
  }
  const [{ observation, result, inSuite }] = examples;
  return { ...observation, runs, result, inSuite, ...hiderOf(examples[0], tools) };
}

/** A run can go on past two rules that break in one step, but a scenario ends at the first. Both have the same timeline. */
function hiderOf(example: Example, tools: Tools): Partial<Finding> {
  const { level, wasTolerated, key } = example.observation;
  const ran = level === 'bug' && wasTolerated ? run(endingAt(example), true, tools) : undefined;
  const hider =
    ran && observationsIn(ran.result).find((one) => !one.wasTolerated && one.key !== key);
  return ran && hider ? { hiddenBy: hider.key, hidingTest: ran.test, result: ran.result } : {};
}

/** The scenario of an example. If its run went on past the rule, this one ends there. */
function endingAt({ text, observation, result, isSmall }: Example): string {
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
 * A scenario without what the course lacks, which the run has skipped anyway. At best it also ends in the final recovery,
 * which is easier to understand than that of a majority alone.
 */
function simplerTexts(text: string, about: Implementation): string[] {
  const [test] = language.parseFile('scenario.raft', text).tests;
  const { cluster, statements } = language.withoutLacks(test, about);
  const options = cluster.options.filter(
    (one) => one.kind !== 'setting' || /timeout/i.test(one.name.text),
  );
  const header = text.slice(0, text.search(/^cluster of/m));
  const texts = [statements.filter(({ action }) => !isForeign(action)), statements].flatMap(
    (kept) => {
      const lines = language.printStatements([
        { action: { ...cluster, options }, span: test.clusterSpan },
        ...kept,
      ]);
      const plain = `${header}${lines.join('\n')}\n${test.convergence ? '' : 'no convergence\n'}`;
      return [plain.replace(/^check .* recover alone\n/m, ''), plain];
    },
  );
  return [...new Set(texts)];
}

/** Shrunk, and without the pauses that only make a message late. After an interruption, the smallest so far. */
async function plainest(
  text: string,
  example: Example,
  work: number,
  tools: Shrinking,
): Promise<string> {
  const { budget, host } = tools;
  const small = example.isSmall ? text : await shrunk(text, work, tools);
  if (statementsIn(small) > LATE_MESSAGE_LINES_MAX) return small;
  const late = withLateMessages(small, {
    traceOf: (one) => run(one, true, tools)?.result.trace ?? [],
    shows: (one) => shows(one, example, tools),
  });
  if (late === small || host.interrupted.aborted) return small;
  // Only the shrinker finds out whether the new lines need the seed.
  return shrunk(late, Math.max(budget.reserve, Math.min(work, budget.most)), tools);
}

async function shrunk(text: string, budgetWork: number, tools: Shrinking): Promise<string> {
  const { raft, host, progress, budget } = tools;
  let spent = 0;
  const small = await shrinkText(
    { ...language, Shrinker, raft },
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
  const best = withRemarks(small.text, small);
  const isLong = small.unfinished === 'cut' && statementsIn(best) > SHORT;
  return isLong && spent > 0 && budget.most > budget.reserve
    ? shrunk(best, budget.most, tools)
    : best;
}

function needsPause({ scenario }: Pick<Finding, 'scenario'>, { raft, host }: Tools): boolean {
  // Late messages were tried only on a short scenario.
  if (scenario === undefined || statementsIn(scenario.text) > LATE_MESSAGE_LINES_MAX) return false;
  const { test } = scenario;
  const statements = test.statements.filter(({ action }) => action.kind !== 'pauseGoroutines');
  if (statements.length === test.statements.length || host.interrupted.aborted) return false;
  const without = new language.TestRun({ ...test, statements }, { raft, plan: true });
  while (!without.advance(Infinity)) continue;
  return without.result().verdict === 'passed';
}

function shows(text: string, example: Example, tools: Tools): boolean {
  const ran = run(text, false, tools);
  return ran !== undefined && sameIn(ran.result, example) !== undefined;
}

/** Undefined unless the scenario shows the bug of the example. */
function traced(text: string, example: Example, tools: Tools): Omit<Finding, 'runs'> | undefined {
  const ran = run(text, true, tools);
  const same = ran && sameIn(ran.result, example);
  if (ran === undefined || same === undefined) return undefined;
  const { key, level } = example.observation;
  return { ...same, key, level, result: ran.result, scenario: { text, test: ran.test } };
}

/** The shrinker keeps the bug, which may then show at another line of the student's code. */
function sameIn(result: language.TestResult, { observation }: Example): Observation | undefined {
  return observationsIn(result).find(
    ({ key, symptom, wasTolerated }) =>
      !wasTolerated &&
      (key === observation.key || bugIdOfSymptom(symptom) === bugIdOfSymptom(observation.symptom)),
  );
}

/** Undefined if the text is no test, or after an interruption. */
function run(text: string, trace: boolean, { raft, host }: Tools) {
  const test = language.parseFile('scenario.raft', text).tests.at(0);
  if (test === undefined || host.interrupted.aborted) return undefined;
  const running = new language.TestRun(test, { raft, trace, random: createRandomPort() });
  while (!running.advance(Infinity)) continue;
  return { test, result: running.result() };
}
