// One mistake as it is reported: its example is shrunk, and run once more with a trace.

import * as language from '../../../dsl/index.ts';
import { createRandomPort, Shrinker } from '../../../fuzz/index.ts';
import type { Listener } from '../../../sim/index.ts';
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
    // The final recovery is easier to understand than that of a majority alone.
    const plain = whole.replace(/^check .* recover alone\n/m, '');
    const text = plain !== whole && traced(plain, example, tools) ? plain : whole;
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
  while (meter.work < SHRINK_WORK && !host.interrupted.aborted && !shrinker.advance(1)) {
    const share = Math.max(shrinker.progress.runs / SHRINK_RUNS, meter.work / SHRINK_WORK);
    progress.update(share, () => 'shrinking a scenario');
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
