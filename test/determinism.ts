// Makes every run of the tests' campaigns twice, on other threads, in reverse order and traced,
// with the same seeds and at least as many runs. Run `npm run build` first, then
// `node test/determinism.ts`. CI makes a share of the runs.

import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { RANDOM_PROFILES } from '../dsl/index.ts';
import { sweep } from './setup/sweep.ts';

/** The prefixes of the seeds in the tests' campaigns, by profile. Most use `everything`. */
const SEEDS_OF_EVERYTHING = sweep(['1', 'other', 'kinds', 'plan'], ['1'], 'full');
const SEEDS = ['1'];

const RUNS_OF_EVERYTHING = sweep(600, 10, 'full');
const RUNS = sweep(60, 5, 'full');

using folder = mkdtempDisposableSync(join(tmpdir(), 'whitewater-determinism-'));
for (const profile of RANDOM_PROFILES) {
  const isWhole = profile === 'everything';
  for (const seed of isWhole ? SEEDS_OF_EVERYTHING : SEEDS) {
    const runs = String(isWhole ? RUNS_OF_EVERYTHING : RUNS);
    const out = join(folder.path, `${profile}-${seed}`);
    const words = ['fuzz', '--profile', profile, '--seed', seed, '--runs', runs, '--out', out];
    const command = [join(import.meta.dirname, '../bin/whitewater.js'), ...words];
    const { status } = spawnSync(process.execPath, [...command, '--check-determinism'], {
      stdio: 'inherit',
    });
    if (status !== 0) process.exitCode = 1;
  }
}
