// Known bugs against planted bugs: the same defect stays known, and anything else is new.

import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { loadEngine } from '../../../apps/engine/load.ts';
import type { KnownBugListFile } from '../../../apps/bugs/known/format.ts';
import { withoutExpectation, scenarioOf } from '../../bugs/planted.ts';
import { fuzzSession, localSetup, objectsIn } from '../fuzz/local-workers.ts';
import { folderWith, hostIn, whitewater } from '../surroundings.ts';
import { sweep } from '../../setup/sweep.ts';
import { full } from '../../setup/tier.ts';

const EARLY_READ = resolve('fixtures/bugs/readindex-before-noop-commit');
const LOCAL_READ = resolve('fixtures/bugs/leader-local-read-no-quorum');
const EARLY_ACK = resolve('fixtures/bugs/ack-append-before-fsync');

const json = <Data>(...path: string[]) => JSON.parse(readFileSync(join(...path), 'utf8')) as Data;

const COMMON = {
  known: 'known.json',
  edition: '0.5',
  json: true,
  cause: false,
  shrink: false,
} as const;
const SETUP = { ...localSetup(undefined, true), loadEngine };

async function fuzz(folder: string, options: Parameters<typeof fuzzSession>[1]) {
  const done = await fuzzSession(hostIn(folder), { ...COMMON, ...options }, SETUP);
  const lines = objectsIn(done);
  return { ...done, summary: lines.at(-1)!, bugs: lines.filter(({ type }) => type === 'bug') };
}

function staleReads(): string {
  const edits = [EARLY_READ, LOCAL_READ].flatMap(
    (bug) => json<{ edits: object[] }>(bug, 'bug.json').edits,
  );
  return folderWith({
    'both/bug.json': JSON.stringify({ ...json<object>(EARLY_READ, 'bug.json'), id: 'both', edits }),
    'early.raft': withoutExpectation(scenarioOf('readindex-before-noop-commit')),
    'forwarded.raft': withoutExpectation(scenarioOf('readindex-before-noop-commit')).replace(
      'x from 1',
      'x from 2',
    ),
    'local.raft': withoutExpectation(scenarioOf('leader-local-read-no-quorum')),
    'alone.raft':
      'cluster of 1\nelect 0\nclient 1 writes x = 1\ntick 5\ncrash 0\ndisk 0 slow 3\nrestart 0\n' +
      'campaign 0\ntick until 0.state is leader\nclient 2 reads x from 0\ntick 20\n',
    'both/scenario.raft': 'cluster of 1\n',
  });
}

test('a known stale read does not excuse one of another cause', async () => {
  const folder = staleReads();
  const run = (file: string, bug: string, ...more: string[]) =>
    whitewater(folder, [
      'run',
      file,
      '--bug',
      bug,
      '--known',
      'known.json',
      '--json',
      '--no-cause',
      ...more,
    ]);
  await run('early.raft', EARLY_READ, '--update-known');
  const [earlyHarm] = json<KnownBugListFile>(folder, 'known.json').findings;
  expect(earlyHarm.cases.at(-1)?.rule).toBe('stale-read');
  // The other bug breaks a rule first. If that is known, its harm shows.
  await run('local.raft', LOCAL_READ, '--update-known');
  const list = json<KnownBugListFile>(folder, 'known.json');
  const local = list.findings.at(-1)!;
  expect(local.cases.pop()?.rule).toBe('stale-read');
  const findings = [local, earlyHarm];
  writeFileSync(join(folder, 'known.json'), JSON.stringify({ ...list, findings }));
  const { out, status } = await run('local.raft', LOCAL_READ);
  expect(status).toBe(1);
  expect(JSON.parse(out.split('\n')[0])).toMatchObject({
    accepted: false,
    failure: { finding: { rule: 'stale-read', facts: ['no-peer-asked', 'replaced-leader'] } },
  });
});

