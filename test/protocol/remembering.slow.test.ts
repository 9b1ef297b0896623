// Shrinking and cause analysis cache the adapter's answers. The cache must change no result.

import { resolve } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import * as dsl from '../../dsl/index.ts';
import { RandomRun, Shrinker } from '../../fuzz/index.ts';
import { Adapter, type Call, type Connection, connectionTo } from '../../sim/protocol/index.ts';
import type { RaftFactory } from '../../sim/index.ts';
import { withoutThreads } from '../cli/fuzz/local-workers.ts';
import { folderWith, whitewater } from '../cli/surroundings.ts';
import { answerer } from './core-adapter.ts';
import { createAdapter } from '../../tools/kits/javascript-adapter.ts';
import type { Answer } from './mistakes.ts';
import { sweep } from '../setup/sweep.ts';
import { long } from '../setup/tier.ts';

/** An in-process adapter that poses as a child process whose answers each have `length` characters. */
function distant(create: () => Answer, length = 100) {
  const made: Call[] = [];
  const open = (): Connection => {
    let received = 0;
    const answer = create();
    const connection = connectionTo(() => (call) => {
      made.push(call);
      received += length;
      return structuredClone(answer(structuredClone(call)));
    });
    return Object.defineProperty(connection, 'received', { get: () => received });
  };
  const callsIn = (work: () => unknown): number => {
    made.length = 0;
    work();
    // How ticks and the ends of writes are guessed depends on the runs before.
    return made.filter(({ call }) => !['stop', 'written', 'tick'].includes(call)).length;
  };
  return { adapter: new Adapter(open), callsIn };
}

function run(raft: RaftFactory, text: string): dsl.TestResult {
  return dsl.runTest(dsl.parseFile('test.raft', text).tests[0], { raft });
}

function shrunk(raft: RaftFactory, text: string): string {
  const shrinker = new Shrinker(dsl, text, { raft, budgetRuns: 150 });
  while (!shrinker.advance(20)) continue;
  return shrinker.best.text;
}

const ELECTION = 'cluster of 3\ntick 30\nclient a\ntick 5\n';

test.each([
  ['raft.mjs', createAdapter],
  ['the core', () => answerer()],
])(
  'caching the adapter’s answers changes no hash in runs of %s with a common prefix',
  (_, create) => {
    const { adapter } = distant(create);
    const hashesOf = (raft: RaftFactory): string[] =>
      sweep(['a', 'b'], ['a']).flatMap((seed) =>
        [40, 80, 20, 80].map((ticks) => {
          const random = new RandomRun(
            { seed, profile: 'everything', overrides: { ticks } },
            { raft },
          );
          while (!random.advance(1000)) continue;
          return random.result().hash;
        }),
      );
    expect(hashesOf(adapter.remembering())).toEqual(hashesOf(adapter));
  },
);

test('a repeated run is served from the answer cache, but only through the same `remembering()` wrapper', () => {
  const { adapter, callsIn } = distant(createAdapter);
  const raft = adapter.remembering();
  const first = callsIn(() => run(raft, ELECTION));
  expect(first).toBeGreaterThan(50);
  expect(callsIn(() => run(raft, ELECTION))).toBe(0);
  // Later runs can afford guesses, and a wrong one repeats calls.
  expect(callsIn(() => run(adapter, ELECTION))).toBeGreaterThanOrEqual(first);
  expect(callsIn(() => run(adapter.remembering(), ELECTION))).toBeGreaterThanOrEqual(first);
});

test('the answer cache is dropped at 100 MB, also after the adapter has ended', () => {
  const { adapter, callsIn } = distant(createAdapter, 2 ** 21);
  const raft = adapter.remembering();
  const first = callsIn(() => run(raft, ELECTION));
  expect(callsIn(() => run(raft, ELECTION))).toBe(first);
  adapter.end();
  expect(callsIn(() => run(raft, ELECTION))).toBe(first + 1);
});

