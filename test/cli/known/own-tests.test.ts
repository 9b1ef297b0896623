// A list hides no new bug in a test that the user wrote.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { withStatementChecksum } from '../../../apps/system/files/seal.ts';
import { KNOWN_BUGS_FILE_FORMAT, type KnownBugListFile } from '../../../apps/bugs/known/format.ts';
import { findRule } from '../../../sim/checks/catalogue.ts';
import { folderWith, whitewater } from '../surroundings.ts';
import { inject } from './injected.ts';

const [VOTE, HARM] = ['vote-for-shorter-log', 'other-entry-applied'];
const mine = (last = 'tick 3') => `test "mine"\ncluster of 3\nelect 0\n${last}\n`;

function project(rule: string, text: string, more: object = {}, rates?: object[], version = 3) {
  const facts = rule === HARM && { facts: ['other-term'] };
  const one = { property: findRule(rule)?.property, rule, ...facts, scenario: 'a.raft', ...more };
  const findings = [{ title: 'Listed', reason: 'a reason', cases: [one] }];
  const list = {
    ...KNOWN_BUGS_FILE_FORMAT,
    version,
    implementation: { name: 'whitewater' },
    findings,
    rates,
  };
  const folder = folderWith({
    'a.raft': 'cluster of 2\nelect 0\ntick 30\n',
    'tests/my.raft': text,
    'k.json': JSON.stringify(list),
  });
  const type = (command: string, ...words: string[]) =>
    whitewater(folder, [command, 'tests/my.raft', '--known', 'k.json', '--json', ...words]);
  const run = async (...words: string[]) => {
    const { status, out } = await type('run', '--no-cause', ...words);
    const lines = out.trim().split('\n');
    const notes = lines.flatMap((line) => (JSON.parse(line) as { notes?: string[] }).notes ?? []);
    return { status, notes: notes.filter((note) => note.includes('Listed')) };
  };
  const saved = () => JSON.parse(readFileSync(join(folder, 'k.json'), 'utf8')) as KnownBugListFile;
  return { type, run, names: () => saved().findings[0].cases.map(({ alsoIn }) => alsoIn) };
}

const noted = (status: number, words: string) => ({
  status,
  notes: [expect.stringContaining(words) as string],
});

describe.each([HARM, VOTE])('%s', (rule) => {
  test('is known only while its case names the test', async () => {
    inject(() => [rule]);
    const { run, names } = project(rule, mine());
    expect(await run()).toEqual(noted(1, '--update-known'));
    await run('--update-known');
    expect(names()).toEqual([['./tests/my.raft: mine']]);
    expect(await run()).toEqual({ status: 0, notes: [] });
    inject(({ nodes }) => (nodes.length === 2 ? [rule] : []));
    await run('--update-known');
    expect(names()).toEqual([undefined]);
  });

  test('needs its name in a test of each edition whose lists had such names', async () => {
    inject(() => [rule]);
    expect(await project(rule, `edition 1.0\n${mine()}`).run()).toEqual(noted(1, '--update-known'));
    expect(await project(rule, `edition 0.9\n${mine()}`).run()).toEqual({ status: 0, notes: [] });
  });

  test('passes with a note if the list has version 1', async () => {
    inject(() => [rule]);
    const { run } = project(rule, mine(), {}, undefined, 1);
    expect(await run()).toEqual(noted(0, 'only the signature'));
  });

  test('needs no name in a saved failure', async () => {
    inject(() => [rule]);
    expect(await project(rule, withStatementChecksum(`edition 2.0\n${mine()}`)).run()).toEqual({
      status: 0,
      notes: [],
    });
  });
});

test('a test that fails for want of its name can be shrunk', async () => {
  inject(() => [VOTE]);
  expect((await project(VOTE, mine()).type('shrink', '--runs', '3')).status).toBe(0);
});

test.each([
  [20, 'commit/a.raft', 0],
  [19, 'commit/a.raft', 1],
  [20, './other.raft', 1],
])('a case that names %i tests of %s gives status %i', async (length, file, status) => {
  inject(() => [HARM]);
  const alsoIn = Array.from({ length }, (_, at) => `${file}: ${at}`);
  const rates = [{ edition: 1, options: '--profile everything', runs: 1, signatures: {} }];
  expect((await project(HARM, mine(), { alsoIn }, rates).run()).status).toBe(status);
});

test('a failed wait names the listed bug that the final check meets, and no other', async () => {
  const { run } = project(HARM, mine('crash 0\neventually 0.state is leader within 1'));
  const injectIn = (...sizes: number[]) =>
    inject(
      ({ nodes }) => (sizes.includes(nodes.length) ? [HARM] : []),
      ({ now }) => now === 25,
    );
  injectIn(2, 3);
  expect(await run()).toEqual(noted(1, 'the final check'));
  injectIn(2);
  expect(await run()).toEqual({ status: 1, notes: [] });
});

test.each([HARM, VOTE])('%s is not known in a second test of the listed name', async (rule) => {
  inject(() => [rule]);
  const text = `${mine()}\ntest "mine"\ncluster of 5\nelect 0\ntick 3\n`;
  const alsoIn = ['./tests/my.raft: mine'];
  for (const listed of [{ alsoIn }, { scenario: 'tests/my.raft', test: 'mine' }]) {
    const { type, run, names } = project(rule, text, listed);
    const { status, out } = await type('run', '--no-cause');
    expect(status).toBe(1);
    expect(out.match(/the test in line 1 has the same name/g)).toHaveLength(1);
    const before = names();
    expect((await run('--update-known')).status).toBe(1);
    expect(names()).toEqual(before);
  }
});

test.each([
  [{ edition: '9.1', property: 'a-later-property' }, undefined],
  [{ edition: '8.0' }, [{ edition: '9.1', options: '--profile all', runs: 1, signatures: {} }]],
])('a list of a newer edition names the release that it needs', async (more, rates) => {
  const { status, err } = await project(VOTE, mine(), more, rates).type('run');
  expect(status).toBe(2);
  expect(err).toContain('needs Whitewater 9.1.0 or newer');
});
