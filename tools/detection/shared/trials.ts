// The steps of a search on a library. A trial is one test of the suite, or one run of a fuzz session.

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { globSync } from 'tinyglobby';
import { isInSuite } from '../../../apps/cli/shared/suite/score.ts';
import type { Engine } from '../../../apps/engine/load.ts';
import type { RunningTest } from '../../../apps/system/runs/engine.ts';
import { runToEnd, readSignals } from '../../../apps/system/runs/execute.ts';
import { createConfinedFileReader } from '../../../apps/system/files/port.ts';
import { testToMatchAt } from '../../../apps/bugs/known/suite-tests.ts';
import type { ParsedFile, RandomProfile, TestCase, TestResult } from '../../../dsl/index.ts';
import {
  violatedPropertyOrVerdict,
  type EditionName,
  findingName,
  matchKnownBugs,
  NEWEST_EDITION,
} from '../../../sim/index.ts';

export interface RunnableTrial {
  readonly start: (engine: Engine) => RunningTest;
  /** The file of a test. A random run has none. */
  readonly path?: string;
}

/** By name, in the order in which they run. */
export type Trials = Map<string, RunnableTrial>;

export interface TrialResult extends TestResult {
  /** Whether the library's list of known bugs accepts the failure. */
  readonly isAccepted: boolean;
}

export interface FuzzSession {
  readonly seed: string;
  readonly runs: number;
  readonly edition?: EditionName | undefined;
  readonly profile?: RandomProfile;
}

export function readScenario(
  file: string,
  { parseFile }: Pick<Engine, 'parseFile'>,
  root: string,
): ParsedFile {
  const path = resolve(root, file);
  return parseFile(file, readFileSync(path, 'utf8'), createConfinedFileReader({ path }, root));
}

/** A test with the default seed. */
export function testTrial(test: TestCase, root: string): RunnableTrial {
  return {
    path: resolve(root, test.file),
    start: (engine) => engine.runner.start(test, { seed: '1', trace: false }),
  };
}

export function suiteTrials(engine: Engine, root: string): Trials {
  const trials: Trials = new Map();
  for (const file of globSync('scenarios/*/**/*.raft', { cwd: root }).sort()) {
    const { tests } = readScenario(file, engine, root);
    for (const test of tests.filter(isInSuite)) {
      // The tests of a `for` line have the same line, and their values at the end of their names.
      const values = / \[.*\]$/.exec(test.name)?.[0] ?? '';
      trials.set(`${file}:${test.line}${values}`, testTrial(test, root));
    }
  }
  return trials;
}

/** The runs of `fuzz`, which counts them from 0. */
export function randomTrials(session: FuzzSession): Trials {
  const { seed, runs, edition = NEWEST_EDITION, profile = 'everything' } = session;
  const spec = { profile, overrides: {}, edition };
  return new Map(
    Array.from({ length: runs }, (_, index) => [
      `run ${index}`,
      {
        start: ({ runner }) => runner.startRandom({ ...spec, seed: `${seed}.${index}` }),
      },
    ]),
  );
}

/** Runs a trial to its end, in this process. Errors: throws if it is interrupted. */
export async function runTrial(
  { start, path }: RunnableTrial,
  engine: Engine,
  signal: AbortSignal,
): Promise<TrialResult> {
  const result = await runToEnd(start(engine), signal, {});
  await readSignals();
  signal.throwIfAborted();
  const place = path === undefined ? undefined : testToMatchAt(path, result.test);
  const { isAccepted } = matchKnownBugs(engine.patterns ?? [], result, place);
  return { ...result, isAccepted };
}

/** The rule that a failed trial broke, with its facts. */
export function failureName(result: TestResult): string {
  const finding = result.failure?.finding;
  return finding === undefined ? violatedPropertyOrVerdict(result) : findingName(finding);
}
