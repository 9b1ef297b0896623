// `edition` in the project file, and commands outside the project's folder.

import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { splitCommandIntoWords } from '../../apps/system/adapter/command.ts';
import { ADAPTER_LAUNCHER } from '../../apps/engine/load.ts';
import { PROJECT_FILE_NAME } from '../../apps/system/files/users-work.ts';
import { defaultEditionForFile } from '../../apps/system/project/project-search.ts';
import { formatReplayId } from '../../fuzz/index.ts';
import { runScenario } from '../../index.ts';
import { NEWEST_EDITION } from '../../sim/index.ts';
import { slow } from '../setup/tier.ts';
import { withoutThreads } from './fuzz/local-workers.ts';
import { objectsOf, useOddLibrary } from './odd-library.ts';
import { folderWith, whitewater } from './surroundings.ts';

/** Its hash tells which edition drew it. */
const RANDOM = 'cluster of 3\nrun random up to 60 ticks\n';

function project(edition?: string | number, files: Record<string, string> = {}): string {
  useOddLibrary('no-entry', { name: 'odd', version: '1' });
  withoutThreads();
  const config = JSON.stringify({ adapter: './odd', edition });
  return folderWith({ [PROJECT_FILE_NAME]: config, 'tests/a.raft': RANDOM, ...files });
}

const typed = (folder: string, line: string) => whitewater(folder, splitCommandIntoWords(line));

describe('the edition', () => {
  /** The hash of the first test of `run tests`. */
  async function drawn(folder: string, flags = ''): Promise<unknown> {
    const ended = await typed(folder, `run tests --built-in --json ${flags}`);
    expect(ended.status, ended.out + ended.err).toBe(0);
    return objectsOf(ended).find(({ type }) => type === 'test')?.hash;
  }
  const drawnIn = (edition: string) =>
    drawn(project(undefined, { 'tests/a.raft': `edition ${edition}\n${RANDOM}` }));

  test.each([
    [undefined, '', NEWEST_EDITION],
    ['0.6', '', '0.6'],
    ['0.6', '--check-determinism', '0.6'],
    [undefined, '--check-determinism --edition 0.6', '0.6'],
    ['0.6', '--edition 1.0', '1.0'],
    // JSON and YAML turn 1.0 into 1.
    [1, '', '1.0'],
    ['1', '', '1.0'],
    ['0.6', '--edition 1', '1.0'],
  ])('%j, with `%s`, draws `run random` in edition %s', async (edition, flags, meant) => {
    const hash = await drawn(project(edition), flags);
    expect(hash).toBe(await drawnIn(meant));
    expect(hash).not.toBe(await drawnIn(meant === '0.6' ? '1.0' : '0.6'));
  });

  test('may be the number 1 in the API too', async () => {
    const { tests } = runScenario(RANDOM, JSON.parse('{ "edition": 1.0 }') as object);
    expect(tests[0].hash).toBe(await drawnIn('1.0'));
  });

  test('yields to a line of the file', async () => {
    const folder = project('0.6', { 'tests/a.raft': `edition 1.0\n${RANDOM}` });
    expect(await drawn(folder)).toBe(await drawnIn('1.0'));
  });

  test('is left out of the commands that a report suggests', async () => {
    const folder = project('0.6', { 'b.raft': 'cluster of 3\ncheck one leader\n' });
    const { out, status } = await typed(folder, 'run b.raft --no-cause');
    expect([status, out.includes('whitewater view'), out.includes('edition')]).toEqual([
      1,
      true,
      false,
    ]);
  });

  test.each([
    ['1.0', '', '1.0'],
    ['1.0', '--edition 0.7', '0.7'],
    ['0.9', '', '0.9'],
    [undefined, '', undefined],
  ])('%s, with `%s`, gives the suite and its commands %s', async (edition, flag, meant) => {
    const folder = project(edition);
    useOddLibrary('hides-vote', { name: 'odd', version: '1' });
    const { out, status } = await typed(folder, `suite commit/figure-8.raft --no-cause ${flag}`);
    expect([status, /--edition (\S+)/.exec(out)?.[1]], out).toEqual([1, meant]);
  });

  test('is not that of a shipped file in `run`, or of a run that an early release recorded', () => {
    const tested = { projectEdition: '0.9' } as const;
    const recorded = readFileSync('fixtures/released/0.5.0/random.plan.raft', 'utf8');
    expect(
      defaultEditionForFile(tested, resolve('scenarios/commit/figure-8.raft'), ''),
    ).toBeUndefined();
    expect(defaultEditionForFile(tested, resolve('a.raft'), recorded)).toBeUndefined();
    expect(defaultEditionForFile(tested, resolve('a.raft'), RANDOM)).toBe('0.9');
  });

  slow.test('is that of a fuzz session and of `replay SEED`, but not of a replay id', async () => {
    const folder = project('0.6');
    const shape = '--ticks 20 --built-in --json';
    const last = async (at: string, line: string) => objectsOf(await typed(at, line)).at(-1);
    const id = formatReplayId('0.5.0', {
      profile: 'clients',
      seed: '1.0',
      overrides: { ticks: 20 },
      edition: '0.5',
    });
    for (const [line, flag] of [
      [`fuzz -n 2 -j 1 ${shape}`, '--edition 0.6'],
      [`replay 1.0 ${shape}`, '--edition 0.6'],
      [`replay ${id} --json`, ''],
    ]) {
      const hashOf = async (at: string, more = '') =>
        /"hash":"(\w+)"/.exec((await typed(at, `${line} ${more}`)).out)?.[1];
      expect(await hashOf(folder), line).toMatch(/\w{8}/);
      expect(await hashOf(folder), line).toBe(await hashOf(folderWith({}), flag));
    }
    expect(JSON.stringify(await last(folder, `fuzz -n 1 -j 1 ${shape}`))).not.toContain('"0.9"');
  });

  test('that cannot be read is not ignored', async () => {
    const { status, err } = await typed(join(project('0.8.0'), 'tests'), 'check');
    expect(status).toBe(2);
    expect(err).toMatch(
      / \.\.\/whitewater\.config\.json:1: there is no edition 0\.8\.0.*\n.*"0\.8"/,
    );
  });
});

