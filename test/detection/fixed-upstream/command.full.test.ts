// `npm run fixed-upstream` with pip: a version that cannot be tested is an error, and never a catch.

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith } from '../../cli/surroundings.ts';

const SCENARIO = readFileSync(
  'tools/detection/fixed-upstream/scenarios/pysyncobj-forgotten-vote.raft',
  'utf8',
);

/** The versions before and after the supposed fix. */
const PAIRS = {
  missing: ['0.3.999', '0.3.16'],
  // The adapter imports a module that this version lacks.
  unfit: ['0.3.4', '0.3.16'],
  unfixed: ['0.3.15', '0.3.15'],
};

test.skipIf(spawnSync('pip3', ['--version']).status !== 0)('a bad version is never found', () => {
  const common = { group: 1, library: 'pysyncobj', title: 'A title', upstream: 'none' };
  const bugs = Object.entries(PAIRS).map(([id, [before, after]]) => ({
    id,
    before,
    after,
    ...common,
  }));
  const folder = folderWith({
    'bugs.json': JSON.stringify(bugs),
    ...Object.fromEntries(bugs.map(({ id }) => [`scenarios/${id}.raft`, SCENARIO])),
  });
  const words = ['run', '-s', 'fixed-upstream', '--', '--bugs', join(folder, 'bugs.json')];
  const { status, stdout, stderr } = spawnSync('npm', words, { encoding: 'utf8' });
  expect(stderr).toContain('cannot build pysyncobj 0.3.999');
  expect(stderr).toContain('cannot test pysyncobj 0.3.4');
  expect(stderr).toContain('the scenario of unfixed does not pass on pysyncobj 0.3.15');
  expect(stdout).toContain('0 of 3 found (group 1: 0 of 3), 3 not measured');
  expect(status).toBe(2);
});
