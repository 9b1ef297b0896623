// The text of a fuzz session fits on one screen, and `--verbose` has the rest.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { renderBugReport } from '../../../apps/cli/shared/fuzzing/reports/bug-text.ts';
import { statementLines } from '../../../apps/bugs/failures/statements.ts';
import { runCommandLine } from '../../../apps/cli/program.ts';
import { loadEngine } from '../../../apps/engine/load.ts';
import { parseFile } from '../../../dsl/index.ts';
import { PLAIN } from '../../../sim/view/index.ts';
import { useOddLibrary } from '../odd-library.ts';
import { failureOf, folderWith, hostIn, whitewater } from '../surroundings.ts';
import { slow } from '../../setup/tier.ts';
import { fuzzSession, localSetup, objectsIn, withoutThreads } from './local-workers.ts';

const linesOf = (text: string): string[] => text.trimEnd().split('\n');
const commandsIn = (text: string): string[] => text.match(/(?<=^ +\w+ +whitewater ).*/gm) ?? [];
const SMALL = '--adapter odd -p clients --ticks 40 --nodes 2 --pace steady';

describe('a bug', () => {
  test('has its shrunk scenario, its commands, and at most 15 other lines, also the next time', async () => {
    useOddLibrary('hides-vote');
    withoutThreads();
    const folder = folderWith({});
    const words = `fuzz --runs 1 --shrink-runs 12 --no-cause ${SMALL}`.split(' ');
    for (const _time of ['found', 'saved before']) {
      const host = hostIn(folder, { terminal: true, columns: 80 });
      expect(await runCommandLine(words, host)).toBe(1);
      const out = host.out.text();
      const [view, ...more] = commandsIn(out).map((line) => line.split(' '));
      // So few candidates leave it unfinished.
      expect([view, ...more].map(([name]) => name)).toEqual(['view', 'shrink', 'replay']);
      const statements = statementLines(readFileSync(join(folder, view[1]), 'utf8'));
      for (const statement of statements) expect(out).toContain(`  ${statement}`);
      expect(linesOf(out).length - statements.length).toBeLessThanOrEqual(15);
    }
    const { out } = await whitewater(folder, [...words, '--verbose']);
    expect(out).toMatch(/replay id +\S+:clients:1\.0:/);
  });

  test.each([20, 80, 100])('of any length has at most 10 more lines in %i columns', (columns) => {
    const scenario = 'cluster of 3\ntick 20\n';
    const long = `${'panic in a library '.repeat(100)}\n${'a frame of its stack\n'.repeat(40)}`;
    const [found] = parseFile('a.raft', scenario).tests;
    const failure = { ...failureOf(found), headline: long, message: long };
    const commands = [['view', 'a'] as const, ['replay', 'b'] as const];
    const bug = { failure, scenario, commands, tags: [], facts: [['finding', 'c'] as const] };
    const lines = renderBugReport(bug, { style: PLAIN, columns, width: columns - 2 });
    expect(lines.length).toBeLessThanOrEqual(2 + 10);
    expect(lines.join('\n')).not.toContain('frame');
  });
});

describe('a fuzz session that passes', () => {
  const FIXED = {
    'whitewater-out/a.raft': 'cluster of 1\n',
    'whitewater-out/b.raft': 'cluster of 1\n',
  };
  const waivers = [{ rule: 'vote-cleared', reason: 'it stores that it leads' }];

  slow.test.each(['', ' --seed random', ' --shard 1/1'])(
    'with%s has four lines, and one for its saved scenarios',
    async (options) => {
      useOddLibrary('hides-vote', { failOn: 'act', waivers });
      withoutThreads();
      const words = `fuzz --runs 1 ${SMALL}${options}`.split(' ');
      const { out, err, status } = await whitewater(folderWith(FIXED), words);
      expect([status, err]).toEqual([0, '']);
      expect(out).toMatch(options.includes('shard') ? /^✓ 1 run/ : /saved scenarios: .*\n✓ 1 run/);
      expect(linesOf(out).length).toBeLessThanOrEqual(5);
    },
  );

  test('names its waivers, and --verbose gives their reasons', async () => {
    useOddLibrary('hides-vote', { failOn: 'act', waivers });
    withoutThreads();
    const words = `fuzz --runs 1 --edition 0.8 ${SMALL}`.split(' ');
    expect((await whitewater(folderWith(FIXED), words)).out).toMatchInlineSnapshot(`
      "- saved scenarios: 2 passing only by a waiver
      ✓ 1 run on the core 1: 1 passed, 2 saved scenarios passing only by a waiver  (seed 1, hash dc6888827e7a9198, <time>)
      It had 0 faults, 1 election, 0 membership changes, 11 acknowledged writes.
      Not checked: vote-cleared (waived); learner catch-up (--verbose says why).
      "
    `);
    const { out } = await whitewater(folderWith(FIXED), [...words, '--verbose']);
    for (const text of [waivers[0].reason, 'a.raft', 'b.raft']) expect(out).toContain(text);
  });
});

test('the progress and the time include shrinking', async () => {
  useOddLibrary('hides-vote');
  let now = 0;
  const setup = localSetup((task) => {
    if (task !== 'shrink') return undefined;
    now += 1e9;
    return { kind: 'answer', answer: { text: null } as never };
  }, true);
  const host = { ...hostIn(folderWith({})), now: () => (now += 30_000) };
  const options = { adapter: 'odd', runs: 1, profile: 'clients', ticks: '40', nodes: '2' };
  const done = await fuzzSession(
    host,
    { ...options, cause: false, json: true },
    { ...setup, loadEngine },
  );
  const { milliseconds, searchMilliseconds } = objectsIn(done).at(-1) ?? {};
  expect(milliseconds).toBeGreaterThan(1e9);
  expect(searchMilliseconds).toBeLessThan(1e9);
  expect(done.err).toContain('shrinking');
});