describe('outside the project’s folder', () => {
  test.each(['run', 'suite', 'fuzz', 'replay 1.0', 'repl', 'explore', 'check-adapter'])(
    '`%s` stops, names the file, and starts nothing',
    async (line) => {
      const { status, out, err } = await typed(join(project(), 'tests'), line);
      expect({ status, out }).toEqual({ status: 2, out: '' });
      expect(err).toMatch(/ \.\.\/whitewater\.config\.json[^]*\(cd \.\.\)/);
      expect(vi.mocked(ADAPTER_LAUNCHER).open.mock.calls).toEqual([]);
    },
  );

  test('a command stops if it is given the project’s scenario', async () => {
    const config = '{ "adapter": "./odd", "edition": "0.9" }';
    const folder = folderWith({
      [`raft/${PROJECT_FILE_NAME}`]: config,
      'raft/a.raft': RANDOM,
    });
    expect((await typed(folder, 'run raft/a.raft:1')).err).toMatchInlineSnapshot(`
      "whitewater: nothing was tested: raft/whitewater.config.json names what to test, but counts only in its own folder
      hint: run it in the project’s folder (cd raft)
      to test the built-in Raft, add --built-in
      "
    `);
  });

  test('in the folder in which `init` was typed, the command stops', async () => {
    const config = '{ "adapter": "./odd", "edition": "0.9" }';
    const files = {
      [`whitewater-adapter/${PROJECT_FILE_NAME}`]: config,
      'b.raft': 'cluster of 1\n',
    };
    const { status, err } = await typed(folderWith(files), 'run b.raft');
    expect([status, err.includes(`whitewater-adapter/${PROJECT_FILE_NAME}`)]).toEqual([2, true]);
  });

  test.each([undefined, '0.9'])('choosing a Raft says nothing, in edition %s', async (edition) => {
    const folder = join(project(edition, { 'tests/b.raft': 'cluster of 1\n' }), 'tests');
    for (const flag of ['--built-in', '--adapter ./odd']) {
      const { out, err } = await typed(folder, `run b.raft --no-cause ${flag}`);
      expect(out).toContain('1 file');
      expect(out + err).not.toContain(PROJECT_FILE_NAME);
    }
  });
});
