// `npm run check`: which files it takes, and which tests and longer checks it gives them.

import { execFileSync } from 'node:child_process';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { changesSince } from '../../tools/check/changes.ts';
import { chooseGuards } from '../../tools/check/choose.ts';
import { planOf } from '../../tools/check/plan.ts';
import { staleNames, unguardedFiles } from '../../tools/check/problems.ts';
import type { Recording } from '../../tools/check/recording.ts';
import { folderWith } from '../cli/surroundings.ts';
import { slow } from '../setup/tier.ts';

slow.describe('the changed files', () => {
  function repository() {
    const root = folderWith({ 'a.ts': '1\n', 'b.ts': '2\n', 'c.ts': '3\n', '.gitignore': 'out\n' });
    const settings = ['user.name=a', 'user.email=a@example.org', 'commit.gpgsign=false'];
    const git = (...words: string[]) =>
      execFileSync('git', [...settings.flatMap((one) => ['-c', one]), ...words], { cwd: root });
    git('init', '--quiet', '--initial-branch=main');
    git('add', '.');
    git('commit', '--quiet', '--message=first');
    return { root, git, write: (file: string) => writeFileSync(join(root, file), 'new\n') };
  }

  test('are those of the branch, committed or not, without what main has gained', () => {
    const { root, git, write } = repository();
    expect(changesSince(undefined, root).files).toEqual([]);
    write('c.ts');
    git('commit', '--quiet', '--all', '--message=later');
    git('checkout', '--quiet', '-b', 'work', 'HEAD~1');
    write('a.ts');
    git('commit', '--quiet', '--all', '--message=mine');
    expect(changesSince(undefined, root).changesImports).toBe(false);
    rmSync(join(root, 'b.ts'));
    write('ä b.ts');
    write('out');
    expect(changesSince(undefined, root)).toMatchObject({
      files: ['a.ts', 'b.ts', 'ä b.ts'],
      deleted: ['b.ts'],
      changesImports: true,
    });
    expect(changesSince('HEAD', root).files).toEqual(['b.ts', 'ä b.ts']);
  });

  test('need a repository, and a revision that it has', () => {
    expect(() => changesSince('nothing', repository().root)).toThrow('knows no commit nothing');
    expect(() => changesSince(undefined, folderWith({}))).toThrow('root of a repository');
  });
});

const IMPORTS = new Map([
  ['api/index.ts', ['api/a.ts', 'api/b.ts', 'api/new/c.ts']],
  ['api/a.ts', []],
  ['api/b.ts', []],
  ['api/new/c.ts', []],
  ['test/helper.ts', ['api/index.ts']],
  ['test/api/b.test.ts', []],
  ['test/one/all.test.ts', ['test/helper.ts']],
  ['test/one/big.slow.test.ts', []],
  ['test/one/huge.long.test.ts', ['test/helper.ts']],
  ['test/two/own.test.ts', []],
]);
const GUARDS = new Map([
  ['api/', ['one/']],
  ['api/a.ts', ['one/big.slow', 'two/own+slow']],
]);
const planFor = (file: string) =>
  planOf({ base: '', files: [file], deleted: [], changesImports: false }, GUARDS, IMPORTS);

test.each([
  ['api/a.ts', 'one/all fast, one/big.slow slow, two/own slow'],
  ['api/b.ts', 'one/all fast, api/b fast'],
  ['api/new/c.ts', 'one/all fast'],
  ['test/helper.ts', 'one/all fast'],
  ['test/two/__snapshots__/own.test.ts.snap', 'two/own slow'],
  ['LICENSE', ''],
])('a change to %s runs: %s', (file, expected) => {
  const tests = [...planFor(file).tests].map(([path, tier]) => `${path.slice(5, -8)} ${tier}`);
  expect(tests.join(', ')).toBe(expected);
});

test.each([
  ['core/log.ts', ['bash .ci/run explore host']],
  ['test/helper.ts', ['npm run test:long -- test/one/huge.long.test.ts']],
  ['sim/checks/README.md', []],
])('a change to %s also needs: %s', (file, commands) => {
  expect([...planFor(file).longer.keys()]).toEqual(commands);
});

test('a file that no guard loads is reported, and so is a name that does not exist', () => {
  expect(unguardedFiles(GUARDS, IMPORTS)).toEqual([]);
  const more = new Map([...IMPORTS, ['api/lost.ts', []], ['tools/new/main.ts', []]]);
  expect(unguardedFiles(GUARDS, more)).toEqual([
    expect.stringMatching(/api\/lost\.ts.*npm run check:guards/),
    expect.stringMatching(/tools\/new\/main\.ts.*areas\.ts/),
  ]);
  const tests = ['test/one/big.slow.test.ts', 'test/two/own.test.ts'];
  expect(staleNames(GUARDS, [], tests, (path) => path === 'api/')).toEqual([
    expect.stringContaining('names api/a.ts,'),
    expect.stringContaining('names one/,'),
  ]);
});

test('a guard is chosen for what it executes, if the budget allows it', () => {
  const recorded = (guard: string, seconds: number, count: number): Recording => ({
    guard,
    seconds,
    ranges: count === 0 ? {} : { 'api/a.ts': [[10, 90, count]] },
  });
  const recordings = [
    recorded('a/cheap', 1, 1),
    recorded('a/idle', 1, 0),
    recorded('b/dear', 99, 1),
  ];
  expect([...chooseGuards(recordings, ['api/a.ts'])]).toEqual([['api/', ['a/cheap']]]);
});
