// Every bug records the scenario that catches it. `npm run planted-libraries -- --replay` runs them.

import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';
import { parseFile } from '../../../dsl/index.ts';
import { lossOf, type Outcome } from '../../../tools/detection/shared/catches.ts';
import { loadMutant } from '../../../tools/detection/planted-libraries/mutant.ts';
import { testOf } from '../../../tools/detection/planted-libraries/replay.ts';
import { slow } from '../../setup/tier.ts';

const BUGS = globSync('fixtures/mutants/*/*.json').map(loadMutant);
const CATCHES = BUGS.flatMap(({ caught }) => caught ?? []);

/** Only a new bug may be added here, never one whose catch was lost. */
const NEVER_CAUGHT = ['etcd-reads-survive-step-down', 'hashicorp-transfer-picks-nonvoter'];

test('a bug without a scenario is declared as never caught', () => {
  const rest = BUGS.filter(({ caught }) => caught === undefined);
  expect(rest.map(({ id }) => id).sort()).toEqual(NEVER_CAUGHT);
  expect(rest.filter(({ neverCaught }) => neverCaught === undefined)).toEqual([]);
});

slow.test('each catch names one test, and each scenario has a bug', () => {
  const tests = CATCHES.map((caught) => testOf(caught, { parseFile }, process.cwd()));
  expect(tests.filter((one) => typeof one === 'string')).toEqual([]);
  const used = CATCHES.map(({ scenario }) => scenario);
  expect(
    globSync('tools/detection/planted-libraries/scenarios/*').filter(
      (file) => !used.includes(file),
    ),
  ).toEqual([]);
});

test.for([{ scenario: 'gone.raft' }, { test: 'gone' }])('%o is no test', (change) => {
  expect(testOf({ ...CATCHES[0], ...change }, { parseFile }, process.cwd())).toContain('gone');
});

const PASSED: Outcome = { verdict: 'passed', isAccepted: false };
const SKIPPED: Outcome = { ...PASSED, verdict: 'skipped', skipped: { reason: 'why', line: 1 } };
const failed = (property: 'statement' | 'election-safety', rule: string): Outcome => ({
  verdict: 'failed',
  isAccepted: false,
  failure: { finding: { property, rule, facts: [], after: [] }, message: 'what' },
});
const RULE = 'election-safety/two-leaders';
const BY_RULE = failed('election-safety', 'two-leaders');
const BY_LINE = failed('statement', 'check one leader');

test('a catch fails by its rule with the bug, and passes without it', () => {
  expect(lossOf(RULE, BY_RULE, PASSED)).toBeUndefined();
  expect(lossOf('statement', BY_LINE, PASSED)).toBeUndefined();
});

test('anything else is a loss', () => {
  expect([
    lossOf(RULE, PASSED, PASSED),
    lossOf(RULE, BY_LINE, PASSED),
    lossOf(RULE, { ...BY_RULE, isAccepted: true }, PASSED),
    lossOf(RULE, BY_RULE, BY_RULE),
    lossOf(RULE, SKIPPED, SKIPPED),
  ]).toMatchInlineSnapshot(`
    [
      "with the bug, it must fail by election-safety/two-leaders, but passes",
      "with the bug, it must fail by election-safety/two-leaders, but fails by statement: what",
      "with the bug, the list of known bugs accepts that it fails by election-safety/two-leaders: what",
      "without the bug, it fails by election-safety/two-leaders: what",
      "without the bug, it has the verdict skipped: why",
    ]
  `);
});
