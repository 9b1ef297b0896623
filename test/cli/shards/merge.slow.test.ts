// Shards add up to the session that one machine makes.

import { cpSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { runRangeOfShard } from '../../../apps/cli/shared/fuzzing/shard.ts';
import { loadEngine } from '../../../apps/engine/load.ts';
import { fuzzSession, localSetup, objectsIn } from '../fuzz/local-workers.ts';
import { folderWith, hostIn } from '../surroundings.ts';
import { filesIn, merge, resultOf, shards } from './sharded.ts';
import { sampleOf, sweep } from '../../setup/sweep.ts';
import { long } from '../../setup/tier.ts';

const bug = resolve('fixtures/bugs/quorum-too-small');
const FINDS = {
  runs: sweep(14, 7, 'long'),
  ticks: '60',
  shrinkRuns: sweep(8, 1),
  bug,
  cause: false,
};
const SAME = { bug, cause: false };
const CLEAN = { edition: '0.8' as const, runs: 7, ticks: '10', nodes: '1' };

const withoutTests = (lines: Record<string, unknown>[]) =>
  lines.filter(({ type }) => type !== 'test');

test.each([
  [1, 1],
  [7, 3],
  [8, 8],
  [1_000_000_000, 9_999],
])('%i runs in %i shards are each in one shard', (runs, count) => {
  const ranges = Array.from({ length: count }, (_, at) =>
    runRangeOfShard({ index: at + 1, count }, runs),
  );
  expect(ranges.map(({ from }) => from)).toEqual([0, ...ranges.slice(0, -1).map(({ to }) => to)]);
  expect(ranges.at(-1)?.to).toBe(runs);
  expect(ranges.every(({ from, to }) => to > from)).toBe(true);
});

test('a merge reports and saves what one machine does, with every reporter', async () => {
  const options = { ...FINDS, coverage: true };
  const parts = folderWith({});
  const names = (await shards(parts, 3, options)).reverse();
  for (const reporter of sampleOf(['json', 'markdown', 'text'] as const, 1)) {
    const [one, out] = [folderWith({}), reporter];
    const alone = await fuzzSession(hostIn(one), { ...options, reporter, out });
    const tasks = new Set<string>();
    const setup = localSetup((task) => void tasks.add(task));
    const merged = await merge(parts, names, { ...SAME, reporter, out }, setup);
    expect([alone.status, merged.status]).toEqual([1, 1]);
    // The shards have made the runs and shrunk the plans.
    expect([...tasks]).toEqual(['attempt']);
    expect(filesIn(parts, out)).toEqual(filesIn(one, out));
    // A merge knows only the options that shaped the runs.
    const [ours, theirs] = [merged, alone].map(({ out }) => ({
      out: out.replace('3 shards, ', '').replace(/whitewater fuzz [^"\n]*/g, ''),
    }));
    if (reporter === 'json') expect(resultOf(ours)).toEqual(resultOf(theirs));
    else expect(ours.out).toBe(theirs.out);
  }
});

test('without the implementation, a merge lacks only the steps of each bug', async () => {
  const [one, parts] = [folderWith({}), folderWith({})];
  const options = {
    ...FINDS,
    runs: sweep(14, 3),
    coverage: true,
    json: true,
    edition: '0.8' as const,
  };
  const alone = await fuzzSession(hostIn(one), options);
  const names = await shards(parts, 3, options);
  const merged = await merge(parts, names, { json: true });
  expect(resultOf(merged)).toEqual(withoutTests(resultOf(alone)));
  expect(merged.err).toMatchInlineSnapshot(`
    "note: to see what happened in each bug, add --bug FOLDER
    "
  `);
  expect(filesIn(parts, 'found')).toEqual(filesIn(one, 'found'));
  const again = await merge(parts, names, { reporter: 'markdown' });
  expect(again.status).toBe(1);
  expect(again.out).toMatch(
    /\*\*(commit-durability|elected-by-quorum)\/.*\*\*: .*\n\n```text\nreplay id: .*\nscenario: found\/\1/,
  );

  writeFileSync(join(parts, 'found/older.raft'), 'cluster of 1\ncheck no leader\n');
  const refused = await merge(parts, names);
  expect(refused.status).toBe(2);
  expect(refused.err).toMatchInlineSnapshot(`
    "whitewater: found/older.raft was saved before, and this command cannot run it
    hint: add what the shards had, --bug FOLDER, or name another folder with --out
    "
  `);
});

long.test(
  'with --bail, a merge ends at the first failed run, and needs no later shard',
  async () => {
    const options = { ...FINDS, bail: true, json: true };
    const alone = await fuzzSession(hostIn(folderWith({})), options);
    const { runs, failed } = resultOf(alone).at(-1) as { runs: number; failed: number };
    expect([failed, runs < FINDS.runs - 1]).toEqual([1, true]);
    const parts = folderWith({});
    const names = await shards(parts, 7, options);
    for (const paths of [names, names.slice(0, Math.ceil(runs / 2))])
      expect(resultOf(await merge(parts, paths, { ...SAME, json: true }))).toEqual(resultOf(alone));
  },
);

long.test('known bugs are counted over all shards, and the list must be the same', async () => {
  const setup = { ...localSetup(undefined, true), loadEngine };
  const [one, parts] = [folderWith({}), folderWith({})];
  const known = { ...SAME, known: 'known.json', json: true };
  const options = { ...FINDS, ...known, shrink: false };
  await fuzzSession(hostIn(one), { ...options, updateKnown: true, out: 'first' }, setup);
  cpSync(one, parts, { recursive: true });
  const alone = await fuzzSession(hostIn(one), options, setup);
  expect(resultOf(alone).at(-1)).toMatchObject({
    knownFindings: {
      seen: expect.arrayContaining([expect.objectContaining({ entry: 0 })]) as unknown,
    },
  });
  const names = await shards(parts, 2, options, setup);
  expect(resultOf(await merge(parts, names, known, setup))).toEqual(resultOf(alone));
  // A merge without `--bug` cannot name the planted bug's folder in the command that records
  // rates.
  const out = alone.out.replace(
    /(?<="ratesCommand":"whitewater fuzz --bug ).*?(?= --edition)/,
    'FOLDER',
  );
  expect(resultOf(await merge(parts, names, { json: true }))).toEqual(
    withoutTests(resultOf({ ...alone, out })),
  );
  expect((await merge(parts, names, SAME)).err).toMatchInlineSnapshot(`
    "planting quorum-too-small …
    whitewater: the shards had other known bugs than this command
    hint: give it what the shards had: --bug FOLDER --known FILE
    "
  `);
});

test('shards and their merge can share a folder', async () => {
  const few = { ...FINDS, runs: sweep(14, 2) };
  const alone = await fuzzSession(hostIn(folderWith({})), { ...few, json: true });
  const parts = folderWith({});
  await shards(parts, 2, { ...few, out: 'found' });
  const merged = await merge(parts, ['found'], { ...SAME, json: true });
  expect(resultOf(merged)).toEqual(resultOf(alone));
});

test('a merge runs the scenarios that its folder had before', async () => {
  const parts = folderWith({ 'found/old.raft': 'cluster of 1\ntick 100\ncheck no leader\n' });
  await shards(parts, 2, CLEAN);
  const merged = await merge(parts, ['.']);
  expect(merged.out).toMatchInlineSnapshot(`
    "✗ saved before: found/old.raft still fails

    ✗ Unexpected: the only leader is n0 in term 1 · saved before
      \`check no leader\` fails
      n0 won the first election, of term 1, in tick 18; no other node has campaigned since
      tick 18   n0 campaigns for term 1
                n0 becomes leader in term 1
                n0 commits up to 1, from 0

        1  cluster of 1
        2  tick 100          ← cause
        3  check no leader   ✗

      view    whitewater view found/old.raft
      run     whitewater run found/old.raft

    ✗ 7 runs on the built-in Raft: 7 passed, 1 saved scenario still failing  (2 shards, seed 1, hash ba1b0e585967d8c2, <time>)
    They had 18 faults, 7 elections, 0 membership changes, 1 acknowledged write.
    "
  `);
  expect(merged.status).toBe(1);
});

test('an interrupted shard is named, and continues where it was', async () => {
  const parts = folderWith({});
  const options = { ...CLEAN, runs: 16, jobs: 1, json: true };
  const names = await shards(parts, 2, options);
  const whole = resultOf(await merge(parts, names, { json: true }));
  const host = hostIn(parts);
  const second = { ...options, shard: '2/2', out: 's2' };
  const setup = localSetup((_task, order) => {
    if ('from' in order && order.from >= 12) host.interrupt();
  });
  expect((await fuzzSession(host, second, setup)).status).toBe(130);
  expect((await merge(parts, names)).err).toMatchSnapshot();
  const [head] = objectsIn(await fuzzSession(hostIn(parts), second));
  expect(head).toMatchObject({ shard: { index: 2, count: 2, from: 8, to: 16 } });
  expect(head.resumed).toBeGreaterThanOrEqual(4);
  expect(resultOf(await merge(parts, names, { json: true }))).toEqual(whole);
});

test('a shard that is given twice counts once', async () => {
  const parts = folderWith({});
  const names = await shards(parts, 2, CLEAN);
  cpSync(join(parts, 's1'), join(parts, 'retry'), { recursive: true });
  const { status, out, err } = await merge(parts, [...names, 'retry', 's2']);
  expect(err).toMatchInlineSnapshot(`
    "warning: shard 1/2 counts once, although it is in s1/everything-1-shard-1-of-2-<sum>.shard.json and retry/everything-1-shard-1-of-2-<sum>.shard.json
    "
  `);
  expect(status).toBe(0);
  expect(out).toMatchInlineSnapshot(`
    "✓ 7 runs on the built-in Raft: 7 passed  (2 shards, seed 1, hash ba1b0e585967d8c2, <time>)
    They had 18 faults, 7 elections, 0 membership changes, 1 acknowledged write.
    "
  `);
});

test('the shards of an earlier version merge, but not with those of another', async () => {
  const folder = folderWith({});
  cpSync('fixtures/released/0.6.0/shards/passing', join(folder, 'old'), { recursive: true });
  const merged = await merge(folder, ['old'], { json: true });
  expect(merged).toMatchObject({ status: 0, err: '' });
  expect(resultOf(merged).at(-1)).toMatchObject({ runs: 9, hash: 'f20b1fd9fa6a61da' });
  const options = { runs: 9, ticks: '100', coverage: true, edition: '0.6' } as const;
  await fuzzSession(hostIn(folder), { ...options, shard: '2/2', out: 'new' }, localSetup());
  const mixed = await merge(folder, ['old/1', 'new']);
  expect([mixed.status, mixed.err.includes('0.6.0')]).toEqual([2, true]);
});
