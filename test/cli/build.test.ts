// `build` and `sources` in the project file: when a command builds, and that the old program never runs instead.

import { existsSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { runCommandLine } from '../../apps/cli/program.ts';
import { ADAPTER_LAUNCHER } from '../../apps/engine/load.ts';
import { slow } from '../setup/tier.ts';
import { buildsIn, builtProject, edit } from './built-project.ts';
import { objectsOf, oddLibrary, useOddLibrary } from './odd-library.ts';
import { hostIn, until, whitewater } from './surroundings.ts';

const RUN = ['run', 'a.raft'];
const run = (folder: string) => whitewater(folder, RUN);

/** A first build runs the tool twice. This counts only the runs after that. */
async function builtBefore(): Promise<string> {
  const folder = builtProject();
  await run(folder);
  rmSync(join(folder, 'builds.log'));
  return folder;
}

beforeEach(() => useOddLibrary('no-entry'));

describe('a command builds', () => {
  slow.test('once after the first time, and says so only if a source has changed', async () => {
    const folder = builtProject({ sources: ['src', '!src/*.md'] });
    await run(folder);
    for (const file of ['notes.md', 'node_modules/a.txt', '.raft.txt.swp'])
      edit(folder, `src/${file}`, '');
    expect([(await run(folder)).err, buildsIn(folder)]).toEqual(['', 3]);
    edit(folder, 'src/raft.txt', 'new');
    expect([(await run(folder)).err, buildsIn(folder)]).toEqual(['building: node build.mjs\n', 4]);
  });

  slow.test('after it has touched the sources whose dates could hide a change', async () => {
    const folder = builtProject();
    const source = join(folder, 'src/raft.txt');
    const isTouched = async (): Promise<boolean> => {
      const before = statSync(source).mtimeMs;
      await run(folder);
      return statSync(source).mtimeMs > before;
    };
    utimesSync(source, 1, 1);
    expect(await isTouched(), 'without a record').toBe(true);
    edit(folder, 'src/log.txt', '');
    expect(await isTouched(), 'another source is new').toBe(false);
    rmSync(join(folder, 'src/log.txt'));
    expect(await isTouched(), 'another source is removed').toBe(true);
    utimesSync(source, 1, 1);
    expect(await isTouched(), 'restored after a build by hand').toBe(true);
    edit(folder, 'whitewater-out/.build/record.json', 'null');
    expect(await isTouched(), 'a damaged record').toBe(true);
  });

  slow.test('and warns while the product of a removed source is left', async () => {
    const folder = builtProject({ sources: ['src'] });
    for (const file of ['src/index.ts', 'src/log/index.ts', 'out/index.js', 'out/log/index.js'])
      edit(folder, file, '');
    const leftovers = async (): Promise<unknown> => (await run(folder)).err.match(/out\/\S+/g);
    await run(folder);
    rmSync(join(folder, 'src/index.ts'));
    expect([await leftovers(), await leftovers()]).toEqual([['out/index.js'], ['out/index.js']]);
    rmSync(join(folder, 'out/index.js'));
    expect(await leftovers()).toBeNull();
  });

  slow.test.each(['stashed', 'generated'])(
    'twice, and then once, if a source is %s meanwhile',
    async (text) => {
      const folder = await builtBefore();
      edit(folder, 'src/raft.txt', text);
      const { status, err } = await run(folder);
      expect([status, buildsIn(folder), err.includes('warning')]).toEqual([
        0,
        2,
        text === 'generated',
      ]);
      expect([(await run(folder)).err, buildsIn(folder)]).toEqual(['', 3]);
    },
  );

  slow.test('every time without `sources`', async () => {
    const folder = builtProject({ sources: undefined });
    await run(folder);
    await run(folder);
    expect(buildsIn(folder)).toBe(2);
  });

  test('with nothing but its report on standard output', async () => {
    const ended = await whitewater(builtProject(), [...RUN, '--json']);
    expect(objectsOf(ended).at(-1)).toMatchObject({ type: 'summary', status: 0 });
    expect(ended.err).toBe('building: node build.mjs\n');
  });

  slow.test('and passes on simgo’s note about the version of Go', async () => {
    const folder = builtProject();
    edit(folder, 'src/raft.txt', 'noted');
    expect((await run(folder)).err).toBe('building: node build.mjs\nsimgo: note: another Go\n');
  });

  test('not for another Raft, or a recorded trace', async () => {
    const folder = builtProject();
    await whitewater(folder, [...RUN, '--built-in', '--trace-out', 'a.jsonl']);
    await whitewater(folder, [...RUN, '--adapter', './other']);
    edit(folder, 'a.jsonl', '{}');
    expect((await whitewater(folder, ['view', 'a.jsonl'])).err).toContain('cannot view');
    expect(buildsIn(folder)).toBe(0);
  });

  slow.test('for other commands too, if they were started before the build', async () => {
    const folder = builtProject();
    const startedMs = Date.now() - 1;
    const start = () => runCommandLine(RUN, { ...hostIn(folder), startedMs });
    expect([...(await Promise.all([start(), start()])), buildsIn(folder)]).toEqual([0, 0, 2]);
    edit(folder, 'src/raft.txt', 'wrong');
    expect(await start()).toBe(2);
  });

  test('in spite of the lock of a killed command', async () => {
    const folder = builtProject();
    edit(folder, 'whitewater-out/.build/lock', '');
    utimesSync(join(folder, 'whitewater-out/.build/lock'), 1, 1);
    expect((await run(folder)).status).toBe(0);
  });

  slow.test('again after an edit during the build, which make would take for older', async () => {
    const folder = await builtBefore();
    edit(folder, 'src/raft.txt', 'edited meanwhile');
    expect((await run(folder)).status).toBe(0);
    expect([buildsIn(folder), readFileSync(join(folder, 'out/main.js'), 'utf8')]).toEqual([
      2,
      'new',
    ]);
    expect(statSync(join(folder, 'src/raft.txt')).mtimeMs).toBeGreaterThan(1_000);
  });

  slow.test(
    'again after an interruption, even for the sources of the last good build',
    async () => {
      const folder = await builtBefore();
      edit(folder, 'src/raft.txt', 'endless');
      const host = hostIn(folder);
      const status = runCommandLine(RUN, host);
      await until(() => buildsIn(folder) === 1);
      host.interrupt();
      expect([await status, host.out.text()]).toEqual([130, '']);
      expect(existsSync(join(folder, 'whitewater-out/.build/lock'))).toBe(false);
      edit(folder, 'src/raft.txt', 'good');
      await run(folder);
      expect(buildsIn(folder)).toBe(2);
    },
  );
});

test('an edit during a command gets a warning', async () => {
  const folder = builtProject({ build: undefined });
  vi.spyOn(ADAPTER_LAUNCHER, 'open').mockImplementation(async () => {
    edit(folder, 'src/raft.txt', 'new');
    return oddLibrary('no-entry');
  });
  expect((await run(folder)).err).toMatchInlineSnapshot(`
    "warning: src/raft.txt has changed since this command began; repeat it to test today’s code
    "
  `);
});

slow.test.each([
  ['run a.raft', 'src/raft.txt'],
  ['run a.raft --adapter ./build.mjs', 'build.mjs'],
  ['replay 1.0 --ticks 5 --no-cause', 'src/raft.txt'],
])('the JSON of `%s` says that %s has changed meanwhile', async (line, file) => {
  const folder = builtProject({ build: undefined });
  vi.spyOn(ADAPTER_LAUNCHER, 'open').mockImplementation(async () => {
    edit(folder, file, 'new');
    return oddLibrary('no-entry');
  });
  const ended = await whitewater(folder, [...line.split(' '), '--json']);
  expect(objectsOf(ended).at(-1), ended.err).toMatchObject({
    codeChanged: [{ file, how: 'has changed' }],
  });
});

describe('a failed build', () => {
  test.each([
    ...['suite', 'fuzz', 'replay 1.0', 'view a.raft', 'diagram a.raft', 'shrink a.raft'],
    ...['explore a.raft', 'repl', 'check-adapter', 'merge .', 'worker'],
  ])('stops `%s`', async (line) => {
    const ended = await whitewater(builtProject({ build: './no-compiler' }), line.split(' '));
    expect(ended).toMatchObject({ status: 2, out: '' });
    expect(ended.err).toContain('there is no program ./no-compiler');
    expect(vi.spyOn(ADAPTER_LAUNCHER, 'open')).not.toHaveBeenCalled();
  });

  slow.test('shows the compiler’s output each time, and never starts the old program', async () => {
    const folder = builtProject();
    await run(folder);
    edit(folder, 'src/raft.txt', 'wrong');
    const ended = await run(folder);
    expect(ended).toMatchObject({ status: 2, out: '' });
    expect(ended.err).toMatchInlineSnapshot(`
      "building: node build.mjs
      compiling
      src/raft.txt:1:	error
      whitewater: whitewater.config.json:3: the build failed, so nothing was tested: node exited with status 1
      hint: correct what it reports; to build by hand, type node build.mjs
      "
    `);
    expect(await run(folder)).toEqual(ended);
    expect(vi.spyOn(ADAPTER_LAUNCHER, 'open')).toHaveBeenCalledOnce();
  });
});

describe('a mistake', () => {
  test.each([
    { build: 'make && make install' },
    { build: '""' },
    { sources: ['src/*.txt', 'scr/*.txt'] },
    { sources: ['src/raft.tx'] },
    { sources: ['src/**/*.c'] },
    { sources: ['raft.txt'] },
    { sources: ['src\\*.txt'] },
    { sources: ['/src/*.txt'], build: undefined },
    { sources: ['vendor/**/*.go'] },
    { sources: ['src/*.txt', '!src'] },
    { sources: ['!out'] },
    { sources: ['src', '*.log'] },
  ])('in %j has its line', async (over) => {
    const folder = builtProject(over);
    writeFileSync(join(folder, 'builds.log'), '');
    const ended = await run(folder);
    expect(ended).toMatchObject({ status: 2, out: '' });
    expect(ended.err).toMatchSnapshot();
    expect(vi.spyOn(ADAPTER_LAUNCHER, 'open')).not.toHaveBeenCalled();
  });
});
