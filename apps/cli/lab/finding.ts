// One mistake as it is reported: its example is shrunk, and run once more with a trace.

import * as language from '../../../dsl/index.ts';
import { createRandomPort, Shrinker } from '../../../fuzz/index.ts';
import type { Implementation, Listener } from '../../../sim/index.ts';
import { breathe } from '../../system/host.ts';
import type { Example, Found, Tools } from './search.ts';
import { CLAIM, type Sighting, sightingsIn } from './sightings.ts';
import { TOPICS } from './topics.ts';

export interface Finding extends Sighting {
  /** How many tests and random runs have shown it. */
  readonly runs: number;
  /** A run that shows it; traced if there is a scenario. */
  readonly result: language.TestResult;
  /** A scenario that fails with it. */
  readonly scenario?: { readonly text: string; readonly test: language.TestCase };
  readonly inSuite?: string | undefined;
}

/** The bounds of shrinking one scenario, which come to a few seconds: runs, and about the calls of the adapter in them. */
const SHRINK_RUNS = 400;
const SHRINK_WORK = 150_000;
/** A scenario with more lines explains little, so it gets more work. */
const LONG = { lines: 15, factor: 6 };
const LEVELS = ['bug', 'error', 'warning'];

/** The most severe first. */
export function bySeverity(one: Sighting, other: Sighting): number {
  const ids = Object.keys(TOPICS);
  const rank = ({ topic }: Sighting): number => (topic in TOPICS ? ids.indexOf(topic) : ids.length);
  return LEVELS.indexOf(one.level) - LEVELS.indexOf(other.level) || rank(one) - rank(other);
}

export async function findingOf({ runs, examples }: Found, tools: Tools): Promise<Finding> {
  for (const example of examples) {
    const { level, topic } = example.sighting;
    if (level === 'warning' || topic === CLAIM || tools.host.interrupted.aborted) break;
    const whole = endingAt(example);
    const simpler = example.isSmall ? [] : simplerTexts(whole, tools.raft.about);
    const text = simpler.find((one) => traced(one, example, tools)) ?? whole;
    const small = example.isSmall || level === 'error' ? text : await shrunk(text, tools);
    const finding = traced(small, example, tools) ?? traced(text, example, tools);
    if (finding !== undefined) return { ...finding, runs };
  }
  const [{ sighting, result, inSuite }] = examples;
  return { ...sighting, runs, result, inSuite };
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
  const lines = language.printStatements([
    { action: { ...cluster, options }, span: test.clusterSpan },
    ...statements,
  ]);
  const header = text.slice(0, text.search(/^cluster of/m));
  const plain = `${header}${lines.join('\n')}\n${test.convergence ? '' : 'no convergence\n'}`;
  return [...new Set([plain.replace(/^check .* recover alone\n/m, ''), plain])];
}

async function shrunk(text: string, { raft, host, progress }: Tools): Promise<string> {
  const meter = new Meter();
  class TestRun extends language.TestRun {
    constructor(...given: ConstructorParameters<typeof language.TestRun>) {
      super(...given);
      this.scope.world.listen(meter);
    }
  }
  // With a list of known findings, even an empty one, the result breaks the same rule.
  const options = { raft, known: [], budgetRuns: SHRINK_RUNS };
  const shrinker = new Shrinker({ ...language, TestRun }, text, options);
  const budget = (): number =>
    SHRINK_WORK * (shrinker.progress.statements > LONG.lines ? LONG.factor : 1);
  while (
    (meter.work < SHRINK_WORK || meter.work < budget()) &&
    !host.interrupted.aborted &&
    !shrinker.advance(1)
  ) {
    progress.update(meter.work / SHRINK_WORK, () => 'shrinking a scenario');
    await breathe();
  }
  return host.interrupted.aborted ? text : shrinker.best.text;
}

/** Counts work instead of time, so that the same code always gets the same scenario. */
class Meter implements Listener {
  work = 0;

  sent(): void {
    this.work += 1;
  }

  tickEnded(): void {
    this.work += 3;
  }

  copy(): Listener {
    return this;
  }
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
