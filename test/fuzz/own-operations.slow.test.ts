// Random runs call the operations of an adapter, and change in no way if it has none.

import { expect, test } from 'vitest';
import { parseFile, runTest } from '../../dsl/index.ts';
import { createRandomPort, RandomRun } from '../../fuzz/index.ts';
import { drawProfile } from '../../fuzz/generate/profile.ts';
import { CORE, type EditionName } from '../../sim/index.ts';
import { Adapter, type Call, connectionTo } from '../../sim/protocol/index.ts';
import { answerer } from '../protocol/core-adapter.ts';

const KEEP = { name: 'keep', min: 2, max: 20 };
const SCRIPTED = { name: 'scripted', scripted: true };

/** The built-in Raft as an adapter, whose operations end in their node's next tick with output. `seen` has what each call has met. */
function adapterWith(operations: readonly object[]) {
  const seen = new Set<string>();
  const create = () => {
    const answer = answerer();
    const open = new Map<number, { request: string }[]>();
    const writing = new Set<number>();
    const stopping = new Set<number>();
    return (call: Call): unknown => {
      if (call.call === 'operate') {
        const earlier = open.get(call.node) ?? [];
        seen.add(call.value >= KEEP.min && call.value <= KEEP.max ? call.name : 'out of range');
        if (earlier.length > 0) seen.add('another operation');
        if (writing.has(call.node)) seen.add('a write');
        if (stopping.has(call.node)) seen.add('a shutdown');
        open.set(call.node, [...earlier, { request: call.request }]);
        return {};
      }
      if (call.call === 'shutdown') return (stopping.add(call.node), { shutDown: { open: 0 } });
      const given = answer(call) as { can: string[]; write?: object };
      if (call.call === 'hello')
        return { ...given, failOn: 'act', can: [...given.can, 'shutdown'], operations };
      if (call.call === 'tick') return given;
      if (given.write !== undefined) writing.add(call.node);
      else if (call.call === 'written') writing.delete(call.node);
      return { ...given, returned: open.get(call.node)?.splice(0) };
    };
  };
  return { seen, raft: new Adapter(() => connectionTo(create)) };
}

function finished(seed: string, edition: EditionName, operations: readonly object[]) {
  const { seen, raft } = adapterWith(operations);
  const run = new RandomRun(
    { seed, edition, profile: 'everything', overrides: { ticks: 60, nodes: 3 } },
    { raft },
  );
  while (!run.advance(1_000)) continue;
  return { seen, raft, run, hash: run.result().hash };
}

test('random calls of an adapter’s operations have arguments in range, and overlap writes, shutdowns and each other', () => {
  const { seen, raft } = adapterWith([KEEP, SCRIPTED]);
  const text = 'edition 0.9\ncluster of 3\nrun random 600 ticks with own-operations\n';
  const [scenario] = parseFile('a.raft', text).tests;
  expect(runTest(scenario, { raft, random: createRandomPort() }).verdict).toBe('passed');
  expect([...seen].sort()).toEqual(['a shutdown', 'a write', 'another operation', 'keep']);
});

test('a random run that calls an adapter’s operations replays from its recording with the same hash', () => {
  const runs = ['1', '2', '3', '4'].map((seed) => finished(seed, '0.9', [KEEP]));
  const calling = runs.filter(({ seen }) => seen.size > 0);
  expect(calling.length).toBeGreaterThan(0);
  for (const { run, raft, hash } of calling)
    expect(runTest(parseFile('a.raft', run.planText()).tests[0], { raft }).hash).toBe(hash);
});

test('an adapter’s operations do not change random runs of edition 0.8', () => {
  for (const seed of ['1', '2'])
    expect(finished(seed, '0.8', [KEEP]).hash).toBe(finished(seed, '0.8', []).hash);
});

test('the fault `own-operations` is chosen only if the adapter has an operation that is not `scripted`', () => {
  const isDrawn = (operations: (typeof KEEP | typeof SCRIPTED)[]): boolean =>
    Array.from({ length: 30 }, (_, seed) =>
      drawProfile(`${seed}`, [], 3, {}, '0.9', { ...CORE.about, operations }),
    ).some(({ faults }) => faults.some(([{ name }]) => name === 'own-operations'));
  expect([[], [SCRIPTED], [KEEP]].map(isDrawn)).toEqual([false, false, true]);
});
