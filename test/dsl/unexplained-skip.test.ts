// A test of the user's may be skipped only if a stage or a `needs` line explains that.

import { expect, test } from 'vitest';
import { finished, parseFile, Runner, type RunOptions, runTest } from '../../dsl/index.ts';
import { Adapter, connectionTo } from '../../sim/protocol/index.ts';
import { folderWith, whitewater } from '../cli/surroundings.ts';
import { libraryWith } from '../designs/habits.ts';

function run(lines: string, options: RunOptions = {}) {
  const { tests, diagnostics } = parseFile('a.raft', `${lines.replaceAll('; ', '\n')}\n`);
  expect(diagnostics).toEqual([]);
  const settings = [{ name: 'cache', min: 0, max: 3, usual: 0 }];
  const library = () => libraryWith([], [], { settings, options: [], can: ['campaign'] });
  const raft = new Adapter(() => connectionTo(library));
  const ran = runTest(tests[0], { raft, ...options });
  return finished(new Runner({ raft, ...options }).verdict(tests[0], ran)).result;
}

test.each([
  ['needs changes', 'cluster of 3; elect 0; add 3', 'add 3'],
  [
    'needs setting inflightMax',
    'cluster of 3 with inflightMax 2',
    'cluster of 3 with inflightMax 2',
  ],
  [
    'needs setting inflightMax',
    'cluster of 3; crash 1; set 1.inflightMax to 2',
    'set 1.inflightMax to 2',
  ],
  [
    'needs setting electionTimeout',
    'cluster of 3 with electionTimeout 31..37',
    'cluster of 3 with electionTimeout 31..37',
  ],
  ['needs setting other', 'cluster of 3 with setting other 1', 'cluster of 3 with setting other 1'],
  ['needs setting cache', 'cluster of 3 with setting cache 4', 'cluster of 3 with setting cache 4'],
  ['needs setting cache', 'cluster of 3; setting cache is 4 on 1', 'setting cache is 4 on 1'],
  ['needs core', 'cluster of 3; call barrier on 0', 'call barrier on 0'],
])('only with `%s`, which the hint names, `%s` is skipped', (need, lines, statement) => {
  expect(run(lines)).toMatchObject({
    verdict: 'broken',
    failure: { statement, why: [expect.stringContaining(`\`${need}\``)] },
  });
  expect(run(`${need}; ${lines}`).verdict).toBe('skipped');
});

test.each([
  'needs campaign; cluster of 3; elect 0; add 3',
  'needs setting cache; cluster of 3 with inflightMax 2',
])('a `needs` line that is met explains nothing: %s', (lines) => {
  expect(run(lines).verdict).toBe('broken');
});

test.each([
  'needs setting cache; cluster of 3 with setting cache 2; elect 0',
  'needs setting inflightMax; cluster of 3; elect 0',
])('a test runs if its setting can have its value: %s', (lines) => {
  expect(run(lines).verdict).toBe('passed');
});

test('a stage explains a skip', () => {
  expect(run('cluster of 3; elect 0; client a', { stage: 'elections' }).verdict).toBe('skipped');
});

test('`run` exits with 2 if one test of several cannot run, and with 0 once the test says why', async () => {
  const cannotRun = 'cluster of 3 with setting cache 1\n';
  const statusWith = async (text: string): Promise<number | null> =>
    (await whitewater(folderWith({ 'a.raft': 'cluster of 1\n', 'b.raft': text }), ['run'])).status;
  expect(await statusWith(cannotRun)).toBe(2);
  expect(await statusWith(`needs setting cache\n${cannotRun}`)).toBe(0);
});
