// Every scenario passes with a hundred seeds. Together they reach every situation of the coverage catalogue.

import { expect, it } from 'vitest';
import { Coverage } from '../../sim/index.ts';
import { failureOf, scenarios } from './scenarios.ts';

const SEEDS = 100;
const coverage = new Coverage(0);

it.each(scenarios)('$name passes with a hundred seeds, or with its own', ({ tests }) => {
  for (const test of tests) {
    // A pinned test runs the same with every seed.
    const seeds = test.seed === null ? SEEDS : 1;
    for (let seed = 1; seed <= seeds; seed += 1) {
      expect(failureOf(test, seed, coverage)).toBeUndefined();
    }
  }
});

it('the bundled scenarios together reach every coverage point', () => {
  expect(coverage.missing()).toEqual([]);
});
