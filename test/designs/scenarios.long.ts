// A scenario that ships says what it needs: it does not fail only because of one of these designs.

import { expect, test } from 'vitest';
import { runTest, type TestCase } from '../../dsl/index.ts';
import { createRandomPort } from '../../fuzz/index.ts';
import { Adapter, connectionTo } from '../../protocol/index.ts';
import { createDesign } from '../../tools/designs/designs.ts';
import { scenarios } from '../scenarios/scenarios.ts';

// `fresh-ids` also takes its own snapshots.
test.each(['no-no-op', 'mapped-terms', 'first-entry', 'fresh-ids'])('%s', (design) => {
  const lacking = scenarios.filter(({ tests }) =>
    tests.some((one) => fails(one, design) && !fails(one, 'paper')),
  );
  expect(lacking.map(({ name }) => name)).toEqual([]);
});

function fails(one: TestCase, design: string): boolean {
  const raft = new Adapter(() => connectionTo(() => createDesign(design)));
  return runTest(one, { raft, random: createRandomPort() }).failure !== undefined;
}
