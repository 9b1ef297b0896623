// The plain storage functions of the JavaScript kit, with a Raft whose writes wait in line: it passes, its
// bugs fail, and an adapter that does the bookkeeping wrongly is named.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { AdapterProcess } from '../../apps/system/adapter/process.ts';
import { parseFile, runTest, type TestResult } from '../../dsl/index.ts';
import { RandomRun } from '../../fuzz/index.ts';
import { Adapter, checkConformance } from '../../sim/protocol/index.ts';
import { folderWith } from '../cli/surroundings.ts';
import { sweep } from '../setup/sweep.ts';
import { long } from '../setup/tier.ts';

type Edit = readonly [before: string, after: string];

const ADAPTERS = new URL('../../adapters/', import.meta.url).href;

/** The Raft in queued/ and its adapter. Each edit must fit exactly one place in them. */
function queued(...edits: readonly Edit[]): Adapter {
  let texts = ['adapter.mjs', 'raft.mjs'].map((file) =>
    readFileSync(new URL(`queued/${file}`, import.meta.url), 'utf8'),
  );
  for (const [before, after] of [['../../../adapters/', ADAPTERS], ...edits]) {
    expect(texts.join().split(before), before).toHaveLength(2);
    texts = texts.map((text) => text.replace(before, after));
  }
  const folder = folderWith({ 'adapter.mjs': texts[0], 'raft.mjs': texts[1] });
  const command = [process.execPath, join(folder, 'adapter.mjs')];
  const adapter = new Adapter(() => new AdapterProcess(command, 60_000));
  onTestFinished(() => void adapter.end());
  return adapter;
}

function run(raft: Adapter, lines: string): TestResult {
  const text = `cluster of 3\n${lines.replaceAll('; ', '\n')}\n`;
  return runTest(parseFile('queued.raft', text).tests[0], { raft });
}

/** The checks of queued writes that have something to say. */
function complaintsOf(adapter: Adapter) {
  const connection = adapter.open();
  onTestFinished(() => void connection.end());
  return [...checkConformance(connection, 'queued')]
    .filter(({ answered }) => answered !== undefined)
    .map(({ name, outcome }) => `${name}: ${outcome}`);
}

const THREE = 'client 1 sends a to 0; client 2 sends b to 0; client 3 sends c to 0';
const SLOW_LEADER = `elect 0; tick 5; disk 0 slow 20; ${THREE}; tick 15`;
const SLOW_FOLLOWER = `elect 0; tick 5; disk 2 slow 25; ${THREE}; tick 5; elect 1; elect 0; tick 200`;
const SLOW_VOTER = 'disk 1 2 slow 3; elect 0; tick 20';
const SLOW_MAJORITY = `elect 0; tick 5; disk 0 slow 20; crash 2; ${THREE}; tick 15`;
const CONFLICT = `elect 0; tick 5; isolate 0; ${THREE}; tick 2; elect 1; heal; tick 30; crash 0; restart 0`;
const SNAPSHOT = `elect 0; isolate 2; ${THREE}; tick 10; snapshot 0 1; disk 2 slow 5; heal; tick 60; crash 0 2; restart 0 2`;

describe('a correct Raft', () => {
  test('passes with slow disks, conflicts and snapshots', () => {
    const raft = queued();
    const scenarios = [SLOW_LEADER, SLOW_FOLLOWER, SLOW_VOTER, SLOW_MAJORITY, CONFLICT, SNAPSHOT];
    for (const lines of scenarios) {
      const { verdict, failure, warnings } = run(raft, lines);
      expect([verdict, failure?.message, warnings], lines).toEqual([
        'passed',
        undefined,
        undefined,
      ]);
    }
    expect(complaintsOf(raft)).toEqual([]);
  });

  test('loads its disk as a black box too', () => {
    const raft = queued(
      [`can: ['snapshots'],`, `can: [], reports: ['status', 'messages'],`],
      [`snapshots: 'library', `, ''],
    );
    const { verdict, failure } = run(raft, `${CONFLICT}; tick 20; crash all; restart all`);
    expect([verdict, failure?.message]).toEqual(['passed', undefined]);
  });

  long.test('passes random runs', () => {
    const raft = queued();
    for (let at = 1; at <= sweep(20, 4); at++) {
      const spec = { seed: `1.${at}`, overrides: {} };
      const random = new RandomRun({ ...spec, profile: 'everything' }, { raft });
      while (!random.advance(10_000)) continue;
      expect(random.result().failure?.message).toBeUndefined();
    }
  });
});

