// The steps of the GitHub action, around a stand-in for the command. `check:install` runs them with the real one.

import { readFileSync } from 'node:fs';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { ADAPTER_LAUNCHER } from '../../apps/engine/load.ts';
import { type Cache, Job } from '../install/runner.ts';
import { Shell } from '../install/shell.ts';
import { partialAdapter } from '../protocol/partial-adapter.ts';
import { slow } from '../setup/tier.ts';
import { folderWith, whitewater } from './surroundings.ts';

const SCRIPT = 'integrations/github/test-adapter.sh';

/** `answers` has the shell lines of each command. Without it, the script does nothing. */
function repository(files: Record<string, string> = {}, answers?: Record<string, string>): Shell {
  const cases = Object.entries(answers ?? {}).map(([name, lines]) => `${name}) ${lines};;`);
  const folder = folderWith({
    ...files,
    'action/action.yml': readFileSync('action.yml', 'utf8'),
    [`action/${SCRIPT}`]: answers === undefined ? '' : readFileSync(SCRIPT, 'utf8'),
    'action/dist/command/main.js': '',
    'action/node.sh': `node() { case $2 in ${cases.join('\n')} esac; }`,
  });
  return new Shell(folder).with({ BASH_ENV: `${folder}/action/node.sh` });
}

function ran(shell: Shell, inputs = {}, caches: readonly Cache[] = [], go = '1'): Promise<Job> {
  const job = new Job(shell, shell.in('job'), { go });
  job.caches.push(...caches);
  return job.run([{ uses: './action', with: { adapter: './a', build: ': a', ...inputs } }]);
}

