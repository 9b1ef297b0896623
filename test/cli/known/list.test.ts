// `run --known`: failing tests, the reports about them, and lists that cannot be used.

import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { KNOWN_BUGS_FILE_FORMAT, type KnownBugListFile } from '../../../apps/bugs/known/format.ts';
import { useOddLibrary } from '../odd-library.ts';
import { folderWith, whitewater } from '../surroundings.ts';
import { readXml } from '../xml.ts';
import { slow } from '../../setup/tier.ts';

const FAILING = 'test "early"\ncluster of 3\ncheck one leader\n';
const CASE = {
  property: 'statement',
  rule: 'check one leader',
  scenario: 'a.raft',
  test: 'early',
  edition: '3.0',
} as const;
const LIST: KnownBugListFile = {
  ...KNOWN_BUGS_FILE_FORMAT,
  implementation: { name: 'whitewater' },
  findings: [{ reason: 'it is slow', cases: [CASE] }],
};

function project(files: Record<string, string> = {}) {
  const folder = folderWith({ 'a.raft': FAILING, 'known.json': JSON.stringify(LIST), ...files });
  const text = () => readFileSync(join(folder, 'known.json'), 'utf8');
  return {
    folder,
    text,
    list: () => JSON.parse(text()) as KnownBugListFile,
    run: (...words: string[]) =>
      whitewater(folder, ['run', '--known', 'known.json', '--no-cause', ...words]),
  };
}

test('--update-known starts a list, and a second time changes nothing', async () => {
  const { folder, run, list, text } = project();
  rmSync(join(folder, 'known.json'));
  expect((await run()).err).toContain('add --update-known');
  expect((await run('--update-known')).out).toMatchInlineSnapshot(`
    "-      0 ticks  seed 1   e05d1506e272ab51  a.raft  failed: early
        known unmet expectation: Not explained yet: \`check one leader\` fails

    known in 1 run: Not explained yet: \`check one leader\` fails
    wrote known.json with 1 new case; give each new entry its reason there

    0 passed, 1 known to fail on the built-in Raft  (1 file, default seed 1, <time>)
    "
  `);
  expect(list().findings.map(({ cases }) => cases)).toEqual([[CASE]]);
  expect(list().findings[0].reason).toMatchInlineSnapshot(
    `"Not explained yet: \`check one leader\` fails"`,
  );
  const first = text();
  expect((await run('--update-known')).status).toBe(0);
  expect(text()).toBe(first);
});

