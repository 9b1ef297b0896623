// The shrinker reuses an adapter's process after a panic. That must change no result, even if the
// panic corrupts the process.

import { expect, test } from 'vitest';
import * as dsl from '../../dsl/index.ts';
import { Shrinker } from '../../fuzz/index.ts';
import type { RaftFactory } from '../../sim/index.ts';
import { Adapter, type Call, type Connection, connectionTo } from '../../sim/protocol/index.ts';

const PANIC = `cluster of 1\nno convergence\n${'tick 5\n'.repeat(12)}campaign 0\n`;
const HELLO = { protocol: 5, name: 'still', version: '1', can: ['campaign'], options: [] };
const STATUS = { role: 'follower', term: 0, vote: -1, leader: -1, commit: 0 };

/** What a process answers after its first panic, if that is not the usual answer. */
type Damage = (call: Call) => object | undefined;

const atCampaign =
  (answer: object): Damage =>
  ({ call }) =>
    call === 'campaign' ? answer : undefined;

const diesAt =
  (name: Call['call']): Damage =>
  ({ call }) => {
    if (call === name) throw new Error('the process has exited');
    return undefined;
  };

/** An adapter that poses as a child process. Its nodes panic if they campaign after seven ticks. */
function fragile(damage?: Damage, isProne = (_seed: unknown) => true) {
  const counts = { processes: 0 };
  const open = (): Connection => {
    counts.processes += 1;
    const ticks = new Map<number, number>();
    const prone = new Set<number>();
    let hasPanicked = false;
    const connection = connectionTo(() => (call) => {
      const damaged = hasPanicked ? damage?.(call) : undefined;
      if (damaged !== undefined) return damaged;
      if (call.call === 'hello') return HELLO;
      if (call.call === 'start' && (hasPanicked || isProne(call.seed))) prone.add(call.node);
      if (call.call === 'start') return { status: STATUS };
      if (call.call === 'tick') {
        for (const node of call.nodes) ticks.set(node, (ticks.get(node) ?? 0) + call.count);
        return { ticks: call.count };
      }
      if (call.call !== 'campaign' || (ticks.get(call.node) ?? 0) < 7) return {};
      if (!prone.has(call.node)) return {};
      hasPanicked = true;
      return { panic: 'no' };
    });
    return { ...connection, received: 0 };
  };
  return { adapter: new Adapter(open), counts };
}

/** The same adapter with a new process after each panic. */
function slow(adapter: RaftFactory): RaftFactory {
  const remembering = () => slow(adapter.remembering?.() ?? adapter);
  return {
    about: adapter.about,
    begin: () => adapter.begin(),
    remembering,
    end: () => adapter.end(),
  };
}

function shrunk(raft: RaftFactory, portion = 20) {
  const shrinker = new Shrinker(dsl, PANIC, { raft, budgetRuns: 120 });
  while (!shrinker.advance(portion)) continue;
  const { best, progress, isCut, obstacle } = shrinker;
  return { text: best.text, progress, isCut, obstacle };
}

const reference = fragile();
const expected = shrunk(slow(reference.adapter));

test('reusing an adapter process after a panic shrinks to the same result with under a third of the processes', () => {
  const { adapter, counts } = fragile();
  expect(shrunk(adapter)).toEqual(expected);
  expect(expected.text).toContain('tick 7\n');
  expect(counts.processes * 3).toBeLessThan(reference.counts.processes);
});

test.each([
  ['panics whatever came before', atCampaign({ panic: 'no' })],
  ['panics no more', atCampaign({})],
  ['panics in other words', atCampaign({ panic: 'a lock is poisoned' })],
  ['cannot stop a node', diesAt('stop')],
  ['cannot start a node', diesAt('start')],
])(
  'shrinking gives the same result if, after its first panic, the reused process %s',
  (_, damage) => {
    for (const portion of [1, 1000])
      expect(shrunk(fragile(damage).adapter, portion)).toEqual(expected);
  },
);

test('a shrunk test keeps its seed if other seeds fail only in a process that has already panicked', () => {
  let first: unknown;
  const isFirstSeed = (seed: unknown): boolean => (first ??= seed) === seed;
  const result = shrunk(fragile(undefined, isFirstSeed).adapter);
  expect(result).toEqual(shrunk(slow(fragile(undefined, isFirstSeed).adapter)));
  expect(result.text).toContain('seed 1\n');
});

test('runs outside the shrinker never reuse a process that has panicked', () => {
  const { adapter } = fragile(atCampaign({ panic: 'no' }));
  const [harmless] = dsl.parseFile('a.raft', 'cluster of 1\nno convergence\ncampaign 0\n').tests;
  const shrinker = new Shrinker(dsl, PANIC, { raft: adapter, budgetRuns: 120 });
  while (!shrinker.advance(3))
    expect(dsl.runTest(harmless, { raft: adapter }).failure?.message).not.toBe('n0 panics: no');
  expect(shrinker.best.text).toBe(expected.text);
});
