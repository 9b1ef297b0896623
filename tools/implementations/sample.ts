// Checks a part of a list, because `suite --known` runs every scenario of every bug.

import { resolve } from 'node:path';
import { loadEngine } from '../../apps/engine/load.ts';
import { runToEnd } from '../../apps/system/runs/execute.ts';
import type { KnownBugCase, KnownBugEntry } from '../../apps/bugs/known/format.ts';
import { scenarioPathOfCase, bundledScenarioOfCase } from '../../apps/bugs/known/scenarios.ts';
import { failureLine, suiteTests } from '../designs/suite.ts';
import { exampleProblems } from './guide.ts';
import { entriesOf, impactOf, listOf } from './known.ts';
import { staleLines } from './measure.ts';
import type { Program } from './programs.ts';

const SUITE_SAMPLE = /\/commit\/(committed-survives-its-leader|figure-8|no-quorum-no-commit)\.raft/;

/**
 * At least one case of a bug: those whose scenarios are in the suite, which changes often, or else the first.
 * A stall comes last, because it takes longest to show.
 */
function sampledCases({ cases }: KnownBugEntry): KnownBugCase[] {
  const inSuite = cases.filter((one) => bundledScenarioOfCase(one) !== undefined);
  if (inSuite.length > 0) return inSuite;
  return [cases.find(({ rule }) => impactOf(rule) !== 'stall') ?? cases[0]];
}

/** Runs a scenario of each listed bug, a few tests of the suite, and on a library the guide's examples. Returns where the list disagrees with them. */
export async function sampleProblems(program: Program): Promise<string[]> {
  const list = listOf(program);
  const { adapter } = program;
  using engine = await loadEngine({ adapter, known: list, verifiesLater: true });
  const { known } = engine;
  if (known === undefined) throw new Error(`${list} was not loaded`);
  const { signal } = new AbortController();
  const unexplained: string[] = [];
  const ofGuide: string[] = [];
  for (const one of entriesOf(program).flatMap(sampledCases)) {
    const file = scenarioPathOfCase(resolve(list), one);
    await known.verifyTest({ file, name: one.test ?? '' }, signal);
  }
  for (const test of suiteTests(SUITE_SAMPLE)) {
    await known.verifyTest(test, signal);
    const run = engine.runner.start(known.inSuite(test), { seed: '1', trace: false });
    const result = await runToEnd(run, signal, {});
    if (!['passed', 'skipped'].includes(result.verdict) && !known.match(result).isAccepted)
      unexplained.push(failureLine(result) ?? `why ${test.file} is ${result.verdict}`);
  }
  if (!program.isServer) ofGuide.push(...(await exampleProblems(program, engine, ['1'])));
  unexplained.push(...known.failing().map(({ path }) => `how ${path} ends`));
  return [
    ...unexplained.map((what) => `${list} does not explain ${what}`),
    ...ofGuide,
    ...staleLines(list, known.summary({})),
  ];
}
