// A fuzz session says what it did, and which other session is unfinished.

import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { RandomRun } from '../../../fuzz/index.ts';
import { slow } from '../../setup/tier.ts';
import { folderWith, hostIn } from '../surroundings.ts';
import { fuzzSession, localSetup, objectsIn } from './local-workers.ts';

test('the summary adds up what each run did', async () => {
  const runs = ['1.0', '1.1', '1.2'].map((seed) => {
    const run = new RandomRun({ seed, profile: 'everything', overrides: { ticks: 200 } });
    while (!run.advance(1000)) continue;
    return run.result().random!;
  });
  const fields = ['faults', 'elections', 'membershipChanges', 'acknowledgedWrites'] as const;
  const sums = fields.map((field) => [field, runs.reduce((sum, run) => sum + run[field]!, 0)]);
  const done = await fuzzSession(hostIn(folderWith({})), { runs: 3, ticks: '200', json: true });
  const summary = objectsIn(done).at(-1);
  expect(summary?.activity).toEqual(Object.fromEntries(sums));
  expect(summary).not.toHaveProperty('lastNewBugRun');
});

slow.test('the summary names the run that found the last new bug', async () => {
  const bug = resolve('fixtures/bugs/quorum-too-small');
  const options = { runs: 16, ticks: '60', shrink: false, cause: false, bug };
  const objects = objectsIn(await fuzzSession(hostIn(folderWith({})), { ...options, json: true }));
  const firsts = objects.filter(({ type }) => type === 'run').map(({ index }) => Number(index));
  expect(firsts.length).toBeGreaterThan(1);
  const last = Math.max(...firsts);
  expect(objects.at(-1)?.lastNewBugRun).toBe(last);
  const { out } = await fuzzSession(hostIn(folderWith({})), options);
  expect(out).toContain(`Run 1.${last} found the last new bug.`);
});

test.each(['random', '2'])(
  '--seed %s names an unfinished session with another seed',
  async (seed) => {
    const folder = folderWith({});
    const options = { ticks: '100', profile: 'clients', out: '.' };
    const host = hostIn(folder);
    await fuzzSession(host, { ...options, seed: 'a-b' }, localSetup(host.interrupt));
    const { err } = await fuzzSession(hostIn(folder), { ...options, seed, runs: 1 });
    expect(err).toMatch(/seed a-b is unfinished; to continue that: .*fuzz .*--seed a-b/);
    const other = await fuzzSession(hostIn(folder), { ...options, seed, runs: 1, ticks: '5' });
    expect(other.err).toBe('');
  },
);
