// With `--jobs`, `suite` and `run` report and save the same as with one job.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { type TaskArgumentsOf, THREADED_SETUP } from '../../apps/cli/shared/session/workers.ts';
import { runCommandLine } from '../../apps/cli/program.ts';
import { slow } from '../setup/tier.ts';
import { type Before, localSetup } from './fuzz/local-workers.ts';
import { folderWith, hostIn, whitewater } from './surroundings.ts';

const BUG = ['--bug', join(import.meta.dirname, '../../fixtures/bugs/quorum-too-small')];
const FILES = ['elections/two-nodes-need-both.raft', 'elections/sole-node.raft'];

/** Workers in this thread, which answer out of order. Returns the tasks that they get. */
function spyOnWorkers(before: Before = () => undefined): string[] {
  const tasks: string[] = [];
  const setup = localSetup((task, order) => {
    tasks.push(task);
    return before(task, order);
  });
  const spy = vi
    .spyOn(THREADED_SETUP, 'openWorkers')
    .mockImplementation((...given) => setup.openWorkers(...given));
  onTestFinished(() => spy.mockRestore());
  return tasks;
}

async function withBoth(words: readonly string[]) {
  const suite = (jobs: string) => whitewater(folderWith({}), ['suite', ...words, '-j', jobs]);
  const [one, two] = [await suite('1'), await suite('2')];
  expect(two).toEqual(one);
  return two;
}

slow.test.each([[[]], [['--seeds', '3..5']], [['--strict']]])('passes with %j', async (options) => {
  const tasks = spyOnWorkers();
  const { status } = await withBoth([...FILES, '--json', ...options]);
  expect([status, tasks.length > 1]).toEqual([0, true]);
});

slow.test('failures with their causes', async () => {
  spyOnWorkers();
  const { status, out } = await withBoth([FILES[0], ...BUG, '--json']);
  expect([status, out.includes('"cause":')]).toEqual([1, true]);
});

slow.test('a list is written, and verified by the threads', async () => {
  const listed: string[] = [];
  spyOnWorkers((task, order) => {
    const { run } = order as TaskArgumentsOf<'once'>;
    if (task === 'once' && 'test' in run) listed.push(run.test.file);
  });
  const folder = folderWith({ 'own.raft': 'cluster of 1\ncheck 0.term is 9\n' });
  const known = [...BUG, '--known', 'k.json'];
  await whitewater(folder, ['run', 'own.raft', ...known, '--update-known']);
  const before = readFileSync(join(folder, 'k.json'), 'utf8');
  const ends = [];
  for (const jobs of ['1', '2']) {
    writeFileSync(join(folder, 'k.json'), before);
    const words = ['suite', ...FILES, ...known, '--json', '-j', jobs];
    const updated = await whitewater(folder, [...words, '--update-known']);
    const list = readFileSync(join(folder, 'k.json'), 'utf8');
    ends.push({ updated, list, checked: await whitewater(folder, words) });
  }
  expect(ends[1]).toEqual(ends[0]);
  expect([ends[1].list === before, ends[1].checked.status]).toEqual([false, 0]);
  expect(listed).toContain('own.raft');
});

test('`run` takes --jobs too, and uses no thread without it', async () => {
  const tasks = spyOnWorkers();
  const folder = folderWith({
    'a.raft': 'use "lib/go.raft"\ncluster of 3\ngo\n',
    // The suite would call this test inconclusive.
    'b.raft': 'cluster of 2\ncrash 1\ntick until one leader within 5\n',
    'c.raft': 'cluster of\n',
    'lib/go.raft': 'define go\n  tick 3\nend\n',
  });
  const words = ['run', 'a.raft', 'b.raft', 'c.raft', '--json'];
  const one = await whitewater(folder, words);
  expect(tasks).toEqual([]);
  expect(await whitewater(folder, [...words, '--jobs', '2'])).toEqual(one);
  expect(tasks).toEqual(['attempt', 'attempt']);
});

test('a thread that is lost costs no result', async () => {
  spyOnWorkers(() => ({ kind: 'lost', error: new Error('gone') }));
  expect((await withBoth(FILES)).status).toBe(0);
});

test('Ctrl-C counts nothing that a thread answers afterwards', async () => {
  const host = hostIn(folderWith({}));
  spyOnWorkers(() => host.interrupt());
  const status = await runCommandLine(['suite', ...FILES, '--json', '-j', '2'], host);
  const summary: unknown = JSON.parse(host.out.text().trim().split('\n').at(-1) ?? '');
  expect([status, summary]).toMatchObject([130, { passed: 0, failed: 0, interrupted: true }]);
});
