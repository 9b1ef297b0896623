// A bug is named when it is found, saved whatever happens next, and called fixed only if it is.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { ADAPTER_LAUNCHER } from '../../../apps/engine/load.ts';
import { parseScenarioFooter } from '../../../apps/bugs/failures/remarks.ts';
import { countStatements } from '../../../apps/bugs/failures/statements.ts';
import { Adapter, AdapterFailure, connectionTo } from '../../../sim/protocol/index.ts';
import { answerer } from '../../protocol/core-adapter.ts';
import { objectsOf, useOddLibrary } from '../odd-library.ts';
import { folderWith, hostIn, whitewater } from '../surroundings.ts';
import { fuzzSession, localSetup, objectsIn, withoutThreads } from './local-workers.ts';

const PLANTED = {
  edition: '0.8' as const,
  runs: 12,
  ticks: '60',
  cause: false,
  bug: resolve('fixtures/bugs/quorum-too-small'),
};
const SMALL = '--adapter odd -p clients --ticks 40 --nodes 2 --pace steady --no-cause -j 1';
const fuzz = (folder: string, more: string) =>
  whitewater(folder, `fuzz ${SMALL} ${more}`.split(' '));
const ofType = (ended: { out: string }, wanted: string) =>
  objectsOf(ended).filter(({ type }) => type === wanted);

function filesIn(folder: string): Record<string, string> {
  const names = readdirSync(folder).filter((name) => name.endsWith('.raft'));
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, name), 'utf8')]));
}

/** Every `--adapter` is the built-in Raft, but a node that leads gets the answer of `instead`. */
function useLibrary(instead: (leaders: string) => object | undefined): void {
  const open = () =>
    connectionTo(() => {
      const answer = answerer();
      let started = '';
      return (call) => {
        if (call.call === 'start') started = JSON.stringify(call);
        const own = answer(call);
        return (JSON.stringify(own).includes('"role":"leader"') && instead(started)) || own;
      };
    });
  const spy = vi.spyOn(ADAPTER_LAUNCHER, 'open').mockImplementation(async () => new Adapter(open));
  onTestFinished(() => spy.mockRestore());
  withoutThreads();
}

test('a bug is on disk and on standard error before the next runs are made', async () => {
  const host = hostIn(folderWith({}));
  let early = { err: '', files: [] as string[] };
  const setup = localSetup((task, order) => {
    if (task === 'batch' && 'from' in order && order.from === 3)
      early = { err: host.err.text(), files: Object.keys(filesIn(join(host.folder, 'found'))) };
  });
  const done = await fuzzSession(host, { ...PLANTED, jobs: 1, shrink: false, json: true }, setup);
  const [first] = objectsIn(done).filter(({ type }) => type === 'run');
  expect(early.err).toContain(String(first.headline));
  expect(early.err).toContain('whitewater replay 1.0 --ticks 60 --edition 0.8 --bug');
  expect(early.files).toContainEqual(expect.stringMatching(/-1\.0-\w+\.plan\.raft$/));
  // In the end, each bug has only its shortest run.
  const plans = objectsIn(done).flatMap(({ type, plan }) => (type === 'bug' ? String(plan) : []));
  const files = Object.keys(filesIn(join(host.folder, 'found')));
  expect(files.map((name) => `found/${name}`)).toEqual(plans.sort());
});

test('Ctrl-C keeps the smallest scenario so far, and the same command finishes it', async () => {
  const options = { ...PLANTED, runs: 1, shrinkRuns: 40 };
  const [whole, folder] = [folderWith({}), folderWith({})];
  await fuzzSession(hostIn(whole), options);
  const host = hostIn(folder);
  const interruptAfter = (turns: number): unknown =>
    turns === 0 ? host.interrupt() : setImmediate(() => interruptAfter(turns - 1));
  const setup = localSetup((task) => void (task === 'shrink' && interruptAfter(12)));
  const cut = await fuzzSession(host, options, setup);
  const [plan, half] = Object.values(filesIn(join(folder, 'found')));
  expect([cut.status, parseScenarioFooter(half).unfinished]).toEqual([130, 'interrupted']);
  expect(countStatements(half)).toBeLessThan(countStatements(plan));
  expect(cut.out).toMatch(/whitewater shrink found\/\S+\.raft/);
  await fuzzSession(hostIn(folder), options);
  expect(filesIn(join(folder, 'found'))).toEqual(filesIn(join(whole, 'found')));
});

