// Sessions, replay ids and shrinking as processes: threads, signals, crashes and invalid arguments.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { runCommandLine } from '../../../apps/cli/program.ts';
import { formatReplayId } from '../../../fuzz/index.ts';
import { runProcess, start } from '../built-command.ts';
import { folderWith, hostIn, until, whitewater } from '../surroundings.ts';
import { fuzzSession } from './local-workers.ts';
import { long } from '../../setup/tier.ts';
import { lastLines } from '../../excerpts.ts';

const { version } = JSON.parse(readFileSync('package.json', 'utf8')) as { version: string };
const FAILS = 'cluster of 3\ntick 5\nclient 1 writes x = 1\ntick 20\ncheck 0.term is 77\ntick 5\n';

function hashIn({ out }: { readonly out: string }): string {
  return /\b([0-9a-f]{16})\b/.exec(out)?.[1] ?? 'none';
}

function replayIdFor(profile: 'clients' | 'everything', madeBy = version): string {
  return formatReplayId(madeBy, { seed: '1.7', profile, overrides: {} });
}

long.describe('a session on threads', () => {
  const words = [
    'fuzz',
    '--edition',
    '0.8',
    '--runs',
    '24',
    '--profile',
    'network',
    '--ticks',
    '10',
    '--nodes',
    '2',
    '--jobs',
    '2',
  ];

  test('has the same hashes when each run is repeated on other threads in reverse order, with any number of jobs', async () => {
    const audited = await runProcess(folderWith({}), [...words, '--check-determinism']);
    expect(audited.out).toMatchInlineSnapshot(`
      "✓ 24 runs on the built-in Raft: 24 passed, each made twice with the same hash  (seed 1, hash 45fe9d59b429f0de, <time>)
      They had 67 faults, 11 elections, 0 membership changes, 9 acknowledged writes.
      "
    `);
    expect(audited.status).toBe(0);
    const plain = await fuzzSession(hostIn(folderWith({})), {
      ...{ edition: '0.8', runs: 24, profile: 'network', ticks: '10', nodes: '2' },
    });
    expect(hashIn(plain)).toBe(hashIn(audited));
  });

  test('has the same hash after being killed and interrupted', async () => {
    const folder = folderWith({});
    const out = join(folder, 'whitewater-out');
    /** The saved progress, whose text changes with every state. */
    const progress = (): string => {
      const name = existsSync(out) && readdirSync(out).find((each) => each.endsWith('.json'));
      return name ? readFileSync(join(out, name), 'utf8') : '';
    };
    for (const signal of ['SIGKILL', 'SIGINT'] as const) {
      const before = progress();
      const { child, ended } = start(folder, words);
      const hasMoved = () =>
        !['', before].includes(progress()) && !progress().includes('"runs":0,');
      await until(() => hasMoved() || child.exitCode !== null);
      child.kill(signal);
      const { status } = await ended;
      expect([null, 0, 130]).toContain(status);
    }
    const last = await runProcess(folder, words);
    expect(lastLines(last.out, 2).split('  ')[0]).toMatchInlineSnapshot(
      `"✓ 24 runs on the built-in Raft: 24 passed"`,
    );
    const whole = {
      edition: '0.8' as const,
      runs: 24,
      profile: 'network',
      ticks: '10',
      nodes: '2',
    };
    expect(hashIn(last)).toBe(hashIn(await fuzzSession(hostIn(folderWith({})), whole)));
  });
});