/** Nodes in which nothing happens, except that `campaign` panics if this says so. */
function panicking(panics: (ticks: number) => boolean): () => Answer {
  const hello = { protocol: 5, name: 'still', version: '1', can: ['campaign'], options: [] };
  const ticks = new Map<number, number>();
  return () => (call) => {
    if (call.call === 'hello') return hello;
    if (call.call === 'start')
      return { status: { role: 'follower', term: 0, vote: -1, leader: -1, commit: 0 } };
    if (call.call === 'tick') {
      for (const node of call.nodes) ticks.set(node, (ticks.get(node) ?? 0) + call.count);
      return { ticks: call.count };
    }
    return call.call === 'campaign' && panics(ticks.get(call.node) ?? 0) ? { panic: 'no' } : {};
  };
}

const PANIC = 'cluster of 1\nno convergence\ntick 20\ntick 20\ncampaign 0\n';

long.test('shrinking gives the same result with and without the answer cache', () => {
  const create = (): (() => Answer) => panicking((ticks) => ticks >= 7);
  const text = shrunk(distant(create()).adapter, PANIC);
  expect(text).toContain('tick 7\n');
  const inProcess = create();
  expect(text).toBe(shrunk(new Adapter(() => connectionTo(inProcess)), PANIC));
});

test('a shrunk test fails on the real adapter, even if the cache holds a one-off panic', () => {
  let isFirst = true;
  const once = (): boolean => isFirst && !(isFirst = false);
  const { adapter } = distant(panicking((ticks) => ticks >= 7 || (ticks === 0 && once())));
  const text = shrunk(adapter, PANIC);
  expect(isFirst).toBe(false);
  expect(text).toContain('tick 7\n');
  expect(run(adapter, text).failure?.message).toBe('n0 panics: no');
});

test('no intermediate result of the shrinker depends on a cached one-off panic', () => {
  let isFirst = true;
  const once = (): boolean => isFirst && !(isFirst = false);
  const { adapter, callsIn } = distant(panicking((ticks) => ticks >= 7 || (ticks === 0 && once())));
  const shrinker = new Shrinker(dsl, PANIC, { raft: adapter, budgetRuns: 120 });
  const texts = new Set<string>();
  while (!shrinker.advance(1)) expect(callsIn(() => texts.add(shrinker.best.text))).toBe(0);
  texts.add(shrinker.best.text);
  expect(isFirst).toBe(false);
  expect(texts.size).toBeGreaterThan(1);
  for (const text of texts) expect(run(adapter, text).failure?.message).toBe('n0 panics: no');
});

/** A nondeterministic adapter: a candidate's term is the process id. */
const FICKLE = `
import { createInterface } from 'node:readline';
const term = process.pid;
createInterface({ input: process.stdin }).on('line', (line) => {
  const { call, count: ticks } = JSON.parse(line);
  const hello = { protocol: 5, name: 'fickle', version: '1', can: ['campaign'], options: [] };
  const start = { status: { role: 'follower', term: 0, vote: -1, leader: -1, commit: 0 } };
  const campaign = {
    status: { role: 'candidate', term, vote: 0, leader: -1, commit: 0 },
    write: {},
    messagesAfterWrite: [{ kind: 'vote-request', to: 1, term, body: 'vote' }],
  };
  console.log(JSON.stringify({ hello, start, campaign, tick: { ticks } }[call] ?? {}));
});
`;

long.test('`--check-determinism` and `check-adapter` do not use the answer cache', async () => {
  const remembering = vi.spyOn(Adapter.prototype, 'remembering');
  onTestFinished(() => remembering.mockRestore());
  withoutThreads();
  const folder = folderWith({
    'adapter.mjs': FICKLE,
    'a.raft': 'cluster of 2\nno convergence\ncampaign 0\ntick 2\n',
  });
  const adapter = `"${process.execPath}" "${folder}/adapter.mjs"`;
  const twice = await whitewater(folder, ['run', '--check-determinism', '--adapter', adapter]);
  expect(twice.status).toBe(3);
  const sound = `"${process.execPath}" "${resolve('adapters/javascript/main.mjs')}"`;
  expect(
    (await whitewater(folder, ['check-adapter', sound, ...sweep([], ['--grep', 'same'])])).status,
  ).toBe(0);
  expect(remembering).not.toHaveBeenCalled();
});