const ANSWERS = 'await this.flushed;\n    return { term, success';

test.each<[string, Edit, string, string]>([
  [
    'answers without waiting for its writes',
    [ANSWERS, 'return { term, success'],
    SLOW_VOTER,
    'term-not-durable',
  ],
  [
    'acknowledges entries after an earlier write',
    ['this.flushed = this.outside.append(news)', 'this.outside.append(news)'],
    SLOW_FOLLOWER,
    'entries-not-durable',
  ],
  [
    'counts its own entry before that is durable',
    ['await (this.flushed = this.outside.append([entry]))', 'this.outside.append([entry])'],
    SLOW_MAJORITY,
    'own-write-counted-early',
  ],
  [
    'does not save its vote',
    ['this.saveState(); // the vote', ''],
    SLOW_LEADER,
    'vote-not-durable',
  ],
  [
    'acknowledges a snapshot before that is durable',
    ['this.flushed = this.outside.saveSnapshot', 'this.outside.saveSnapshot'],
    SNAPSHOT,
    'entries-not-durable',
  ],
  [
    'drops its stored log with its own snapshot',
    ['{ keepsLog });', '{ keepsLog: false });'],
    `elect 0; client a; tick 10; isolate 0; client 2 sends b to 0; tick 1; snapshot 0; client 3 sends c to 0`,
    'leader-replaces-entries',
  ],
])('a Raft that %s still fails', (_, edit, lines, rule) => {
  const { failure } = run(queued(edit), lines);
  expect(failure?.finding?.rule, failure?.message).toBe(rule);
  expect(failure?.why.join()).not.toContain('adapter');
});

describe('an adapter with its own bookkeeping', () => {
  const withWrites = (term: string): Edit[] => [
    [
      'host.saveState(term, vote)',
      'host.store(((saved = { term, vote }), () => ({ term, vote })))',
    ],
    ['host.append(entries)', `host.store(((write) => () => write)({ ${term} entries }))`],
    [
      'const raft =',
      'let saved = { term: host.load().term, vote: host.load().vote }; const raft =',
    ],
  ];
  const [LEADER, FOLLOWER] = ['leader', 'follower'].map((at) => `three queued writes at a ${at}`);

  test('is named if it reports entries only when their write begins', () => {
    const raft = queued(...withWrites('...saved,'));
    expect(complaintsOf(raft)).toEqual([`${LEADER}: failed`]);
    expect(run(raft, SLOW_LEADER).failure?.why[0]).toMatchInlineSnapshot(
      `"check the adapter first: in tick 25, n0 used entry 3 during a write, when the adapter had reported its log only up to 2; report each change of the log in \`memory\` at once, and mark its write \`diskOnly\`; \`host.append\` of the JavaScript and asyncio kits does that"`,
    );
  });

  test('is named if it leaves out the term', () => {
    const raft = queued([
      'host.append(entries)',
      '((host.out.memory ??= []).push({ entries }), host.store(() => ({ entries, diskOnly: true })))',
    ]);
    expect(complaintsOf(raft)).toEqual([`${FOLLOWER}: failed`]);
    expect(run(raft, SLOW_FOLLOWER).failure?.why[0]).toMatchInlineSnapshot(
      `"check the adapter first: in tick 101, n2 began to write an older term or vote than its write before, which had none and so stored that of the status; give every write the \`term\` and \`vote\` that the library had saved last when it asked for that write; \`host.saveState\` or \`save_state\`, with \`host.append\`, does that in the JavaScript and asyncio kits"`,
    );
  });
});

test.each<[Edit, string]>([
  [['host.saveState(term, vote)', 'host.saveState(term, null)'], 'a vote or -1, but got null'],
  [['host.append(entries)', 'host.append(entries[0])'], 'takes a list of entries'],
])('a wrong value is an error of the adapter: %j', (edit, words) => {
  const { failure } = run(queued(edit), 'elect 0');
  expect(failure?.headline).toBe('Error in the adapter');
  expect(failure?.message).toContain(words);
});
