// `npm start` runs the bundled scenarios, and prints no notes of passed tests.

import { expect, it } from 'vitest';
import { runTest } from '../../dsl/index.ts';
import { createRandomPort } from '../../fuzz/index.ts';
import { scenarios } from './scenarios.ts';

const random = createRandomPort();

// Other notes say what the test has caused on purpose, such as an unsafe recovery.
it.each(scenarios)('$name passes without a note on a line', ({ tests }) => {
  for (const test of tests) {
    const { verdict, failure, notes } = runTest(test, { seed: '1', random });
    expect(verdict, failure?.message).toBe('passed');
    expect(notes.filter((note) => /^line \d+: /.test(note))).toEqual([]);
  }
});
