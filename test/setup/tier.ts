// Declares single tests of a higher tier than their file's, as in `slow.test(title, body)`.
// The tags and `skipIf` of vitest would report each of them as skipped in the lower tiers.

import { beforeEach, describe, it, test, type TestContext } from 'vitest';
import { reaches, type Tier } from './sweep.ts';

interface TestFunctions {
  readonly describe: typeof describe;
  readonly it: typeof it;
  readonly test: typeof test;
}

/** Accepts any chain of calls, such as `.test.each(rows)(title, body)`, and declares no test. */
const undeclared: unknown = new Proxy(
  () => {
    beforeEach(keepUnusedSnapshots);
    return undeclared;
  },
  { get: () => undeclared },
);

/** Otherwise vitest would call the snapshots of an undeclared test obsolete, and `-u` would delete them. */
function keepUnusedSnapshots({ expect }: TestContext): void {
  const { snapshotState } = expect.getState();
  for (const key of snapshotState.getUncheckedKeys())
    snapshotState.markSnapshotsAsCheckedForTest(key.replace(/ \d+$/, ''));
}

/** Decides at each use, because `npm run check` gives each file its own tier. */
function declaredFrom(tier: Tier): TestFunctions {
  return new Proxy<TestFunctions>(
    { describe, it, test },
    { get: (real, name: keyof TestFunctions) => (reaches(tier) ? real[name] : undeclared) },
  );
}

export const fast: TestFunctions = declaredFrom('fast');
export const slow: TestFunctions = declaredFrom('slow');
export const long: TestFunctions = declaredFrom('long');
export const full: TestFunctions = declaredFrom('full');
