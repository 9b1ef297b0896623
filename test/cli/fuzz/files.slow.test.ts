// `fuzz FILE…` repeats tests with one more fault.

import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import {
  type SharedJobFields,
  whyJobIsRefused,
} from '../../../apps/cli/shared/fuzzing/queue/jobs.ts';
import { objectsOf, useOddLibrary } from '../odd-library.ts';
import { merge, shards } from '../shards/sharded.ts';
import { folderWith, hostIn, whitewater } from '../surroundings.ts';
import { fuzzSession, localSetup, objectsIn, withoutThreads } from './local-workers.ts';

const FILES = {
  'tests/a.raft': 'cluster of 2\nelect 0\nclient a\ntick 5\ncheck 1.state is leader\n',
  'tests/b.raft': 'cluster of 1\nexpect violation of election safety\n',
};
const OPTIONS = { files: ['tests'], runs: 20, json: true };

function summaryIn(done: { readonly out: string }) {
  const { hash, runs, status, moments } = objectsOf(done).at(-1) ?? {};
  const { command, ...counts } = moments as { command?: string; tried: number; all: number };
  return { facts: { hash, runs, status, ...counts }, command };
}

beforeEach(withoutThreads);

test('it says how many injection points it has tried, and its command tries all', async () => {
  const folder = folderWith(FILES);
  const some = await whitewater(folder, ['fuzz', 'tests', '--runs', '20']);
  expect(some.status).toBe(0);
  expect(some.out.replace(/ {2}\(seed.*/, '').replace(/: .*fuzz/, ': fuzz')).toMatchInlineSnapshot(`
    "- tests/b.raft:1 is skipped: it expects a violation

    ✓ 20 runs on the built-in Raft: 20 passed
    Tried 3 of 17 injection points in 1 test, the rarest first; skipped 1 test.
    To try all: fuzz tests --runs 105
    "
  `);
  const words = /To try all: .* (fuzz .*)/.exec(some.out)?.[1].split(' ') ?? [];
  const { facts, command } = summaryIn(await whitewater(folder, [...words, '--json']));
  expect([facts.tried, facts.status, command]).toEqual([facts.all, 0, undefined]);
});

test('jobs, shards and an interruption change nothing, and an edited test starts again', async () => {
  const folder = folderWith(FILES);
  const { facts } = summaryIn(await fuzzSession(hostIn(folder), { ...OPTIONS, jobs: 1 }));
  const audited = await fuzzSession(hostIn(folder), {
    ...OPTIONS,
    jobs: 3,
    checkDeterminism: true,
  });
  expect(summaryIn(audited).facts).toEqual(facts);
  const names = await shards(folder, 3, OPTIONS);
  // The hint for a missing shard must give one that fits the others.
  const hint = /make it: .* (fuzz .*)/.exec((await merge(folder, names.slice(1))).err)?.[1] ?? '';
  await whitewater(folder, [...hint.split(' '), '--out', names[0]]);
  expect(summaryIn(await merge(folder, names, { json: true })).facts).toEqual(facts);

  const resumed = async (between: () => void) => {
    const host = hostIn(folder);
    const stop = localSetup((task, order) => {
      if (task === 'batch' && 'from' in order && order.from > 5) host.interrupt();
    });
    expect((await fuzzSession(host, { ...OPTIONS, jobs: 1 }, stop)).status).toBe(130);
    between();
    return fuzzSession(hostIn(folder), OPTIONS);
  };
  const same = await resumed(() => undefined);
  expect(objectsIn(same)[0].resumed).toBeGreaterThan(0);
  expect(summaryIn(same).facts).toEqual(facts);
  const edited = await resumed(() =>
    writeFileSync(join(folder, 'tests/a.raft'), `${FILES['tests/a.raft']}client b\ntick 5\n`),
  );
  expect(objectsIn(edited)[0].resumed).toBe(0);
  await shards(folder, 3, { ...OPTIONS, out: 'other' });
  expect((await merge(folder, [...names, 'other'])).err).toContain('instead of the tests');
});

test('a bug that needs one more fault is saved as a shrunk scenario', async () => {
  const bug = resolve('fixtures/bugs/truncate-on-stale-append');
  const options = { ...OPTIONS, runs: 200, bug, bail: true, shrinkRuns: 20, cause: false };
  const objects = objectsIn(await fuzzSession(hostIn(folderWith(FILES)), options));
  const found = objects.find(({ type }) => type === 'bug');
  expect(found).toHaveProperty('smallest.origin', expect.stringContaining('a.raft:1 with `'));
  const saved = objects.find(({ type }) => type === 'test');
  expect(saved).toMatchObject({ file: found?.shrunk, verdict: 'broken' });
  expect(objects.at(-1)).toMatchObject({ status: 1, failed: 1 });
});

test('a test that fails as it is counts once, and a list accepts it without rates', async () => {
  useOddLibrary('hides-vote');
  const folder = folderWith({ 'a.raft': 'cluster of 3\ncampaign 0\ntick 1\nisolate 0\n' });
  const tested = ['--adapter', './odd', '--fail-on', 'convention'];
  const line = ['fuzz', 'a.raft', ...tested, '--json', '--no-cause', '--shrink-runs', '20'];
  const found = objectsOf(await whitewater(folder, line));
  const bug = found.find(({ type }) => type === 'bug') as { shrunk: string };
  expect(found.at(-1)).toMatchObject({ status: 1, runs: 1, failed: 1, moments: { all: 0 } });
  expect((await whitewater(folder, ['run', bug.shrunk, ...tested, '--no-cause'])).status).toBe(1);

  const listed = [...line, '--known', 'known.json'];
  expect((await whitewater(folder, [...listed, '--update-known'])).status).toBe(0);
  expect(JSON.parse(readFileSync(join(folder, 'known.json'), 'utf8'))).not.toHaveProperty('rates');
  const later = objectsOf(await whitewater(folder, [...listed, '--runs', '5'])).at(-1);
  expect(later).toMatchObject({ status: 0, runs: 5, continued: 5 });
  expect(later).not.toHaveProperty('knownFindings.whyUnrated');
});

test.each([
  ['tests/b.raft', 'tests/b.raft:1 is skipped: it expects a violation'],
  ['tests --nodes 3', '--nodes is for random runs'],
  ['--suite --profile disk', '--profile is for random runs'],
  ['tests --coverage', '--coverage is for random runs'],
  ['tests missing.raft', 'missing.raft'],
  ['tests wrong.raft', 'wrong.raft has errors'],
  ['tests --runs 9000 --shard 1/9000', 'cannot be divided'],
])('`fuzz %s` has the status 2', async (line, said) => {
  const folder = folderWith({ ...FILES, 'wrong.raft': 'cluster of 3\nfrobnicate\n' });
  const { status, err } = await whitewater(folder, ['fuzz', ...line.split(' ')]);
  expect([status, err]).toEqual([2, expect.stringContaining(said)]);
});

test('a worker takes a job for tests only with a scenario for each run', () => {
  const identity = { version: '0.9.0', name: 'the core', checksum: '0123abcd' };
  const counts = { repeated: 1, skipped: 0, moments: 1, runs: 1 };
  const random: SharedJobFields['campaign'] = {
    ...{ version: '0.9.0', edition: '0.9', seed: '1', profile: 'everything', overrides: {} },
    ...{ coverage: false, audit: false, bug: null },
  };
  const tests = { files: ['a.raft'], suite: false, checksum: '0123abcd', ...counts };
  const variant = { origin: '', fault: '', text: '', staysInModel: true, endsMoment: true };
  const head = { version: 1, bail: false, patterns: [], identity, range: { from: 0, to: 1 } };
  const takes = (campaign: object, variants?: object[]): boolean =>
    whyJobIsRefused({ ...head, campaign, variants }, identity) === undefined;
  expect(takes({ ...random, tests }, [variant])).toBe(true);
  expect([takes({ ...random, tests }), takes({ ...random, tests }, [])]).toEqual([false, false]);
  expect(takes(random, [variant])).toBe(false);
});
