// The bugs of a search, grouped and ranked as `fuzz` does it. The bugs of one topic make one finding, because the course has
// fewer topics than the simulator has rules.

import type { TestResult } from '../../../dsl/index.ts';
import { type RunsOfOneBug, bugIdOfSymptom, mergeGroupsByName } from '../../../sim/index.ts';
import { familiesOf, isCommon } from '../../system/failures/ranking.ts';
import { statementsIn } from '../../system/failures/statements.ts';
import type { Observation } from './observations.ts';

/** A run that shows a mistake. */
export interface Example {
  /** Counts the runs that showed a mistake. */
  readonly index: number;
  readonly observation: Observation;
  readonly result: TestResult;
  /** A scenario that does the same. */
  readonly text: string;
  /** Whether that is shrunk already. */
  readonly isSmall?: boolean;
  /** For a test of the suite, what `whitewater suite` takes to run it. */
  readonly inSuite?: string | undefined;
}

export type Bug = RunsOfOneBug<Example>;

export interface Found {
  readonly runs: number;
  /** The best first. */
  readonly examples: readonly Example[];
}

/** A test of the suite may not fail in the same way as a plain scenario, so there are spare examples. */
const EXAMPLES_MAX = 3;

/** `runs` is 0 for a saved failure, which is no run of the search. */
export function withExample(bugs: readonly Bug[], example: Example, runs: number): Bug[] {
  return mergeGroupsByName([...bugs, { runs, first: example, smallest: example }], nameOf, costOf);
}

/** In the order of the report: what fails many of the `total` runs, the other failures with the worst first, and warnings. */
export function foundIn(bugs: readonly Bug[], total: number): Found[] {
  const failing = bugs.filter(({ smallest }) => smallest.observation.level !== 'warning');
  const keys = new Set(failing.map(findingKeyOf));
  const [failures, warnings] = [failing, bugs.filter((bug) => !keys.has(findingKeyOf(bug)))].map(
    (some) =>
      familiesOf(some, ({ smallest }) => smallest.observation.symptom, findingKeyOf).map(joined),
  );
  const common = failures
    .filter(({ runs }) => isCommon(runs, total, 'library'))
    .sort((one, other) => other.runs - one.runs);
  return [...new Set([...common, ...failures, ...warnings])];
}

function joined(bugs: readonly Bug[]): Found {
  const examples = bugs
    .map(({ smallest }) => smallest)
    .sort((one, other) => costOf(one) - costOf(other))
    .slice(0, EXAMPLES_MAX);
  return { runs: bugs.reduce((sum, bug) => sum + bug.runs, 0), examples };
}

function findingKeyOf({ smallest }: Bug): string {
  return smallest.observation.key;
}

/** The suite's examples of a bug are kept apart from the others, so that there is a spare one. */
function nameOf({ first: { observation, inSuite } }: Bug): string {
  return JSON.stringify([
    bugIdOfSymptom(observation.symptom),
    observation.level,
    inSuite === undefined,
  ]);
}

/** Roughly how long it takes to shrink. */
function costOf({ text, result, isSmall }: Example): number {
  return isSmall ? 0 : statementsIn(text) * (result.ticks + 20);
}
