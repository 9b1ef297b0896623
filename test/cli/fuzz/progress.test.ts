// The first format of a progress file has no checksum, so only its schema notices damage.

import { expect, test } from 'vitest';
import { parseProgressFile } from '../../../apps/cli/shared/fuzzing/progress/read-progress.ts';
import { EMPTY_TOTALS } from '../../../apps/cli/shared/session/totals.ts';

const RUN = {
  ...{ index: 1, ticket: '0.5.0:everything:1.1:5b2e', verdict: 'broken', property: 'broken' },
  ...{ message: 'hangs', signature: 'hangs', ticks: 0, hash: '-'.repeat(16) },
  ...{ statements: 0, plan: null },
};
const bugs = (change: object = {}): object[] => [
  { signature: 'hangs', runs: 1, first: RUN, smallest: { ...RUN, ...change } },
];
const TOTALS = {
  ...{ runs: 2, ticks: 9, failed: 1, digest: [1, 2] },
  ...{ bugs: bugs(), coverage: null, faults: { crashes: 1 } },
};
const REST = { different: [], elapsedMs: 0.5, earlier: [] };
const read = (totals: object): unknown =>
  parseProgressFile(JSON.stringify({ ...REST, totals })).progress;

test('totals that 0.5.0 did not store are empty', () => {
  expect(read(TOTALS)).toEqual({ ...REST, edition: '0.5', totals: { ...EMPTY_TOTALS, ...TOTALS } });
});

test.each([
  ...Object.keys(TOTALS).map((name) => ({ [name]: undefined })),
  { failed: 3 },
  { digest: [1] },
  { bugs: bugs({ property: '../x' }) },
  { bugs: bugs({ ticket: 'a:/../x' }) },
])('totals with %o are damaged', (change) => {
  expect(read({ ...TOTALS, ...change })).toBeUndefined();
});
