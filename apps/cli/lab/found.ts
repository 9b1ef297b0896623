// Groups and ranks the bugs that `lab` finds, as `fuzz` does. Several of the simulator's rules can
// map to one rule of the course, and their violations are then reported as one finding.

import type { TestResult } from '../../../dsl/index.ts';
import { type RunsOfOneBug, bugIdOfSymptom, mergeGroupsByName } from '../../../sim/index.ts';
import type { RunningTest } from '../../system/runs/engine.ts';
import { groupBugsWorstFirst, isCommonCause } from '../../bugs/failures/ranking.ts';
import { countStatements } from '../../bugs/failures/statements.ts';
import type { RunProblem } from './observations.ts';

/** A run that shows a bug or a warning. */
export interface ExampleRun {
  /** The position of this example in the order of discovery, from 1. */
  readonly index: number;
  readonly observation: RunProblem;
  readonly result: TestResult;
  /** Starts the same run again. Unlike a run of `text`, it must come to the same hash. */
  readonly restart: () => RunningTest;
  /** The text of a scenario that reproduces the run. */
  readonly text: string;
  /** Whether `text` is already shrunk. */
  readonly isSmall?: boolean;
  /** If the run is a test of the suite: the argument with which `whitewater suite` runs it. */
  readonly inSuite?: string | undefined;
}

export type LabBug = RunsOfOneBug<ExampleRun>;

export interface FindingExamples {
  readonly runs: number;
  /** The example runs, with the cheapest to shrink first. */
  readonly examples: readonly ExampleRun[];
}

/**
 * How many failing runs are kept for each reported bug. More than one is needed, because a test of
 * the suite may fail differently when it is replayed as a plain scenario.
 */
const MAX_EXAMPLES_PER_FINDING = 3;

/**
 * Returns `bugs` with the example added to the bug that it shows. `runs` is how many runs to count
 * for it: 1, or 0 for a failure that an earlier command saved.
 */
export function withExampleRunAdded(
  bugs: readonly LabBug[],
  example: ExampleRun,
  runs: number,
): LabBug[] {
  return mergeGroupsByName(
    [...bugs, { runs, first: example, smallest: example }],
    bugDeduplicationKey,
    shrinkCostOf,
  );
}

/**
 * Groups bugs into the findings that `lab` reports, in report order: first the findings that fail a
 * large share of the `total` runs, then the other failures by severity, then the warnings.
 */
export function groupBugsIntoFindings(bugs: readonly LabBug[], total: number): FindingExamples[] {
  const failing = bugs.filter(({ smallest }) => smallest.observation.level !== 'warning');
  const keys = new Set(failing.map(findingKeyOf));
  const [failures, warnings] = [failing, bugs.filter((bug) => !keys.has(findingKeyOf(bug)))].map(
    (some) =>
      groupBugsWorstFirst(some, ({ smallest }) => smallest.observation.symptom, findingKeyOf).map(
        mergeBugsIntoFinding,
      ),
  );
  const common = failures
    .filter(({ runs }) => isCommonCause(runs, total, 'library'))
    .sort((one, other) => other.runs - one.runs);
  return [...new Set([...common, ...failures, ...warnings])];
}

function mergeBugsIntoFinding(bugs: readonly LabBug[]): FindingExamples {
  const examples = bugs
    .map(({ smallest }) => smallest)
    .sort((one, other) => shrinkCostOf(one) - shrinkCostOf(other))
    .slice(0, MAX_EXAMPLES_PER_FINDING);
  return { runs: bugs.reduce((sum, bug) => sum + bug.runs, 0), examples };
}

function findingKeyOf({ smallest }: LabBug): string {
  return smallest.observation.key;
}

/**
 * Returns a key that is equal for examples of the same bug. Examples from the suite get a key of
 * their own, so that a bug also keeps an example from outside the suite.
 */
function bugDeduplicationKey({ first: { observation, inSuite } }: LabBug): string {
  return JSON.stringify([
    bugIdOfSymptom(observation.symptom),
    observation.level,
    inSuite === undefined,
  ]);
}

/** Estimates the cost of shrinking an example. */
function shrinkCostOf({ text, result, isSmall }: ExampleRun): number {
  return isSmall ? 0 : countStatements(text) * (result.ticks + 20);
}
