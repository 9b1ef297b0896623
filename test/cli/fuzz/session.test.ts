// What a session reports and saves depends only on its settings, and no result is lost.

import { readdirSync, readFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { missingCoverageIn } from '../../../apps/cli/shared/fuzzing/coverage.ts';
import { EMPTY_TOTALS } from '../../../apps/cli/shared/session/totals.ts';
import { RANDOM_FAULTS } from '../../../dsl/index.ts';
import { Coverage, signatureOf, SITUATIONS } from '../../../sim/index.ts';
import { folderWith, hostIn } from '../surroundings.ts';
import { fuzzSession, type Done, localSetup, objectsIn } from './local-workers.ts';
import { linesWith } from '../../excerpts.ts';
import { long, slow } from '../../setup/tier.ts';

/** A bug that shows in about every fourth run. */
const BUG = resolve('fixtures/bugs/quorum-too-small');
const FINDS = {
  edition: '0.8' as const,
  runs: 12,
  ticks: '60',
  shrinkRuns: 8,
  cause: false,
  bug: BUG,
};

/** The files of a session with their contents. */
function filesIn(folder: string): Record<string, string> {
  return Object.fromEntries(
    readdirSync(folder)
      .sort()
      .map((name) => [name, readFileSync(join(folder, name), 'utf8')]),
  );
}

/** The messages about runs and bugs. */
function findings(done: Done): unknown[] {
  const kinds = ['run', 'bug', 'test'];
  return objectsIn(done).filter(({ type }) => kinds.includes(String(type)));
}

function summaryOf(done: Done): Record<string, unknown> {
  return objectsIn(done).at(-1) ?? {};
}

describe('a session that finds bugs', () => {
  long.test('reports and saves the same in any order of its batches', async () => {
    const folders = [folderWith({}), folderWith({})] as const;
    const one = await fuzzSession(hostIn(folders[0]), { ...FINDS, jobs: 1, json: true });
    const four = await fuzzSession(hostIn(folders[1]), { ...FINDS, jobs: 4, json: true });
    expect([one.status, four.status]).toEqual([1, 1]);
    expect(findings(one).length).toBeGreaterThan(3);
    expect(findings(four)).toEqual(findings(one));
    expect(summaryOf(four)).toMatchObject({ runs: 12, hash: summaryOf(one).hash });
    expect(filesIn(join(folders[1], 'found'))).toEqual(filesIn(join(folders[0], 'found')));
  });

  slow.test(
    'shows each violation with its reason and commands, and first repeats saved failures',
    async () => {
      const folder = folderWith({});
      const typed = relative(folder, BUG);
      const first = await fuzzSession(hostIn(folder), { ...FINDS, bug: typed });
      expect(first.err).toMatch(/^planting quorum-too-small …\n/);
      expect(first.out).toContain(` --bug ${typed}`);
      expect(first.out).not.toContain(` --bug ${BUG}`);
      expect(first.out.replaceAll(typed, '<bug>')).toMatchSnapshot();
      expect(first.out).toMatch(/whitewater view found\/commit-durability-\S+\.raft --bug/);
      expect(first.out).toMatch(/whitewater replay 1\.\d+ --ticks 60 --edition 0.8 --bug/);
      const saved = filesIn(join(folder, 'found'));
      const again = await fuzzSession(hostIn(folder), { ...FINDS, seed: 'other' });
      expect(linesWith(again.out, /^✗/)).toMatchInlineSnapshot(`
        "✗ saved before: found/commit-durability-1.0-<sum>.raft still fails
        ✗ saved before: found/commit-durability-1.7-<sum>.raft still fails
        ✗ saved before: found/no-disruption-1.11-<sum>.raft still fails
        ✗ Leader elected without a quorum · 4 runs · partly shrunk (the budget ran out) · may need its seed
        ✗ Commit without a quorum · 1 run · partly shrunk (the budget ran out) · may need its seed
        ✗ Election without a quorum of pre-votes · 1 run · partly shrunk (the budget ran out) · may need its seed
        ✗ Commit before a quorum has acknowledged · saved before · partly shrunk (the budget ran out) · may need its seed
        ✗ 12 runs on the planted bug quorum-too-small: 6 passed, 6 failed, 3 bugs, 3 saved scenarios still failing  (seed other, hash 19355b762b844977, <time>)"
      `);
      expect(filesIn(join(folder, 'found'))).toMatchObject(saved);
      const { bug: _bug, ...healthy } = FINDS;
      const healed = await fuzzSession(hostIn(folder), { ...healthy, runs: 2 });
      expect(healed.out).toMatchSnapshot();
      expect(healed.status).toBe(0);
    },
  );

  long.test('keeps its saved files when it is repeated with the same seed', async () => {
    const folder = folderWith({});
    await fuzzSession(hostIn(folder), FINDS);
    const saved = filesIn(join(folder, 'found'));
    expect(Object.keys(saved).length).toBeGreaterThan(0);
    const again = await fuzzSession(hostIn(folder), FINDS);
    expect(linesWith(again.out, /^✗/)).toMatchInlineSnapshot(`
      "✗ saved before: found/commit-durability-1.0-<sum>.raft still fails
      ✗ saved before: found/commit-durability-1.7-<sum>.raft still fails
      ✗ saved before: found/no-disruption-1.11-<sum>.raft still fails
      ✗ Commit without a quorum · 2 runs · partly shrunk (the budget ran out) · may need its seed
      ✗ Commit before a quorum has acknowledged · 6 runs · partly shrunk (the budget ran out) · may need its seed
      ✗ Election without a quorum of pre-votes · 1 run · partly shrunk (the budget ran out) · may need its seed
      ✗ 12 runs on the planted bug quorum-too-small: 3 passed, 9 failed, 3 bugs, 3 saved scenarios still failing  (seed 1, hash 60ccade4484204f5, <time>)"
    `);
    expect(filesIn(join(folder, 'found'))).toEqual(saved);
  });

  slow.test('with --bail ends at the first failed run, and counts no later ones', async () => {
    const one = await fuzzSession(hostIn(folderWith({})), {
      ...FINDS,
      bail: true,
      jobs: 1,
      json: true,
    });
    const four = await fuzzSession(hostIn(folderWith({})), {
      ...FINDS,
      bail: true,
      jobs: 4,
      json: true,
    });
    const { runs, failed } = summaryOf(one);
    expect(failed).toBe(1);
    expect(runs).toBeLessThan(12);
    expect(summaryOf(four)).toMatchObject({ runs, failed, hash: summaryOf(one).hash });
    expect(findings(four)).toEqual(findings(one));
  });

  slow.test('names the runs of each bug', async () => {
    const options = { ...FINDS, shrink: false, jobs: 1 };
    const done = await fuzzSession(hostIn(folderWith({})), { ...options, json: true });
    const indexes = findings(done).flatMap((one) => (one as { indexes?: number[] }).indexes ?? []);
    expect(new Set(indexes).size).toBe(summaryOf(done).failed);
    const { out } = await fuzzSession(hostIn(folderWith({})), { ...options, verbose: true });
    expect(linesWith(out, /failing runs/)).toMatchInlineSnapshot(`
      "  failing runs  1.2, 1.7
        failing runs  1.0, 1.1, 1.5, 1.6, 1.8, 1.9"
    `);
  });

  test('identifies the run that crashed its thread, and counts the others', async () => {
    const setup = localSetup((task, order) => {
      if (task !== 'batch' || !('from' in order) || order.from > 5 || order.to <= 5)
        return undefined;
      return { kind: 'lost', error: new Error('out of memory') };
    });
    const options = { runs: 12, jobs: 1, json: true, profile: 'clients', nodes: '1', ticks: '10' };
    // The first answer shows that threads work.
    const done = await fuzzSession(hostIn(folderWith({})), options, setup);
    const failed = objectsIn(done).filter(({ type }) => type === 'run');
    expect(failed).toMatchObject([{ index: 5, verdict: 'broken' }]);
    expect(summaryOf(done)).toMatchObject({ runs: 12, failed: 1, status: 1 });
  });
});

describe('a session with invalid files or folders', () => {
  test('refuses a file as its folder', async () => {
    const folder = folderWith({ found: 'something else\n' });
    const done = fuzzSession(hostIn(folder), { runs: 1 });
    await expect(done).rejects.toThrowErrorMatchingInlineSnapshot(
      `[UsageError: cannot save to found: it is a file]`,
    );
  });

  test('reports a saved file with errors, and continues', async () => {
    const folder = folderWith({ 'found/bad.raft': 'clutser of 3\n' });
    const done = await fuzzSession(hostIn(folder), { edition: '0.8', runs: 2, profile: 'clients' });
    expect(done.out).toMatchInlineSnapshot(`
      "! saved before: found/bad.raft cannot run: found/bad.raft:1:1: there is no command \`clutser\`; restore the file, or move it out of this folder
      ✗ 2 runs on the built-in Raft: 2 passed  (seed 1, hash cbad7288d359705e, <time>)
      They had 0 faults, 1 election, 0 membership changes, 6 acknowledged writes.
      "
    `);
    expect(done.status).toBe(2);
  });

  test('reports a saved file that hangs in a tick, and continues', async () => {
    const folder = folderWith({
      'found/a.raft': 'cluster of 1\ntick 5\n\ncluster of 3\ncheck one leader\n',
    });
    const asked: string[] = [];
    const hanging = localSetup((task) => {
      asked.push(task);
      return asked.length === 1 ? { kind: 'stuck', megabytes: null } : undefined;
    });
    const done = await fuzzSession(
      hostIn(folder),
      { edition: '0.8', runs: 2, profile: 'clients' },
      hanging,
    );
    expect(done.out).toMatchSnapshot();
    expect([done.status, asked.slice(0, 3)]).toEqual([1, ['attempt', 'attempt', 'batch']]);
  });

  test('reports a saved file without a test', async () => {
    const folder = folderWith({ 'found/empty.raft': '# nothing\n' });
    const done = await fuzzSession(hostIn(folder), { edition: '0.8', runs: 2, profile: 'clients' });
    expect(done.out).toMatchInlineSnapshot(`
      "! saved before: found/empty.raft cannot run: there are no tests in found/empty.raft; restore the file, or move it out of this folder
      ✗ 2 runs on the built-in Raft: 2 passed  (seed 1, hash cbad7288d359705e, <time>)
      They had 0 faults, 1 election, 0 membership changes, 6 acknowledged writes.
      "
    `);
    expect(done.status).toBe(2);
  });

  slow.test('names a bug that throws while it is loaded', async () => {
    const bug = { id: 'early', category: 'election', property: 'election-safety' };
    const words = { summary: 'A mistake.', source: 'made up' };
    const find = /export function \w+\(/.exec(readFileSync('core/quorum.ts', 'utf8'))?.[0] ?? '';
    const edits = [
      { file: 'core/quorum.ts', find, replace: `throw new Error("no way");\n${find}` },
    ];
    const file = JSON.stringify({ ...bug, ...words, edits });
    const folder = folderWith({ 'early/bug.json': file });
    const done = fuzzSession(hostIn(folder), { runs: 2, bug: 'early' });
    await expect(done).rejects.toThrowErrorMatchingInlineSnapshot(
      `[UsageError: planted bug early: the engine does not load with it: no way]`,
    );
  });

  test('refuses a folder below a file', async () => {
    const folder = folderWith({ x: '' });
    await expect(
      fuzzSession(hostIn(folder), { runs: 1, out: 'x/y' }),
    ).rejects.toThrowErrorMatchingInlineSnapshot(
      `[UsageError: cannot save to x/y: a part of the path is not a folder]`,
    );
  });
});

test('a session that must reach every situation fails if one never occurs', () => {
  const whole = {
    version: '0',
    edition: '1.2',
    seed: '1',
    profile: 'everything',
    overrides: {},
  } as const;
  const settings = { ...whole, coverage: true, audit: false, bug: null };
  const totals = { ...EMPTY_TOTALS, runs: 1_000, coverage: new Coverage(1_000).toJSON() };
  expect(missingCoverageIn(settings, { ...totals, runs: 999 }).reason).toBe('below 1,000 runs');
  expect(missingCoverageIn(settings, totals)).toEqual({
    missing: SITUATIONS.map(({ id }) => id),
    missingFaults: RANDOM_FAULTS.filter(
      (fault) =>
        ![
          'own-operations',
          'failing-calls',
          'thin-links',
          'client-links',
          'crashes-in-pauses',
        ].includes(fault),
    ),
    reason: null,
  });
  expect(
    missingCoverageIn({ ...settings, profile: 'clients' }, totals).reason,
  ).toMatchInlineSnapshot(`"with the profile clients"`);
  const fewer = missingCoverageIn({ ...settings, overrides: { nodes: 3 } }, totals);
  expect(fewer.reason).toContain('--nodes');
});

test('failures whose messages differ only in nodes, values and numbers have the same signature', () => {
  const one = signatureOf('p', 'c1 read x = v28 from n2, and n1 holds "a b" at 3@2');
  expect(signatureOf('p', 'c4 read x = nil from n0, and n2 holds "c" at 1@1')).toBe(one);
  expect(signatureOf('p', 'c4 read y = nil from n0, and n2 holds "c" at 1@1')).not.toBe(one);
});

long.test(
  'a session ends after a given time as well as after a number of runs, and accepts a limit of many years',
  async () => {
    const host = hostIn(folderWith({}));
    let now = 0;
    const clock = { ...host, now: () => (now += 200) };
    const timed = await fuzzSession(clock, {
      seconds: 1,
      profile: 'clients',
      nodes: '1',
      ticks: '10',
      json: true,
    });
    expect(summaryOf(timed)).toMatchObject({ interrupted: false, status: 0 });
    expect(summaryOf(timed).runs).toBeGreaterThan(0);
    const options = {
      runs: 3,
      minutes: 1000000,
      profile: 'clients',
      nodes: '1',
      ticks: '10',
      json: true,
    };
    const lengthy = await fuzzSession(hostIn(folderWith({})), options);
    expect(summaryOf(lengthy)).toMatchObject({ runs: 3, status: 0 });
  },
);
