// The vitest plugin in a project with whitewater.config.json.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TaskMeta } from 'vitest';
import { expect, test, vi } from 'vitest';
import { ADAPTER_LAUNCHER } from '../../apps/engine/load.ts';
import { PROJECT_FILE_NAME } from '../../apps/system/files/users-work.ts';
import { checkOptions, type WhitewaterOptions } from '../../integrations/vitest/options.ts';
import { whitewater as plugin } from '../../integrations/vitest/plugin.ts';
import { folderOfRun, projectUse } from '../../integrations/vitest/project.ts';
import { raftFile } from '../../integrations/vitest/runtime.ts';
import { workerSharingIn } from '../../integrations/vitest/shared-workers.ts';
import { useOddLibrary } from '../cli/odd-library.ts';
import { folderWith, until, whitewater } from '../cli/surroundings.ts';
import { slow } from '../setup/tier.ts';

/** Only the library fails it. */
const VOTE = 'cluster of 3\nelect 0\n';

function project(keys: object, scenario = VOTE): string {
  useOddLibrary('hides-vote', { name: 'odd', version: '1' });
  const config = JSON.stringify({ adapter: 'odd', ...keys });
  return folderWith({ [PROJECT_FILE_NAME]: config, 'tests/a.raft': scenario, 'raft.js': '' });
}

function use(folder: string, options: WhitewaterOptions = {}) {
  return projectUse(join(folder, 'tests/a.raft'), folder, checkOptions(options));
}

async function run(
  folder: string,
  startedMs?: number,
  signal?: AbortSignal,
): Promise<TaskMeta['whitewater']> {
  const task = { meta: {} as TaskMeta };
  const path = 'tests/a.raft';
  const file = { path, sources: [[path, readFileSync(join(folder, path), 'utf8')] as const] };
  const setup = { ...use(folder).tested, ...file, folder, seed: '1', limits: {} };
  await raftFile(setup, () => startedMs).run(0, task, signal);
  return task.meta.whitewater;
}

test('it builds and tests the project’s Raft', async () => {
  const build = `node -e "fs.writeFileSync('built', '')"`;
  const folder = project({ build, sources: ['*.js'] });
  expect(use(folder)).toMatchObject({ sources: [join(folder, 'raft.js')] });
  await expect(run(folder)).rejects.toThrow(/whitewater run tests\/a\.raft --seed 1 --trace$/m);
  expect(existsSync(join(folder, 'built'))).toBe(true);
});

test('a failed build fails the test with its output, and starts no adapter', async () => {
  const build = `node -e "console.log(6 * 7), process.exit(1)"`;
  await expect(run(project({ build }))).rejects.toThrow(/build failed[^]*\n42$/);
  expect(vi.mocked(ADAPTER_LAUNCHER).open.mock.calls).toEqual([]);
});

slow.test('the files of a run share one build', async () => {
  const build = `node -e "fs.appendFileSync('builds', '.')"`;
  const folder = project({ build }, 'cluster of 1\ntick 1\n');
  useOddLibrary('no-entry');
  const startedMs = Date.now() - 1;
  await run(folder, startedMs);
  await run(folder, startedMs);
  await run(folder, Date.now());
  expect(readFileSync(join(folder, 'builds'), 'utf8')).toBe('..');
});

slow.test('a source that each build writes again is not watched', async () => {
  const build = `node -e "fs.writeFileSync('made.js', '')"`;
  const folder = project({ build, sources: ['*.js'] }, 'cluster of 1\ntick 1\n');
  useOddLibrary('no-entry');
  await run(folder);
  expect(use(folder).sources).toEqual([join(folder, 'raft.js')]);
});

test('a cancelled test ends its build', async () => {
  const build = `node -e "fs.writeFileSync('begun', ''), setInterval(Date, 1000)"`;
  const [folder, cancel] = [project({ build }), new AbortController()];
  const running = run(folder, undefined, cancel.signal);
  await until(() => existsSync(join(folder, 'begun')));
  cancel.abort();
  await expect(running).rejects.toThrow('the build was interrupted');
});

test('a known bug of the project does not fail', async () => {
  const folder = project({ known: 'known.json' }, `${VOTE}check 0.term is 99\n`);
  await whitewater(folder, ['run', 'tests', '--no-cause', '--update-known']);
  const printed = vi.spyOn(console, 'log').mockReturnValue();
  expect(await run(folder)).toMatchObject({ raft: 'odd 1', verdict: 'failed' });
  expect(printed).toHaveBeenLastCalledWith(expect.stringMatching(/^known bug: /));
  printed.mockRestore();
});

test('it stops beside the folder that `init` writes, and at a test of another project', () => {
  for (const files of [{}, { [PROJECT_FILE_NAME]: '{ "adapter": "a" }' }])
    expect(() => use(folderWith({ ...files, [`tests/${PROJECT_FILE_NAME}`]: '' }))).toThrow(
      'tests/',
    );
  const beside = folderWith({ [`whitewater-adapter/${PROJECT_FILE_NAME}`]: '' });
  expect(() => use(beside)).toThrow('whitewater-adapter/');
});

test('the root of a project of vitest counts, if its project file is used', () => {
  const root = project({});
  expect(folderOfRun(root, checkOptions({}))).toBe(root);
  expect(folderOfRun(root, checkOptions({ adapter: './other' }))).toBe(process.cwd());
  expect(folderOfRun(folderWith({}), checkOptions({}))).toBe(process.cwd());
});

test.each(['defineCacheKeyGenerator', 'experimental_defineCacheKeyGenerator'])(
  'scenarios stay out of the cache of %s, and out of other projects',
  (hook) => {
    const [shared, define] = [['**/*.test.ts'], vi.fn<(keyOf: (of: object) => unknown) => void>()];
    const config = { include: shared, exclude: [] };
    const context = { vitest: { config: { reporters: [] } }, project: { config }, [hook]: define };
    plugin().configureVitest?.(context as never);
    const [[keyOf]] = define.mock.calls;
    expect([keyOf({ id: '/a.raft' }), keyOf({ id: '/a.ts' })]).toEqual([false, undefined]);
    expect([shared, config.include]).toEqual([['**/*.test.ts'], ['**/*.test.ts', '**/*.raft']]);
  },
);

test('scenarios share their workers, but never with other tests', () => {
  const [own, other, serial] = [2, 2, 1].map((maxWorkers) => ({
    config: { isolate: true, maxWorkers },
  }));
  const onStart = workerSharingIn(own as never, (path) => path.endsWith('.raft'));
  const isolatesWith = (project: object, moduleId: string): boolean => {
    onStart([
      { project: own, moduleId: 'a.raft' },
      { project, moduleId },
    ] as never);
    return own.config.isolate;
  };
  expect(isolatesWith(own, 'b.raft')).toBe(false);
  expect(isolatesWith(own, 'b.test.ts')).toBe(true);
  expect(isolatesWith(other, 'b.test.ts')).toBe(false);
  expect(isolatesWith(serial, 'b.test.ts')).toBe(true);
});

test('in a subfolder, it stops', () => {
  expect(() => use(join(project({}), 'tests'))).toThrow(`../${PROJECT_FILE_NAME}`);
});

test.each([{ builtIn: true }, { adapter: './other' }])('%j takes only the edition', (options) => {
  for (const edition of [undefined, '0.8']) {
    expect(use(join(project({ edition }), 'tests'), options)).toEqual({
      tested: { projectEdition: edition, builtIn: 'builtIn' in options || undefined },
      sources: [],
    });
  }
});
