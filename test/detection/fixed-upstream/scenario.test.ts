// The scenario of a real bug must keep failing by its rule, and only before the fix.

import { expect, test } from 'vitest';
import { readBugs } from '../../../tools/detection/fixed-upstream/list.ts';
import { symptomsOf } from '../../../tools/detection/fixed-upstream/scenario.ts';
import type { Failure } from '../../../tools/detection/fixed-upstream/search.ts';

const BUGS = readBugs('tools/detection/fixed-upstream/bugs.json');
const BUG = { ...BUGS[0], rule: 'convergence/no-write', symptoms: [] };

/** A version on which the only test fails by that rule, or else passes. */
function version(name: string, rule?: string) {
  const trial = { scenario: BUG.scenario, test: '' };
  const failures: Failure[] =
    rule === undefined
      ? []
      : [{ trial, finding: { property: 'convergence', rule, facts: [], after: [] }, message: '' }];
  return {
    name,
    run: () => Promise.resolve({ failures, passed: 1 - failures.length, tests: 1 }),
    commandFor: (file: string) => `run ${file} on ${name}`,
  };
}

test('every bug records its rule', () => {
  expect(BUGS.filter(({ rule }) => rule === undefined)).toEqual([]);
});

test('a scenario that still catches its bug gives the symptom', async () => {
  expect(await symptomsOf(BUG, version('old', 'no-write'), version('fixed'))).toEqual([BUG.rule]);
});

test.for([
  { old: undefined, fixed: undefined, shown: 'old' },
  { old: 'no-leader', fixed: undefined, shown: 'old' },
  { old: 'no-write', fixed: 'no-write', shown: 'fixed' },
])('a lost catch names the bug and a command: $old, $fixed', async ({ old, fixed, shown }) => {
  await expect(symptomsOf(BUG, version('old', old), version('fixed', fixed))).rejects.toMatchObject(
    {
      message: expect.stringContaining(BUG.id) as string,
      hint: expect.arrayContaining([`to see it: run ${BUG.scenario} on ${shown}`]) as string[],
    },
  );
});
