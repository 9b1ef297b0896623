// A session may be killed before or during any write, and may share its folder with another one.
// When it is run again, its result is the same as without the interruption.

import fs, { mkdirSync, mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { folderWith, hostIn } from '../surroundings.ts';
import { fuzzSession, type Done, localSetup, objectsIn } from './local-workers.ts';
import { sampleOf, sweep } from '../../setup/sweep.ts';
import { long } from '../../setup/tier.ts';

/** The number of calls that may change files before the process is killed or the disk is full. */
const trouble = { after: Infinity, calls: 0, code: 'EKILLED' };
const { renameSync, rmSync, writeFileSync } = fs;
const real = { renameSync, rmSync, writeFileSync };

function strike(): void {
  trouble.calls += 1;
  if (trouble.calls <= trouble.after) return;
  throw Object.assign(new Error(trouble.code), { code: trouble.code });
}

beforeAll(() => {
  fs.renameSync = (...words) => (strike(), real.renameSync(...words));
  fs.rmSync = (...words) => {
    // Files can still be removed from a full disk.
    if (trouble.code === 'EKILLED') strike();
    real.rmSync(...words);
  };
  fs.writeFileSync = (file, text, options) => {
    try {
      strike();
    } catch (error) {
      real.writeFileSync(file, String(text).slice(0, 9), options);
      throw error;
    }
    real.writeFileSync(file, text, options);
  };
  syncBuiltinESMExports();
});
afterAll(() => {
  Object.assign(fs, real);
  syncBuiltinESMExports();
});
beforeEach(() => Object.assign(trouble, { after: Infinity, calls: 0, code: 'EKILLED' }));

const EARLIER = 'test "earlier"\ncluster of 1\ntick 1\n';
/** A candidate needs only its own vote, so most runs fail. */
const BUG = {
  ...{ id: 'one-vote', category: 'election', property: 'elected-by-quorum' },
  ...{ summary: 'One vote is a majority.', source: 'written for this test' },
  edits: [{ file: 'core/quorum.ts', find: 'Math.trunc(voters.length / 2) + 1', replace: '1' }],
};
const bugs = mkdtempSync(join(tmpdir(), 'whitewater-'));
mkdirSync(join(bugs, 'one-vote'));
writeFileSync(join(bugs, 'one-vote/bug.json'), JSON.stringify(BUG));
afterAll(() => rmSync(bugs, { recursive: true }));
const OPTIONS = {
  ...{ runs: 8, ticks: '40', shrinkRuns: 2, json: true, seed: '3' },
  bug: join(bugs, 'one-vote'),
};

/** The result of a campaign: its bugs and their tests, the hash of its runs, and its files. */
function resultOf(done: Done, folder: string): unknown {
  const objects = objectsIn(done);
  const found = objects.filter(({ type }) => type === 'bug' || type === 'test');
  const { runs, failed, hash, status } = objects.at(-1) ?? {};
  const files = readdirSync(join(folder, 'found')).filter((name) => !name.endsWith('.tmp'));
  const texts = files
    .sort()
    .map((name) => [name, readFileSync(join(folder, 'found', name), 'utf8')]);
  return { found, runs, failed, hash, status, texts };
}

const newFolder = (): string => folderWith({ 'found/earlier.raft': EARLIER });

/** The result without an interruption. */
async function undisturbed(): Promise<unknown> {
  const folder = newFolder();
  const result = resultOf(await fuzzSession(hostIn(folder), OPTIONS), folder);
  expect(result).toMatchObject({ runs: 8, status: 1 });
  return result;
}

long.describe.each(sampleOf(['EKILLED', 'ENOSPC'], 1, 'long'))(
  'a session that fails with %s',
  (code) => {
    test('during any write has the same result when it is run again', async () => {
      const result = await undisturbed();
      let after = 0;
      // Each file takes three calls, so every kind of call fails once.
      for (; ; after += sweep(4, 10, 'long')) {
        const folder = newFolder();
        Object.assign(trouble, { after, calls: 0, code });
        const cut = await fuzzSession(hostIn(folder), OPTIONS).catch(() => null);
        trouble.after = Infinity;
        if (cut !== null) break;
        const done = await fuzzSession(hostIn(folder), OPTIONS);
        expect(resultOf(done, folder), `after ${after} calls`).toEqual(result);
      }
      expect(after).toBeGreaterThanOrEqual(sweep(21, 20, 'long'));
    });
  },
);

test('an interrupted session repeats only its first runs when it continues', async () => {
  const result = await undisturbed();
  const folder = newFolder();
  const host = hostIn(folder);
  let batches = 0;
  const cut = await fuzzSession(
    host,
    OPTIONS,
    localSetup((task) => {
      if (task === 'batch' && (batches += 1) === 8) host.interrupt();
    }),
  );
  expect(cut.status).toBe(130);
  const { runs } = objectsIn(cut).at(-1) ?? {};
  expect(runs).toBe(7);
  const made: number[] = [];
  const setup = localSetup((task, order) => {
    if (task === 'batch' && 'from' in order) made.push(order.from);
  });
  const done = await fuzzSession(hostIn(folder), OPTIONS, setup);
  expect(made).toEqual([0, 1, 2, 3, 4, 7]);
  expect(resultOf(done, folder)).toEqual(result);
});

test('two processes in one folder do not disturb each other', async () => {
  const result = await undisturbed();
  const folder = newFolder();
  const other = { ...OPTIONS, profile: 'network', seed: '2' };
  const [one, same] = await Promise.all([
    fuzzSession(hostIn(folder), OPTIONS),
    fuzzSession(hostIn(folder), OPTIONS),
    fuzzSession(hostIn(folder), { ...other, runs: 4, bug: undefined }),
  ]);
  expect(resultOf(one, folder)).toEqual(result);
  expect(resultOf(same, folder)).toEqual(result);
});

test('a session cannot be resumed with fewer runs than it has completed', async () => {
  const folder = newFolder();
  const host = hostIn(folder);
  let batches = 0;
  const setup = localSetup((task) => {
    if (task === 'batch' && (batches += 1) === 8) host.interrupt();
  });
  await fuzzSession(host, OPTIONS, setup);
  const fewer = { ...OPTIONS, runs: 1 };
  await expect(fuzzSession(hostIn(folder), fewer)).rejects.toThrowErrorMatchingInlineSnapshot(
    `[UsageError: 7 runs of this fuzz session were made already, which is more than 1]`,
  );
  const fresh = await fuzzSession(hostIn(folder), { ...fewer, fresh: true });
  expect(objectsIn(fresh).at(-1)).toMatchObject({ runs: 1 });
});
