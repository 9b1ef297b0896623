// Builds that succeed, and could still leave old code in the adapter.

import { mkdirSync, readFileSync, rmSync, symlinkSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { PROJECT_FILE_NAME } from '../../apps/system/files/users-work.ts';
import { slow } from '../setup/tier.ts';
import { builtProject, edit } from './built-project.ts';
import { useOddLibrary } from './odd-library.ts';
import { folderWith, whitewater } from './surroundings.ts';

const run = (folder: string) => whitewater(folder, ['run', 'a.raft']);

beforeEach(() => useOddLibrary('no-entry'));

slow.describe('a source that is generated from an unlisted file', () => {
  const MAKE = `
import fs from 'node:fs';
const dateOf = (file) => fs.statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0;
const make = (from, to) => dateOf(from) > dateOf(to) && fs.writeFileSync(to, fs.readFileSync(from));
make('src/log.txt', 'log.o');
if (fs.readFileSync('log.o', 'utf8') === 'wrong') process.exit(1);
make('raft.in', 'src/raft.txt');
make('src/raft.txt', 'raft.o');
`;
  async function built(): Promise<string> {
    const folder = builtProject();
    edit(folder, 'build.mjs', MAKE);
    for (const file of ['raft.in', 'src/log.txt', 'src/unused.txt']) edit(folder, file, 'good');
    await run(folder);
    return folder;
  }
  async function expectNewCode(folder: string): Promise<void> {
    expect((await run(folder)).status).toBe(0);
    expect(readFileSync(join(folder, 'raft.o'), 'utf8')).toBe('new');
  }

  test.each(['src/unused.txt', 'whitewater-out'])('follows it if %s is gone', async (file) => {
    const folder = await built();
    edit(folder, 'raft.in', 'new');
    rmSync(join(folder, file), { recursive: true });
    await expectNewCode(folder);
  });

  test('follows it after a failed build, whose fix has an old date', async () => {
    const folder = await built();
    edit(folder, 'raft.in', 'new');
    edit(folder, 'src/log.txt', 'wrong');
    rmSync(join(folder, 'src/unused.txt'));
    expect((await run(folder)).status).toBe(2);
    edit(folder, 'src/log.txt', 'good');
    utimesSync(join(folder, 'src/log.txt'), 1, 1);
    await expectNewCode(folder);
  });
});

describe('a linked package', () => {
  /** The files are dated in their order. */
  async function warningsWith(manifest: object, ...files: string[]): Promise<string> {
    const root = folderWith({
      'package.json': JSON.stringify(manifest),
      [`adapter/${PROJECT_FILE_NAME}`]: '{ "adapter": "node main.js" }',
      'adapter/package.json': '{ "dependencies": { "raft": "file:.." } }',
      'adapter/src/adapter.ts': '',
      'adapter/a.raft': 'cluster of 1\ntick 1\n',
    });
    for (const [at, file] of files.entries()) {
      edit(root, file, '');
      utimesSync(join(root, file), 1, 1 + at);
    }
    mkdirSync(join(root, 'adapter/node_modules'));
    symlinkSync(root, join(root, 'adapter/node_modules/raft'), 'junction');
    return (await run(join(root, 'adapter'))).err;
  }

  test.each([
    [{ main: 'dist/index.js' }, 'dist/index.js', 'src/log/store.ts'],
    [{ exports: { '.': { import: './lib/esm/a.mjs' } } }, 'lib/esm/a.mjs', 'src/a.js'],
    [{}, 'index.js', 'index.ts'],
  ])('with %j gets a warning until it is built', async (manifest, product, source) => {
    expect(await warningsWith(manifest, product, source)).toContain(
      `warning: ../${source} is newer than ../${product}`,
    );
    expect(await warningsWith(manifest, source, product)).toBe('');
  });

  test.each([
    ['src/index.js', 'src/log.js'],
    ['src/index.ts', 'src/log.ts'],
    ['dist/index.js', 'src/log.test.ts'],
    ['dist/index.js', 'dist/index.d.ts'],
  ])('that starts at %s needs no build for %s', async (main, file) => {
    expect(await warningsWith({ main }, main, file)).toBe('');
  });
});