describe('a replay id', () => {
  test('identifies one run, which has the same hash when it is replayed, traced and saved', async () => {
    const folder = folderWith({});
    const ticket = replayIdFor('everything');
    const plain = await whitewater(folder, ['replay', ticket, '--save', 'saved.raft']);
    expect(plain.status).toBe(0);
    expect(plain.out).toContain('whitewater run saved.raft');
    const traced = await whitewater(folder, ['replay', ticket, '--trace']);
    expect(traced.out).toMatch(/^ +#0 +tick /m);
    const saved = await whitewater(folder, ['run', 'saved.raft']);
    expect(saved.out).toMatchInlineSnapshot(`
      "✓    132 ticks  seed 1.7  ce7a3bd008b55596  saved.raft  test at line 7

      1 passed on the built-in Raft  (1 file, default seed 1, <time>)
      "
    `);
    const hashes = [plain, saved].map(hashIn);
    expect(new Set(hashes).size).toBe(1);
    expect(traced.out).toContain(hashes[0]);
    const json = await whitewater(folder, ['replay', ticket, '--json']);
    const { hash, ticket: named } = JSON.parse(json.out) as { hash: string; ticket: string };
    expect(hash).toBe(hashes[0]);
    expect(named).toBe(ticket);
  });

  test('of a newer version is refused', async () => {
    const ticket = replayIdFor('clients', '9.9.9');
    const { err, status } = await whitewater(folderWith({}), ['replay', ticket]);
    expect(err).toMatchInlineSnapshot(`
      "whitewater: this replay id needs Whitewater 9.9.9 or newer, and this is <version>
      hint: upgrade Whitewater
      "
    `);
    expect(status).toBe(2);
  });
});

describe('shrink', () => {
  test('shrinks the failing test at a given line, and prints the next command', async () => {
    const folder = folderWith({ 'two.raft': `test "a"\ncluster of 1\ntest "b"\n${FAILS}` });
    const { out, status } = await whitewater(folder, ['shrink', 'two.raft:4', '--runs', '200']);
    expect(status).toBe(0);
    expect(out).toMatchSnapshot();
    expect(out).toContain('whitewater run two.shrunk.raft');
    const shrunk = await whitewater(folder, ['run', 'two.shrunk.raft']);
    expect(shrunk.out).toMatchSnapshot();
    expect(shrunk.out).toContain('check 0.term is 77');
  });

  test('replaces random runs and used files by their statements', async () => {
    const folder = folderWith({
      'lib.raft': 'define wrong\n  check 0.term is 77\nend\n',
      'random.raft':
        'use "lib.raft"\ncluster of 3\nrun random 40 ticks with network\nheal\nwrong\n',
    });
    const words = ['shrink', 'random.raft', '--runs', '100', '--out', 'small.raft', '--json'];
    const { out } = await whitewater(folder, words);
    const shrunk = JSON.parse(out) as { before: number; after: number; text: string };
    expect(shrunk.after).toBeLessThan(shrunk.before);
    expect(shrunk.text).toContain('check 0.term is 77');
    expect(readFileSync(join(folder, 'small.raft'), 'utf8')).toBe(shrunk.text);
  });

  long.test('keeps the smallest result so far when it is interrupted', async () => {
    const random = 'seed 1\ncluster of 5\nrun random 60 ticks with network\ncheck 0.term is 77\n';
    const folder = folderWith({ 'random.raft': random });
    const host = hostIn(folder);
    let looks = 0;
    // The test itself ends within a few checks, so by then it is being shrunk.
    Object.defineProperty(host.interrupted, 'aborted', { get: () => (looks += 1) > 20 });
    expect(await runCommandLine(['shrink', 'random.raft', '--json'], host)).toBe(130);
    const shrunk = JSON.parse(host.out.text()) as { before: number; after: number; text: string };
    expect(shrunk.after).toBeLessThan(shrunk.before);
    expect(readFileSync(join(folder, 'random.shrunk.raft'), 'utf8')).toBe(shrunk.text);
  });
});

describe('a shrink that ends immediately', () => {
  const lengthy = `cluster of 3\n${'tick\nclient foo\n'.repeat(30)}${'check 0 has not foo'}\n`;

  test('says that it found nothing smaller yet, and prints only the beginning', async () => {
    const folder = folderWith({ 'long.raft': lengthy });
    const { out } = await whitewater(folder, ['shrink', 'long.raft', '--runs', '1']);
    expect(out).toMatchSnapshot();
    expect(out.split('\n').length).toBeLessThan(40);
  });

  test('prints commands that keep the bug and all other options', async () => {
    const folder = folderWith({ 'long.raft': lengthy });
    const bug = relative(folder, resolve('fixtures/bugs/quorum-too-small'));
    const words = ['shrink', 'long.raft', '--runs', '1', '--seed', '7', '--out', 'a b.raft'];
    const host = hostIn(folder);
    expect(await runCommandLine([...words, '--bug', bug], host)).toBe(0);
    const out = host.out.text();
    const [, again, more] = out.split('\n').filter((line) => line.includes('whitewater'));
    expect(more?.replace(bug, '<bug>')).toMatchInlineSnapshot(
      `"The budget ran out, so the scenario may shrink further: whitewater shrink long.raft --runs 30000 --seed 7 --out "a b.raft" --bug <bug>"`,
    );
    expect(more?.endsWith(` --out "a b.raft" --bug ${bug}`)).toBe(true);
    expect(again).toBe(`  run     whitewater run "a b.raft" --seed 7 --bug ${bug}`);
  });
});

describe('an invalid argument', () => {
  const ticket = replayIdFor('everything');

  test.each([
    ['no jobs', ['fuzz', '--jobs', '0']],
    ['a negative budget', ['fuzz', '--runs', '-5']],
    ['no time', ['fuzz', '--minutes', '0']],
    ['a time in words', ['fuzz', '--seconds', 'ten']],
    ['two times', ['fuzz', '--minutes', '1', '--seconds', '1']],
    ['a mistyped profile', ['fuzz', '--profile', 'netwrok']],
    ['an unknown profile', ['fuzz', '-p', 'zebra']],
    ['too many nodes', ['fuzz', '--nodes', '12']],
    ['a seed for no replay id', ['fuzz', '--seed', 'a:b']],
    ['an unknown pace', ['fuzz', '--pace', 'slow']],
    ['no folder', ['fuzz', '--out', '']],
    ['a bug that is not there', ['fuzz', '--bug', 'none']],
    ['a bug by its name', ['fuzz', '--bug', 'meta-loss-resets-term']],
    ['no replay id', ['replay', 'hello']],
    ['a replay id cut off', ['replay', ticket.slice(0, -1)]],
    ['a replay id mistyped', ['replay', ticket.replace('1.7', '1.8')]],
    ['a test that holds', ['shrink', 'good.raft']],
    ['a file with mistakes', ['shrink', 'bad.raft']],
    ['several tests', ['shrink', 'two.raft']],
    ['no file', ['shrink', 'none.raft']],
    ['no runs to shrink with', ['shrink', 'good.raft', '-n', '0']],
  ])('%s', async (_what, words) => {
    const folder = folderWith({
      'good.raft': 'cluster of 3\ntick 1\n',
      'bad.raft': 'clutser of 3\n',
      'two.raft': 'test "a"\ncluster of 1\ntest "b"\ncluster of 3\n',
    });
    const host = hostIn(folder);
    expect(await runCommandLine(words, host)).toBe(2);
    expect(host.err.text().replace(/"[0-9a-f]{3,4}"/, '"<sum>"')).toMatchSnapshot();
  });
});