test.each(['text', 'tap', 'junit', 'markdown'])('%s counts a known failure', async (reporter) => {
  const { out, status } = await project().run('--reporter', reporter);
  expect(status).toBe(0);
  expect(out.replace(/ time(stamp)?="[^"]*"/g, '')).toMatchSnapshot();
  if (reporter === 'junit') expect(() => readXml(out)).not.toThrow();
});

test('JSON keeps the verdict, and every seed is counted', async () => {
  const { out } = await project().run('--json', '--seeds', '1..4');
  expect(
    out
      .trim()
      .split('\n')
      .map((line): unknown => JSON.parse(line)),
  ).toMatchObject([
    {
      verdict: 'failed',
      level: 'expectation',
      accepted: true,
      known: ['it is slow'],
      seeds: { passed: 0 },
    },
    { failed: 0, accepted: 1, status: 0, knownFindings: { seen: [{ runs: 4 }], stale: [] } },
  ]);
});

slow.test.each([
  ['another file', { 'b.raft': FAILING }],
  ['another test', { 'a.raft': FAILING + FAILING.replace('early', 'other') }],
  ['another line', { 'a.raft': FAILING.replace('check', 'check 0.term is 7\ncheck') }],
  [
    'an equal line below',
    { 'a.raft': FAILING.replace('check', 'tick 100\ncheck one leader\ncrash all\ncheck') },
  ],
])('a failure in %s is new', async (_, files) => {
  const { status, out } = await project(files).run();
  expect(status).toBe(1);
  expect(out).toContain('--known known.json\n');
});

slow.test('a case that passes is reported, and removed with its reason', async () => {
  const { run, list } = project({ 'a.raft': FAILING.replace('check', 'tick 100\ncheck') });
  const { status, out } = await run();
  expect(status).toBe(0);
  expect(out).toMatchInlineSnapshot(`
    "✓    106 ticks  seed 1   6bc29b66e3a19c07  a.raft  early

    fixed: it is slow (not seen in its scenario on 11 seeds)
    to remove what is fixed from known.json, add --update-known

    1 passed on the built-in Raft  (1 file, default seed 1, <time>)
    "
  `);
  expect((await run('--update-known')).out).toMatchInlineSnapshot(`
    "✓    106 ticks  seed 1   6bc29b66e3a19c07  a.raft  early

    fixed: it is slow (not seen in its scenario on 11 seeds)
    wrote known.json with 0 new cases, and without what is fixed

    1 passed on the built-in Raft  (1 file, default seed 1, <time>)
    "
  `);
  expect(list().findings).toEqual([]);
});

test('an update keeps reasons: of a renamed test, of one that did not run, and of a missing file', async () => {
  const { folder, run, list } = project({ 'b.raft': 'cluster of 1\n' });
  await run('b.raft', '--update-known');
  expect(list()).toEqual(LIST);
  rmSync(join(folder, 'a.raft'));
  expect((await run('--update-known')).out).toMatchSnapshot();
  expect(list()).toEqual(LIST);
  writeFileSync(join(folder, 'a.raft'), FAILING.replace('early', 'renamed'));
  await run('--update-known');
  expect(list().findings).toEqual([
    { reason: 'it is slow', cases: [{ ...CASE, test: 'renamed' }] },
  ]);
});

const RATES = { edition: '0.8', options: '--profile crash', runs: 9, signatures: { 'a/b': 2 } };

const withCase = (fields: object) => ({
  ...LIST,
  findings: [{ reason: 'x', cases: [{ ...CASE, ...fields }] }],
});

test.each([
  ['is damaged: it is not JSON', ''],
  ['is damaged: it is not JSON', JSON.stringify(LIST).slice(0, -9)],
  ['is not a list of known bugs', null],
  ['is not a list of known bugs', { name: 'a package' }],
  ['has version 4 of the format', { ...LIST, version: 4 }],
  ['is damaged: rates is a field of version 3', { ...LIST, rates: [], version: 2 }],
  ['is damaged: rates[0].runs must be', { ...LIST, rates: [{ ...RATES, runs: 0 }] }],
  [
    'is damaged: rates[0].signatures.a/b must be',
    { ...LIST, rates: [{ ...RATES, signatures: { 'a/b': -1 } }] },
  ],
  ['is damaged: rates[0] counts a/b more often', { ...LIST, rates: [{ ...RATES, runs: 1 }] }],
  ['is damaged: rates[1] has the same edition', { ...LIST, rates: [RATES, RATES] }],
  ['is damaged: details is a field of version 2', { ...withCase({ details: ['x'] }), version: 1 }],
  ['is damaged: findings[0].cases[0].alsoIn[0] must be', withCase({ alsoIn: ['figure 8'] })],
  ['is damaged: adapter is not a field', { ...LIST, adapter: './mine' }],
  ['is damaged: findings[0].reason is missing', { ...LIST, findings: [{ cases: [CASE] }] }],
  [
    'is damaged: findings[0].reason must be a text',
    { ...LIST, findings: [{ reason: ' ', cases: [CASE] }] },
  ],
  ['is damaged: findings[0].cases[0].property must be the id', withCase({ property: 'speed' })],
  [
    'is damaged: findings[0].cases[0].scenario must be the path of a .raft',
    withCase({ scenario: 'a.sh' }),
  ],
  [
    'lists findings of mine 2, but this command tests whitewater',
    { ...LIST, implementation: { name: 'mine', version: '2' } },
  ],
])('a list that %s is refused, and not overwritten', async (_problem, content) => {
  const before = typeof content === 'string' ? content : JSON.stringify(content);
  const { run, text } = project({ 'known.json': before });
  const { status, out, err } = await run('--update-known');
  expect({ status, out, text: text() }).toEqual({ status: 2, out: '', text: before });
  expect(err).toMatchSnapshot();
  expect(err).toContain('\nhint: ');
});

test('a list for another version is refused until it is updated', async () => {
  const old = { ...LIST, implementation: { name: 'whitewater', version: '0' } };
  const { run, list } = project({ 'known.json': JSON.stringify(old) });
  expect((await run()).err).toMatchInlineSnapshot(`
    "whitewater: known.json lists findings of whitewater 0, but this command tests whitewater
    hint: to move the list to this version, add --update-known
    or, to use it for every version, such as a working copy, delete the implementation’s "version" in it
    "
  `);
  await run('--update-known');
  expect(list()).toEqual(LIST);
});

test('a working copy uses the list of its version, and an update keeps that version', async () => {
  useOddLibrary('hides-vote', { name: 'mine', version: '2.0+local' });
  const listed = { ...LIST, implementation: { name: 'mine', version: '2.0' }, findings: [] };
  const { run, list } = project({
    'known.json': JSON.stringify(listed),
    'b.raft': 'cluster of 1\n',
  });
  const words = ['b.raft', '--adapter', 'odd', '--fail-on', 'outcome'];
  expect((await run(...words)).status).toBe(0);
  await run(...words, '--update-known');
  expect(list()).toEqual(listed);
});

test('--update-known needs --known', async () => {
  const { err } = await whitewater(project().folder, ['run', '--update-known']);
  expect(err).toMatchInlineSnapshot(`
    "whitewater: --update-known needs the file to write
    hint: add --known known.json
    "
  `);
});

test('a test without a name stays known below a new comment', async () => {
  const text = 'cluster of 3\ncheck one leader\n';
  const { folder, run } = project({ 'a.raft': text });
  await run('--update-known');
  writeFileSync(join(folder, 'a.raft'), `# Too early.\n${text}`);
  expect((await run()).out).toMatchInlineSnapshot(`
    "-      0 ticks  seed 1   e05d1506e272ab51  a.raft  failed: test at line 2
        known unmet expectation: it is slow

    known in 1 run: it is slow

    0 passed, 1 known to fail on the built-in Raft  (1 file, default seed 1, <time>)
    "
  `);
});

test('a line stays known after fmt has reworded it', async () => {
  const { folder, run } = project({
    'a.raft': 'test "n"\ncluster of 3\nassert there is a leader\n',
  });
  await run('--update-known');
  await whitewater(folder, ['fmt', 'a.raft']);
  expect(readFileSync(join(folder, 'a.raft'), 'utf8')).toContain('check one leader');
  expect((await run()).status).toBe(0);
});

test('a scenario can use a file of its parent folder', async () => {
  const { run } = project({
    'tests/common.raft': 'define boot\n  tick 2\nend\n',
    'tests/elections/early.raft': `use "../common.raft"\n${FAILING.replace('check', 'boot\ncheck')}`,
  });
  await run('tests/elections', '--update-known');
  expect((await run('tests/elections')).status).toBe(0);
});
