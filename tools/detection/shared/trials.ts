// The tests of the suite and the runs of a fuzz session, to be started one by one.

import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import { isInSuite } from '../../../apps/cli/suite/score.ts';
import { engineOf, type Modules, type RunningTest } from '../../../apps/system/engine-loader.ts';
import type { RandomProfile } from '../../../dsl/index.ts';
import { type EditionName, NEWEST_EDITION } from '../../../sim/index.ts';
import { readScenario } from './scenario.ts';

/** How each trial starts, by its name. `path` is the file of a scenario. */
export type Trials = Map<string, { start: (modules: Modules) => RunningTest; path?: string }>;

export interface FuzzSession {
  readonly seed: string;
  readonly runs: number;
  readonly edition?: EditionName | undefined;
  readonly profile?: RandomProfile;
}

export function suiteTrials(language: Modules, root: string): Trials {
  const trials: Trials = new Map();
  for (const file of globSync('scenarios/*/**/*.raft', { cwd: root }).sort()) {
    const path = join(root, file);
    const { tests } = readScenario(file, language, root);
    for (const test of tests.filter(isInSuite)) {
      // The tests of a `for` line have the same line, and their values at the end of their names.
      const values = / \[.*\]$/.exec(test.name)?.[0] ?? '';
      trials.set(`${file}:${test.line}${values}`, {
        path,
        start: (modules) => engineOf(modules).start(test, { seed: '1', trace: false }),
      });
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
        start: ({ RandomRun, raft }) =>
          new RandomRun({ ...spec, seed: `${seed}.${index}` }, { raft }),
      },
    ]),
  );
}