// Hundreds of runs are needed to meet both bugs.
full.test(
  'with one stale read known, another seed passes, and a stale read of another cause fails',
  async () => {
    const folder = staleReads();
    const first = await fuzz(folder, {
      bug: EARLY_READ,
      runs: 150,
      updateKnown: true,
      shrink: true,
      shrinkRuns: 30,
    });
    expect(first.status).toBe(0);
    expect(first.bugs[0].signature).toMatch(/^confirmed-reads\/read-before-commit-in-term/);

    // Once the broken rule is a known bug, runs go on to its user-visible failure. At a follower or
    // a sole voter, that failure is a separate case.
    const update = ['--bug', EARLY_READ, '--known', 'known.json', '--update-known', '--no-cause'];
    for (const path of ['early.raft', 'forwarded.raft', 'alone.raft', 'found'])
      expect((await whitewater(folder, ['run', path, ...update])).status).toBe(0);

    const same = await fuzz(folder, { bug: EARLY_READ, runs: 100, seed: 'fresh' });
    expect(same.bugs).toEqual([]);
    expect(same.summary).toMatchObject({ status: 0, savedFailing: 0 });
    expect(same.summary.accepted).toBeGreaterThan(0);

    const other = await fuzz(folder, { bug: 'both', runs: 100, seed: 'fresh', out: 'other' });
    expect(other.status).toBe(1);
    // The first defect is still there and still known.
    expect(JSON.stringify(other.summary.knownFindings)).toMatch(/"runs":[1-9]/);
    for (const { signature } of other.bugs)
      expect(signature).toMatch(
        /^confirmed-reads\/read-without-quorum|stale-read .*replaced-leader/,
      );
  },
);

const LOSES_A_WRITE = `cluster of 3
campaign 0
settle
crash 2
disk 1 slow 50
client foo
tick 10
crash 0 1
disk 1 works
restart 1 2
tick 100
client bar
tick 20
`;

test('harm after known rules is a finding of its own, also when it is shrunk', async () => {
  const folder = folderWith({ 'a.raft': LOSES_A_WRITE });
  const type = (...words: string[]) =>
    whitewater(folder, [...words, '--bug', EARLY_ACK, '--known', 'known.json']);
  expect((await type('run', 'a.raft', '--update-known')).status).toBe(0);
  const list = json<KnownBugListFile>(folder, 'known.json');
  expect(list.findings[0].cases.pop()?.property).toBe('state-machine-safety');
  writeFileSync(join(folder, 'known.json'), JSON.stringify(list));

  await type('shrink', 'a.raft', '--runs', '10', '--out', 'small.raft');
  // What `shrink` writes is a test of the user's, so the list must name it.
  for (const one of list.findings[0].cases) one.alsoIn = ['./small.raft: Wrong entry applied'];
  writeFileSync(join(folder, 'known.json'), JSON.stringify(list));
  const { out, status } = await type('run', 'small.raft', '--no-cause');
  expect(status).toBe(1);
  expect(out.split('\n').slice(0, 8).join('\n')).toMatchInlineSnapshot(`
    "✗ Wrong entry applied
      n1 applies a different entry at index 2 than n0 committed
      where     small.raft:17: tick 100
      test      Wrong entry applied
      after     a known bug in tick 2: n1 acknowledges entries up to 2, which are not on its disk
                a known bug in tick 3: n0 commits 2@1 in term 1, but no quorum has it on disk
                a known bug in tick 28: n1 leads term 2 without entry 2@1, which n0 committed in term
                  1"
  `);
});

test('the replay id of a run that went on past a known rule replays with the list', async () => {
  const folder = folderWith({});
  await fuzz(folder, {
    bug: EARLY_ACK,
    runs: sweep(10, 4, 'long'),
    ticks: '60',
    updateKnown: true,
  });
  const { bugs } = await fuzz(folder, {
    bug: EARLY_ACK,
    runs: sweep(10, 4, 'long'),
    ticks: '60',
    out: 'later',
  });
  const { ticket, hash, finding } = bugs[0].smallest as Record<string, string>;
  expect(finding).toMatchObject({ after: ['durable-promises/entries-not-durable'] });
  const words = [
    'replay',
    ticket,
    '--bug',
    EARLY_ACK,
    '--known',
    'known.json',
    '--json',
    '--no-cause',
  ];
  expect(JSON.parse((await whitewater(folder, words)).out)).toMatchObject({
    hash,
    accepted: false,
    failure: { finding },
  });
});

test('a run that went on past a known rule did not hold', async () => {
  const folder = folderWith({});
  const options = { bug: EARLY_ACK, runs: 10, ticks: '15' };
  // Each round lists the next rule that the bug breaks.
  for (const out of ['first', 'second', 'third'])
    await fuzz(folder, { ...options, updateKnown: true, out });
  const { summary } = await fuzz(folder, { ...options, out: 'json' });
  const { continued, failed, accepted } = summary as Record<string, number>;
  expect(continued).toBeGreaterThan(0);
  const words = ` ${continued} went on past known bugs`;
  for (const reporter of ['text', 'markdown'] as const) {
    const typed = { ...options, ...COMMON, json: false, reporter, out: reporter };
    const { out } = await fuzzSession(hostIn(folder), typed, SETUP);
    expect(out).toContain(words);
    if (reporter === 'text')
      expect(Number(/(\d+) passed/.exec(out)?.[1] ?? 0)).toBe(10 - failed - accepted - continued);
  }
});