describe.skipIf(process.platform === 'win32')('the action', () => {
  /** What 0.6.0 calls this job. */
  const NAME = 'raft-go-1-1381272506';

  test('names its artifacts as 0.6.0 does, and has the names as outputs', async () => {
    const { outputs, used } = await ran(repository());
    expect(outputs).toEqual({
      'scenarios-artifact': `whitewater-scenarios-${NAME}`,
      'pages-artifact': `whitewater-pages-${NAME}`,
    });
    expect(used.flatMap((step) => step.with.name ?? [])).toEqual(Object.values(outputs));
  });

  slow.test('restores a cache of 0.6.0', async () => {
    const shell = repository();
    const of6 = { key: `whitewater-${NAME}-4-1`, path: shell.path('whitewater-out') };
    expect((await ran(shell, {}, [of6])).restored).toEqual([of6.key]);
  });

  slow.test('keeps its cache after an edit, and shares none within a matrix', async () => {
    const shell = repository();
    const { caches } = await ran(shell);
    const edited = await ran(shell, { build: ': b' }, caches);
    const [a, b] = edited.caches.map(({ key }) => key);
    expect(edited.restored).toEqual([a]);
    expect((await ran(shell, {}, edited.caches)).restored).toEqual([b, a]);
    expect((await ran(shell, { adapter: './b' }, caches)).restored).toEqual([a]);
    expect((await ran(shell, {}, caches, '2')).restored).toEqual([]);
  });

  slow.test(
    'with `cache: false`, restores and saves no cache, but uploads its artifacts',
    async () => {
      const shell = repository();
      const { caches } = await ran(shell);
      const { used, status } = await ran(shell, { cache: 'false' }, caches);
      expect(status).toBe(0);
      expect(used.map(({ uses }) => uses.split('@')[0])).toEqual([
        'actions/upload-artifact',
        'actions/upload-artifact',
      ]);
      const mistyped = await ran(shell, { cache: 'no' }, caches);
      expect(mistyped).toMatchObject({ status: 2, restored: [] });
      expect(mistyped.log).toContain('to true or false');
    },
  );

  test('does not continue the fuzz session of a cancelled job', async () => {
    const { log } = await ran(repository({}, { fuzz: 'echo "$@"' }), { seed: '1', runs: '9' });
    expect(log).toContain(' fuzz --fresh --minutes 10 --runs 9 --seed 1 ');
  });

  slow.test(
    'repeats the suite and the project’s tests with one more fault, if it is asked to',
    async () => {
      const shell = repository({}, { fuzz: 'echo "$@"; [[ $3 != --suite ]]' });
      expect(await ran(shell)).toMatchObject({ status: 0 });
      const { log, status } = await ran(shell, {
        'one-more-fault': '5',
        tests: 'a.raft',
        seed: '7',
      });
      expect(log).toContain(
        ' fuzz --suite a.raft --fresh --minutes 5 --seed 7 --out whitewater-out/',
      );
      expect(status).toBe(1);
    },
  );

  slow.test.each<[Record<string, string>, boolean]>([
    [{ 'scenarios/login.feature': '' }, false],
    [{ 'scenarios/a.raft': '', 'scenarios/.whitewaterignore': 'a.raft' }, false],
    [{ 'scenarios/deep/a.raft': 'cluster of 1\n' }, true],
    [{ 'scenarios/a.raft': 'clutser of 1\n' }, true],
  ])('with %j, runs `scenarios`: %s', async (files, isRun) => {
    const { out, err, status } = await whitewater(folderWith(files), ['check', 'scenarios']);
    const answers = {
      check: `cat said >&2; return ${String(status)}`,
      run: 'echo "ran $3"; return 2',
    };
    const job = await ran(repository({ ...files, said: out + err }, answers));
    expect([job.log.includes('ran scenarios'), job.status]).toEqual([isRun, isRun ? 2 : 0]);
  });

  slow.test.each([
    [{ adapter: '' }, '{ "adapter": "./b", "known": "list.json" }', 'suite --html'],
    [{ adapter: '' }, '{ "adapter": "./b" }', 'suite --known known.json --html'],
    [{}, '{ "adapter": "./b", "known": "list.json" }', 'suite --adapter ./a --known known.json'],
  ])('with %j and the project file %s, runs `%s`', async (inputs, project, words) => {
    const files = { 'whitewater.config.json': project, 'known.json': 'whitewater known findings' };
    const { log } = await ran(repository(files, { suite: 'echo "$@"' }), inputs);
    expect(log).toContain(` ${words} `);
  });

  slow.test('tests a service without `check-adapter` and the suite', async () => {
    const files = { 'whitewater.config.json': '{ "service": "./a.mjs" }' };
    const answers = { 'check-adapter': 'return 2', suite: 'return 2', fuzz: 'echo "$@"' };
    const inputs = { adapter: '', tests: 'a.raft', 'one-more-fault': '5' };
    const { log, status } = await ran(repository(files, answers), inputs);
    expect(log).toContain(' fuzz --fresh ');
    expect(log).toContain(' fuzz a.raft --fresh ');
    expect(status).toBe(0);
  });

  slow.test('leaves out the suite on a black box, on which `suite` exits with 2', async () => {
    const spy = vi
      .spyOn(ADAPTER_LAUNCHER, 'open')
      .mockImplementation(async () => partialAdapter([]));
    onTestFinished(() => spy.mockRestore());
    const suite = (...topics: string[]) =>
      whitewater(folderWith({}), ['suite', ...topics, '--adapter', './black-box', '--jobs', '1']);
    const random = 'random/plain-raft.raft';
    expect(await suite(random)).toMatchObject({ status: 0, err: '' });
    const { status, err } = await suite('commit/figure-8.raft', random);
    expect([status, err]).toEqual([2, expect.stringContaining('add `status` to `reports`')]);
    const job = await ran(repository({ said: err }, { suite: 'cat said >&2; return 2' }));
    expect([job.status, job.summary]).toEqual([0, expect.stringContaining('The suite: left out')]);
    expect((await ran(repository({}, { suite: 'return 2' }))).status).toBe(2);
  });

  test('annotates the suite last, and keeps its status and its other output', async () => {
    const { log, status } = await ran(
      repository(
        {},
        {
          suite: 'echo said; echo warned >&2; printf "::error::suite %s\\n" 1 2 >&2; return 1',
          run: 'echo ::error::run >&2',
          fuzz: 'echo ::error::fuzz >&2',
        },
      ),
      { tests: 'a.raft' },
    );
    expect(status).toBe(1);
    expect(log.match(/^(said|warned)$|(?<=^::error::).*/gm)).toEqual([
      'said',
      'warned',
      'run',
      'fuzz',
      'suite 1',
      'suite 2',
    ]);
  });
});
