// The details of a finding tell causes with the same symptom apart.

import { expect, test } from 'vitest';
import { parseFile, TestRun } from '../../dsl/index.ts';
import { loadBug, plantBug } from '../../tools/planting/index.ts';
import { cleanTwin, runText, scenarioOf } from '../bugs/planted.ts';
import { IS_LONG } from '../setup/sweep.ts';

test.each([
  ['client a', []],
  ['crash 1\nrestart 1', ['after-a-restart']],
  ['snapshot 0', ['after-a-snapshot']],
  ['transfer leadership to 1', ['after-a-transfer']],
  ['remove 1', ['after-a-membership-change']],
  [
    'remove 1\ntick 10\nallow error no-voters: remove 0 through 0',
    ['after-a-membership-change', 'no-voters-requested'],
  ],
])('a panic after `%s` has the details %j', (lines, details) => {
  const [one] = parseFile('a.raft', `cluster of 2\nelect 0\ntick 5\n${lines}\ntick 5\n`).tests;
  const run = new TestRun(one, {});
  while (!run.advance(100));
  const crash = { said: 'removed all voters', message: '', expected: '', observed: '' };
  expect(run.scope.world.checks.rules.firstFailure('crashed', crash)).toMatchObject({ details });
});

test.runIf(IS_LONG).each([
  ['duplicate-votes-counted', 'vote-arrived-twice'],
  ['up-to-date-uses-wrong-term', 'earlier-last-term'],
  ['joint-commit-single-config', 'quorum-of-another-configuration'],
  ['snapshot-discards-matching-suffix', 'node-got-a-snapshot'],
])('the bug %s has the detail %s', async (id, detail) => {
  const engine = await plantBug(loadBug(`fixtures/bugs/${id}`));
  const { failure } = runText(engine, cleanTwin(scenarioOf(id)));
  expect(failure?.finding).toMatchObject({ details: expect.arrayContaining([detail]) as unknown });
});
