// `edition` in the project file, and commands outside the project's folder.

import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { splitCommandIntoWords } from '../../apps/system/adapter/command.ts';
import { ADAPTER_LAUNCHER } from '../../apps/system/engine-loader.ts';
import { PROJECT_FILE_NAME } from '../../apps/system/project-file.ts';
import { defaultEditionForFile } from '../../apps/system/project-search.ts';
import { ticketOf } from '../../fuzz/index.ts';
import { slow } from '../setup/tier.ts';
import { withoutThreads } from './fuzz/local-workers.ts';
import { objectsOf, useOddLibrary } from './odd-library.ts';
import { folderWith, whitewater } from './surroundings.ts';

/** From edition 0.6 on, `follower` is one node, so a majority is left. */
const ONE_FOLLOWER =
  'cluster of 3\nelect 0\ncrash follower\nclient a\ntick until 0 has committed a\n';
/** An error from edition 0.7 on. */
const AMBIGUOUS = 'cluster of 5\nelect 0\ncrash 2\ncheck 2 are down\n';

function project(edition?: string, files: Record<string, string> = {}): string {
  useOddLibrary('no-entry', { name: 'odd', version: '1' });
  withoutThreads();
  const config = JSON.stringify({ adapter: './odd', edition });
  return folderWith({ [PROJECT_FILE_NAME]: config, 'tests/a.raft': ONE_FOLLOWER, ...files });
}

const typed = (folder: string, line: string) => whitewater(folder, splitCommandIntoWords(line));

describe('the edition', () => {
  test.each([
    [undefined, '--built-in', 1],
    ['0.6', '--built-in', 0],
    ['0.6', '--built-in --check-determinism', 0],
    [undefined, '--built-in --check-determinism --edition 0.6', 0],
    ['0.6', '--built-in --edition 0.5', 1],
  ])('%s, with `%s`, gives a line its meaning', async (edition, flags, status) => {
    const ended = await typed(project(edition), `run tests --no-cause ${flags}`);
    expect(ended.status, ended.out + ended.err).toBe(status);
    expect(ended.out).not.toContain(`--edition ${String(edition)}`);
  });

  test.each([
    [undefined, 'tests', true],
    [undefined, 'tests pinned.raft', true],
    [undefined, 'pinned.raft', false],
    [undefined, 'tests --edition 0.5', false],
    ['0.5', 'tests', false],
  ])('%s, with `run %s`, is named in the summary: %s', async (edition, words, isNamed) => {
    const folder = project(edition, { 'pinned.raft': 'edition 0.5\ncluster of 1\ntick\n' });
    const line = `run ${words} --built-in --no-cause`;
    const { out } = await typed(folder, line);
    expect(/default edition ([\d.]+)/.exec(out)?.[1], out).toBe(isNamed ? '0.5' : undefined);
    const json = await typed(folder, `${line} --json`);
    expect(json.out.includes('"defaultEdition":"0.5"')).toBe(isNamed);
  });

  test('counts for the project’s adapter, and yields to a line of the file', async () => {
    const text = 'cluster of 3\nno convergence\nshut down 0\n';
    const folder = project('0.6', { 'b.raft': text, 'c.raft': `edition 0.7\n${text}` });
    const { out } = await typed(folder, 'run b.raft c.raft --trace');
    expect(out.match(/(?<=in edition )0\.\d/g)).toEqual(['0.6', '0.7']);
  });

  test.each([
    ['1.0', '', '1.0'],
    ['1.0', '--edition 0.7', '0.7'],
    ['0.9', '', undefined],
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
    expect(defaultEditionForFile(tested, resolve('a.raft'), ONE_FOLLOWER)).toBe('0.9');
  });

  slow.test('is that of a fuzz session and of `replay SEED`, but not of a replay id', async () => {
    const folder = project('0.6');
    const shape = '--ticks 20 --built-in --json';
    const last = async (at: string, line: string) => objectsOf(await typed(at, line)).at(-1);
    const id = ticketOf('0.5.0', { profile: 'clients', seed: '1.0', overrides: { ticks: 20 } });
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

  test.each(['check a.raft', 'fmt a.raft --check'])('counts for `%s`, also below', async (line) => {
    const statusIn = async (edition?: string) =>
      (await typed(join(project(edition, { 'tests/a.raft': AMBIGUOUS }), 'tests'), line)).status;
    expect([await statusIn(), await statusIn('0.9')]).toEqual([0, 2]);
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
      const { status, out, err } = await typed(join(project('0.9'), 'tests'), line);
      expect({ status, out }).toEqual({ status: 2, out: '' });
      expect(err).toMatch(/ \.\.\/whitewater\.config\.json[^]*\(cd \.\.\)/);
      expect(vi.mocked(ADAPTER_LAUNCHER).open.mock.calls).toEqual([]);
    },
  );

  test('a command stops if it is given the project’s scenario', async () => {
    const config = '{ "adapter": "./odd", "edition": "0.9" }';
    const folder = folderWith({
      [`raft/${PROJECT_FILE_NAME}`]: config,
      'raft/a.raft': ONE_FOLLOWER,
    });
    expect((await typed(folder, 'run raft/a.raft:1')).err).toMatchInlineSnapshot(`
      "whitewater: nothing was tested: raft/whitewater.config.json names the Raft to test, but counts only in its own folder
      hint: run it in the project’s folder (cd raft)
      to test the built-in Raft, add --built-in
      "
    `);
  });

  test('a project without an edition gets a warning', async () => {
    const folder = join(project(undefined, { 'tests/b.raft': 'cluster of 1\n' }), 'tests');
    const { status, out, err } = await typed(folder, 'run b.raft');
    expect([status, out.includes('on the built-in Raft')]).toEqual([0, true]);
    expect(err).toMatchInlineSnapshot(`
      "warning: this tests the built-in Raft, not the one in ../whitewater.config.json
      hint: run it in the project’s folder (cd ..); to test the built-in Raft, add --built-in
      "
    `);
  });

  test('so does the folder in which `init` was typed', async () => {
    const config = '{ "adapter": "./odd", "edition": "0.9" }';
    const files = {
      [`whitewater-adapter/${PROJECT_FILE_NAME}`]: config,
      'b.raft': 'cluster of 1\n',
    };
    const { status, err } = await typed(folderWith(files), 'run b.raft');
    expect([status, err.includes(`whitewater-adapter/${PROJECT_FILE_NAME}`)]).toEqual([0, true]);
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
