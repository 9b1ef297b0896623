// The tests in fixtures/blind get the verdicts that their authors expected.

import { readFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import { expect, it } from 'vitest';
import { tier } from '../setup/tier.ts';
import { runAll } from './helpers.ts';

tier('slow');

it.each(globSync('fixtures/blind/*/*.raft').sort())('%s', (path) => {
  const expected = path.endsWith('pass.raft') ? 'passed' : 'failed';
  const results = runAll(readFileSync(path, 'utf8'));
  expect(results).toHaveLength(30);
  expect(results.filter(({ verdict }) => verdict !== expected).map(({ test }) => test)).toEqual([]);
});
