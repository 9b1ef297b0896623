// Looks for a shorter random run with the same bug. Some runs stay long however they are shrunk: a
// chain of faults, each triggered by the one before, has brought the cluster into the state that
// the bug needs, and no single line of that chain can go. Other draws often get there directly.

import { type RunOptions, type TestResult, slicesOf } from '../../dsl/index.ts';
import { bugIdOf, type Finding } from '../../sim/index.ts';
import type { RandomRun } from './random-run.ts';
import type { RunSpec } from './spec.ts';
import { workOfRandomRun } from '../shrink/budget.ts';
import type { PausableRuns } from '../shrink/search.ts';
import { addsNothingToSignature } from '../shrink/target.ts';

/** The length of the random part of each try. */
const TICKS = 50;
/** Few tries show the same bug, often only one in a hundred, so they get more than the shrinker. */
const BUDGET_FACTOR = 2;

/**
 * The shortest run found that can stand for the run of `spec`. The tries have its cluster, settings
 * and kinds of faults, but other draws, and end with a run that is at most half as long. `start`
 * makes a run on the implementation under test. `budgetWork` is that for shrinking the result.
 */
export function* shorterRunLike(
  spec: RunSpec,
  start: (spec: RunSpec, options?: RunOptions) => RandomRun,
  budgetWork: number,
): PausableRuns<RandomRun | undefined> {
  const original = yield* resultOf(start(spec));
  const finding = original.failure?.finding;
  if (finding === undefined || original.failure?.isOfService) return undefined;
  const ticks = Math.min(TICKS, spec.overrides.ticks ?? TICKS);
  let shortest: RandomRun | undefined;
  let work = workOfRandomRun(original.ticks);
  for (let number = 1; work < BUDGET_FACTOR * budgetWork; number += 1) {
    const branches = [{ tick: 0, seed: `shorter${number}` }];
    const run = start(
      { ...spec, overrides: { ...spec.overrides, ticks, branches } },
      { isClusterOnly: true },
    );
    const result = yield* resultOf(run);
    // An adapter that hangs costs its timeout in each run.
    if (result.failure !== undefined && result.failure.finding === undefined) break;
    work += workOfRandomRun(result.ticks);
    if (run.ticks >= (shortest ?? original).ticks || !standsFor(result, finding)) continue;
    shortest = run;
    if (2 * run.ticks <= original.ticks) break;
  }
  return shortest;
}

function* resultOf(run: RandomRun): PausableRuns<TestResult> {
  yield null;
  for (const _ of slicesOf(run)) yield null;
  return run.result();
}

function standsFor(result: TestResult, original: Finding): boolean {
  const finding = result.failure?.finding;
  return (
    finding !== undefined &&
    bugIdOf(finding) === bugIdOf(original) &&
    addsNothingToSignature(result, original)
  );
}
