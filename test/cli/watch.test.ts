// `--watch` in a project: what it follows, in which order tests and causes come, and what an edit cancels.

import { renameSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { FSWatcher } from 'chokidar';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { runCommandLine } from '../../apps/cli/program.ts';
import { ADAPTER_LAUNCHER } from '../../apps/engine/load.ts';
import { withForwardSlashes } from '../../apps/system/files/port.ts';
import { PROJECT_FILE_NAME } from '../../apps/system/files/users-work.ts';
import { slow } from '../setup/tier.ts';
import { buildsIn, builtProject, edit, PROJECT } from './built-project.ts';
import { objectsOf, useOddLibrary } from './odd-library.ts';
import { folderWith, hostIn, until, whitewater } from './surroundings.ts';

const passing = (name: string): string => `test "${name}"\ncluster of 1\ntick 1\n`;
const failing = (name: string): string => `test "${name}"\ncluster of 1\ncheck 0.term is 9\n`;

beforeEach(() => useOddLibrary('no-entry'));

function watching(folder: string, ...words: string[]) {
  let text = '';
  const write = (more: string): void => void (text += more);
  const host = hostIn(folder, words.includes('--json') ? {} : { write }, { write });
  const status = runCommandLine([...words, '--watch'], host);
  onTestFinished(async () => {
    host.interrupt();
    expect(await status).toBe(130);
  });
  /** What was written since the last call, once it has these words. */
  const next = async (words = 'waiting for changes'): Promise<string> => {
    await until(() => text.includes(words));
    const all = text;
    text = '';
    return all;
  };
  return { next, host };
}

const adapters = (): unknown[] =>
  vi.spyOn(ADAPTER_LAUNCHER, 'open').mock.calls.map(([one]) => one.adapter);

slow.test(
  'it builds and starts the adapter again for an edited, a new and a deleted source',
  async () => {
    const folder = builtProject();
    const { next } = watching(folder, 'run');
    await next();
    edit(folder, 'src/raft.txt', 'new');
    expect(await next()).toMatch(/src\/raft.txt changed[^]*building[^]*1 passed/);
    edit(folder, 'src/more/log.txt', '');
    expect(await next()).toContain('src/more/log.txt changed');
    rmSync(join(folder, 'src/more'), { recursive: true });
    expect(await next()).toContain('src/more/log.txt changed');
    edit(folder, 'a.raft', passing('a'));
    expect(await next()).toContain('a.raft changed');
    // The first build and the one after the deletion each run the tool twice.
    expect([buildsIn(folder), adapters().length]).toEqual([7, 5]);
  },
);

test('it follows a library outside the folder, and names one that it cannot follow', async () => {
  const folder = builtProject({ build: undefined });
  const library = folderWith({ 'raft.c': '' });
  const path = withForwardSlashes(relative(folder, library));
  edit(folder, 'CMakeLists.txt', `add_subdirectory("${path}" raft)\nadd_subdirectory(\${LOG} log)`);
  const { next } = watching(folder, 'run');
  expect(await next()).toContain('cannot notice a change in ${LOG} in CMakeLists.txt');
  edit(library, 'raft.c', 'new');
  expect(await next()).toContain(`${path}/raft.c changed`);
});

slow.test('it follows a folder of tests that is deleted and comes back', async () => {
  const folder = folderWith({ 'tests/a.raft': passing('a'), 'other/a.raft': passing('a') });
  const { next } = watching(folder, 'run', 'tests', '--no-cause');
  await next();
  rmSync(join(folder, 'tests'), { recursive: true });
  expect(await next()).toContain('whitewater: ');
  renameSync(join(folder, 'other'), join(folder, 'tests'));
  expect(await next()).toContain('1 passed');
  edit(folder, 'tests/a.raft', failing('a'));
  expect(await next()).toContain('1 failed');
});

test('it ends with the reason if the system has no watchers left', async () => {
  const add = vi.spyOn(FSWatcher.prototype, 'add').mockImplementation(function (this: FSWatcher) {
    setImmediate(() => {
      this.emit('error', Object.assign(new Error('limit'), { code: 'ENOSPC' }));
      this.emit('ready');
    });
    return this;
  });
  onTestFinished(() => add.mockRestore());
  const { status, err } = await whitewater(folderWith({ 'a.raft': failing('a') }), [
    'run',
    '--watch',
  ]);
  expect([status, err]).toEqual([2, expect.stringContaining('max_user_watches')]);
});

slow.test('it waits after a failed build, also the first', async () => {
  const folder = builtProject();
  edit(folder, 'src/raft.txt', 'wrong');
  const { next } = watching(
    folder,
    'suite',
    'elections',
    '-j',
    '1',
    '--grep',
    'behind a split vote',
  );
  expect(await next()).toContain('src/raft.txt:1:');
  expect(adapters()).toEqual([]);
  edit(folder, 'src/raft.txt', 'good');
  expect(await next()).toMatch(/elections +1 /);
  expect(adapters()).toHaveLength(1);
});

slow.test('it follows the project file, and never falls back to the built-in Raft', async () => {
  const folder = builtProject({ build: undefined });
  const { next } = watching(folder, 'run');
  await next();
  edit(folder, PROJECT_FILE_NAME, '{');
  expect(await next()).toContain('this is not JSON');
  rmSync(join(folder, PROJECT_FILE_NAME));
  expect(await next()).toContain('is gone');
  edit(folder, PROJECT_FILE_NAME, JSON.stringify({ adapter: './other', sources: ['lib/*.c'] }));
  expect(await next()).toContain('no file matches');
  edit(folder, 'lib/raft.c', '');
  expect(await next()).toContain('1 passed');
  expect(adapters()).toEqual([PROJECT.adapter, './other']);
});

test('without `sources`, it follows the program, and says so', async () => {
  const folder = builtProject();
  edit(folder, '.venv/adapter.py', '');
  const { next } = watching(folder, 'run', '--adapter', 'python3 .venv/adapter.py');
  expect(await next()).toContain('only .venv/adapter.py is watched');
  edit(folder, '.venv/adapter.py', 'new');
  expect(await next()).toContain('1 passed');
});

test('the last failures run first, until they pass', async () => {
  const folder = builtProject({ build: undefined });
  edit(folder, 'a.raft', passing('a1') + failing('a2'));
  edit(folder, 'b.raft', passing('b1') + failing('b2'));
  const { next, host } = watching(folder, 'run', '--json', '--no-cause');
  const order = async (): Promise<unknown[]> => {
    await next();
    const tests = objectsOf({ out: host.out.text() }).filter(({ type }) => type === 'test');
    return tests.slice(-4).map((one) => one.test);
  };
  expect(await order()).toEqual(['a1', 'a2', 'b1', 'b2']);
  edit(folder, 'a.raft', `# fixed\n${passing('a1')}${passing('a2')}`);
  expect(await order()).toEqual(['a2', 'b2', 'a1', 'b1']);
  edit(folder, 'src/raft.txt', 'new');
  expect(await order()).toEqual(['b2', 'a1', 'a2', 'b1']);
});

slow.test('every verdict comes before the search for causes, which an edit cancels', async () => {
  // Each of these lines is a suspect, so the search needs thousands of turns of the event loop.
  const suspects = 'crash 0\nrestart 0\ntick 50\n'.repeat(30);
  const folder = builtProject({ build: undefined });
  edit(
    folder,
    'a.raft',
    `${failing('a1')}test "a2"\ncluster of 3\n${suspects}check 0.term is 0\n${passing('a3')}`,
  );
  const { next } = watching(folder, 'run');
  expect(await next('searching')).toMatch(/^[^✗]*✗[^✗]*a.raft:3[^✗]*✓.*a3\n2 of 3 tests/);
  edit(folder, 'a.raft', passing('a1'));
  expect(await next()).toMatch(/^(?![^]*2 failed)[^]*── [^✗]*1 passed/);
});