describe('a library that fails every run with another message', () => {
  const wordOf = (text: string): string =>
    text.replace(/\D/g, '').replace(/\d/g, (digit) => 'ghijklmnop'[+digit]);

  test('gets one block, and keeps every recorded run', async () => {
    useLibrary((started) => ({ panic: `no way: ${wordOf(started)}\nsecond line` }));
    const folder = folderWith({});
    const { out, err, status } = await fuzz(folder, '--runs 28 --shrink-runs 1');
    const plans = Object.keys(filesIn(join(folder, 'whitewater-out'))).filter((name) =>
      name.endsWith('.plan.raft'),
    );
    expect([status, plans.length]).toEqual([1, Number(/(\d+) bugs in/.exec(out)?.[1])]);
    expect(plans.length).toBeGreaterThan(25);
    expect(out.match(/^✗ Panic/gm)).toHaveLength(1);
    expect(out.split('\n').length).toBeLessThan(60);
    expect(err.match(/whitewater replay/g)).toHaveLength(25);
    expect((await whitewater(folder, ['check', 'whitewater-out'])).status).toBe(0);
  });
});

test('an adapter that dies while its failure is shrunk is named, and the recorded run stays', async () => {
  let panics = 0;
  useLibrary(() => {
    if ((panics += 1) <= 3) return { panic: 'no way' };
    throw new AdapterFailure('exited', 'the adapter was ended by SIGKILL');
  });
  const folder = folderWith({});
  const ended = await fuzz(folder, '--runs 1 --json');
  const [bug] = ofType(ended, 'bug');
  expect([ended.status, bug.problem]).toEqual([1, expect.stringContaining('SIGKILL')]);
  expect(readFileSync(join(folder, String(bug.plan)), 'utf8')).toContain('no way');
});

test('an empty list does not change the groups of edition 0.8', async () => {
  const list = { format: 'whitewater known findings', version: 2, findings: [] };
  const folder = folderWith({
    'empty.json': JSON.stringify({ ...list, implementation: { name: 'whitewater' } }),
  });
  withoutThreads();
  const groupsWith = async (...more: string[]) => {
    const words = [
      'fuzz',
      '-n',
      '12',
      '--ticks',
      '60',
      '--no-shrink',
      '--no-cause',
      '--json',
      '--bug',
      PLANTED.bug,
    ];
    return ofType(await whitewater(folder, [...words, ...more]), 'bug').map(({ key, runs }) => [
      key,
      runs,
    ]);
  };
  const plain = await groupsWith('--out', 'one');
  expect(plain.length).toBeGreaterThan(1);
  expect(await groupsWith('--out', 'two', '--known', 'empty.json')).toEqual(plain);
});

describe('a saved failure that no longer fails', () => {
  async function saved(): Promise<{ folder: string; file: string }> {
    useOddLibrary('hides-vote');
    withoutThreads();
    const folder = folderWith({});
    const [{ shrunk }] = ofType(await fuzz(folder, '--runs 1 --json'), 'bug');
    return { folder, file: String(shrunk) };
  }
  const answers = async (folder: string, more = '') => {
    const ended = await fuzz(folder, `--runs 1 --json${more}`);
    return [ended.status, ...ofType(ended, 'recheck').map(({ answer }) => answer)];
  };

  test('is fixed only if its rule is on', async () => {
    const { folder } = await saved();
    expect(await answers(folder, ' --waive vote-cleared')).toEqual([0, 'cannot-tell']);
    expect(await answers(folder, ' --fail-on outcome')).toEqual([0, 'cannot-tell']);
    useLibrary(() => undefined);
    expect(await answers(folder)).toEqual([0, 'fixed']);
    expect((await fuzz(folder, '--runs 1')).out).toContain('1 saved scenario fixed');
  });

  test('is not fixed if it needs its seed, and the search is too short for its rate', async () => {
    const { folder, file } = await saved();
    const text = readFileSync(join(folder, file), 'utf8').replace(/(?=^cluster of)/m, 'seed 7\n');
    const { withStatementChecksum } = await import('../../../apps/system/files/seal.ts');
    writeFileSync(join(folder, file), withStatementChecksum(text.replace(/ +# saved by.*/, '')));
    useLibrary(() => undefined);
    expect(await answers(folder)).toEqual([0, 'cannot-tell']);
    const longer = await fuzz(folder, '--runs 9 --json');
    expect(ofType(longer, 'recheck')).toMatchObject([{ answer: 'fixed' }]);
  });
});
