// Each planted mistake in the protocol fails a test that runs on foreign Rafts, or has a reason why it need not.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runTest, type TestCase } from '../../dsl/index.ts';
import { suiteTests } from '../../tools/designs/suite.ts';
import { plantInCore } from '../../tools/detection/planting/index.ts';
import { coreAdapter } from '../protocol/core-adapter.ts';
import { sampleOf } from '../setup/sweep.ts';
import { bugs } from './protocol-bugs.ts';

const { caughtBy, harmless } = JSON.parse(
  readFileSync('test/bugs/by-the-suite.json', 'utf8'),
) as Record<'caughtBy' | 'harmless', Record<string, string>>;

test('by-the-suite.json lists every planted protocol bug once, as caught or as harmless', () => {
  const named = [caughtBy, harmless].flatMap((some) => Object.keys(some));
  expect(named.sort()).toEqual(bugs.map(({ id }) => id).sort());
});

const caught = bugs.filter(({ id }) => id in caughtBy);

test.each(sampleOf(caught, 12))(
  'a suite test catches the planted bug $id behind an adapter',
  async (bug) => {
    const core = await plantInCore(bug);
    const run = (one: TestCase, raft = coreAdapter()) =>
      runTest({ ...one, suite: { knownLines: [] } }, { raft, failOn: 'act' });
    const catches = (one: TestCase) =>
      run(one, coreAdapter(core)).failure !== undefined && run(one).verdict === 'passed';
    expect(suiteTests(new RegExp(caughtBy[bug.id])).some(catches)).toBe(true);
  },
);
