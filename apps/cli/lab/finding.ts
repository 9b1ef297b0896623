// One mistake as it is reported: its example is shrunk, and run once more with a trace.

import * as language from '../../../dsl/index.ts';
import { createRandomPort, LAB_WORK, Shrinker } from '../../../fuzz/index.ts';
import type { Implementation } from '../../../sim/index.ts';
import { withRemarks } from '../../system/failures/remarks.ts';
import { shrinkText } from '../../system/failures/shrinking.ts';
import { statementsIn } from '../../system/failures/statements.ts';
import { isForeign } from './course-lines.ts';
import type { Example, Found, Tools } from './search.ts';
import { CLAIM, type Sighting, sightingsIn } from './sightings.ts';
import { TOPICS } from './topics.ts';

export interface Finding extends Sighting {
  /** How many tests and random runs have shown it. */
  readonly runs: number;
  /** A run that shows it; traced if there is a scenario, unless the command was interrupted. */
  readonly result: language.TestResult;
  /** A scenario that fails with it. */
  readonly scenario?: { readonly text: string; readonly test: language.TestCase };
  /** Whether that scenario pauses goroutines, and passes if it does not. */
  readonly needsPause?: boolean;
  /** Without a scenario: the key of the finding that ends its example first. */
  readonly hiddenBy?: string | undefined;
  readonly inSuite?: string | undefined;
}

const LEVELS = ['bug', 'error', 'warning'];
/** A student reads the first finding, so its scenario gets so many budgets while it has more lines than `SHORT`. */
const FIRST_ROUNDS = 3;
const SHORT = 15;

/** The most severe first. */
export function bySeverity(one: Sighting, other: Sighting): number {
  const ids = Object.keys(TOPICS);
  const rank = ({ topic }: Sighting): number => (topic in TOPICS ? ids.indexOf(topic) : ids.length);
  return LEVELS.indexOf(one.level) - LEVELS.indexOf(other.level) || rank(one) - rank(other);
}

/** `isFirst`: whether it heads the report. */
export async function findingOf(
  { runs, examples }: Found,
  tools: Tools,
  isFirst: boolean,
): Promise<Finding> {
  const isInterrupted = (): boolean => tools.host.interrupted.aborted;
  for (const example of examples) {
    const { sighting, result } = example;
    const { level, topic } = sighting;
    if (level === 'warning' || topic === CLAIM) break;
    const whole = endingAt(example);
    const simpler = example.isSmall ? [] : simplerTexts(whole, tools.raft.about);
    const text = simpler.find((one) => traced(one, example, tools)) ?? whole;
    const isShrunk = !example.isSmall && level !== 'error' && !isInterrupted();
    const small = isShrunk ? await shrunk(text, tools, isFirst ? FIRST_ROUNDS : 1) : text;
    const finding = traced(small, example, tools) ?? traced(text, example, tools);
    if (finding !== undefined) return { ...finding, runs, needsPause: needsPause(finding, tools) };
    if (!isInterrupted()) continue;
    // Ctrl-C has ended the adapter, so the scenario is kept without another run.
    const isWhole = small === text && !example.isSmall;
    const kept = isWhole ? withRemarks(text, { unfinished: 'interrupted' }) : small;
    const [test] = language.parseFile('scenario.raft', kept).tests;
    return { ...sighting, runs, result, scenario: { text: kept, test } };
  }
  const [{ sighting, result, inSuite }] = examples;
  return { ...sighting, runs, result, inSuite, hiddenBy: hiderOf(examples[0], tools) };
}

/** A run can go on past two rules that break in one step, but a scenario ends at the first. */
function hiderOf(example: Example, { raft, host }: Tools): string | undefined {
  const { level, wasTolerated, key } = example.sighting;
  if (level !== 'bug' || !wasTolerated || host.interrupted.aborted) return undefined;
  const [test] = language.parseFile('scenario.raft', endingAt(example)).tests;
  const result = language.runTest(test, { raft, random: createRandomPort() });
  return sightingsIn(result).find((one) => !one.wasTolerated && one.key !== key)?.key;
}

/** The scenario of an example. If its run went on past the rule, this one ends there. */
function endingAt({ text, sighting, result, isSmall }: Example): string {
  if (!sighting.wasTolerated || (isSmall && text.includes('fail on convention'))) return text;
  const { warnings = [] } = result;
  const before = warnings.slice(
    0,
    warnings.findIndex(({ rule }) => rule === sighting.rule),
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

/** After an interruption, the smallest so far. */
async function shrunk(text: string, tools: Tools, rounds: number): Promise<string> {
  const { raft, host, progress } = tools;
  const small = await shrinkText(
    { ...language, Shrinker, raft },
    text,
    { budgetWork: LAB_WORK },
    {
      isStopped: () => host.interrupted.aborted,
      advanced: ({ work }) => progress.update(work / LAB_WORK, () => 'shrinking a scenario'),
    },
  );
  if (small === undefined) return text;
  const best = withRemarks(small.text, small);
  const isLong = small.unfinished === 'cut' && statementsIn(best) > SHORT;
  return isLong && rounds > 1 ? shrunk(best, tools, rounds - 1) : best;
}

function needsPause({ scenario }: Pick<Finding, 'scenario'>, { raft, host }: Tools): boolean {
  if (scenario === undefined || host.interrupted.aborted) return false;
  const { test } = scenario;
  const statements = test.statements.filter(({ action }) => action.kind !== 'pauseGoroutines');
  if (statements.length === test.statements.length) return false;
  const run = new language.TestRun({ ...test, statements }, { raft, plan: true });
  while (!run.advance(Infinity)) continue;
  return run.result().verdict === 'passed';
}

/** Undefined unless the scenario fails with the topic of the example. */
function traced(
  text: string,
  { sighting }: Example,
  { raft, host }: Tools,
): Omit<Finding, 'runs'> | undefined {
  const test = language.parseFile('scenario.raft', text).tests.at(0);
  if (test === undefined || host.interrupted.aborted) return undefined;
  const result = language.runTest(test, { raft, trace: true, random: createRandomPort() });
  const same = sightingsIn(result).find(
    ({ key, wasTolerated }) => key === sighting.key && !wasTolerated,
  );
  return same && { ...same, level: sighting.level, result, scenario: { text, test } };
}
