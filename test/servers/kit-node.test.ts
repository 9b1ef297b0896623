// Where the answers of a server's node come from, and what the kit is sent for them.

import { expect, test } from 'vitest';
import { type Call, connectionTo } from '../../sim/protocol/index.ts';
import { KitNode, Rebuilds } from '../../sim/protocol/server/kit-node.ts';
import { Transcript } from '../../sim/protocol/server/transcript.ts';

const step = (body: string, node = 1) => ({ call: 'step', node, body }) as const;
const WRITTEN = { call: 'written', node: 1 } as const;

/** A kit that answers each call with its number. `got` marks the calls for which somebody waits with `?`. */
function numberingKit() {
  const got: string[] = [];
  const note = (call: Call, mark = '') =>
    got.push(`${call.call === 'step' ? String(call.body) : call.call}${mark}`);
  const kit = connectionTo(() => (call) => ({ log: [String(note(call, '?'))] }));
  kit.repeat = (calls) => calls.forEach((call) => note(call));
  const nodeWith = (transcript = new Transcript(), handle = 1) =>
    new KitNode(kit, handle, new Rebuilds(), transcript);
  return { got, nodeWith };
}

test('a node that has got a message before a `written` that was due is rebuilt', () => {
  const { got, nodeWith } = numberingKit();
  const node = nodeWith();
  node.addAhead({ input: step('a'), output: { write: { state: 'files' } } });
  node.addAhead({ input: step('b'), output: {} });
  expect(node.call(step('a'))).toEqual({ write: { state: 'files' } });
  node.call(WRITTEN);
  node.call(step('b'));
  expect(got).toEqual(['stop', 'a', 'written?', 'b?']);
  expect(node.addressed(WRITTEN).node).not.toBe(WRITTEN.node);
});

test.each([
  { output: {}, calls: [] },
  { output: { log: ['a line'] }, calls: ['stop', 'a'] },
])(
  'a needless `written` with the answer $output leads to the calls $calls',
  ({ output, calls }) => {
    const { got, nodeWith } = numberingKit();
    const node = nodeWith();
    node.addAhead({ input: step('a'), output: {} });
    node.addAhead({ input: WRITTEN, output });
    node.call(step('a'));
    node.endBatch();
    expect(got).toEqual(calls);
  },
);

test('a replay takes the answers of its original until the two diverge', () => {
  const { got, nodeWith } = numberingKit();
  const original = nodeWith();
  const [first] = ['a', 'b', 'c'].map((body) => original.call(step(body)));
  const replay = nodeWith(new Transcript(original.transcript), 2);
  expect(replay.call(step('a', 2))).toBe(first);
  for (const body of ['x', 'c']) replay.call(step(body, 2));
  expect(got.slice(3)).toEqual(['a', 'x?', 'c?']);
});

test('a transcript keeps no answers after large files', () => {
  const { got, nodeWith } = numberingKit();
  const original = new Transcript();
  original.add({ input: step('a'), output: { write: { state: 'x'.repeat(3_000_000) } } });
  original.add({ input: step('b'), output: {} });
  const replay = nodeWith(new Transcript(original));
  for (const body of ['a', 'b']) replay.call(step(body));
  expect(got).toEqual(['a', 'b?']);
});
