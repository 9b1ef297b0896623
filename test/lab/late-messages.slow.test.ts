// `whitewater lab` blames a pause only if a late message does not show the same bug. The goroutines here exist only in the
// adapter's answers. test/install/lab.ts has real ones.

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Adapter, type AdapterOutput, type Call, connectionTo } from '../../sim/protocol/index.ts';
import { loadBug, plantInCore } from '../../tools/detection/planting/index.ts';
import { BUGS } from '../bugs/planted.ts';
import { answerer } from '../protocol/core-adapter.ts';
import { exampleOf, reported } from './examples.ts';

const core = await plantInCore(loadBug(join(BUGS, 'truncate-on-stale-append')));

/** Before a handler's first lock, before the sending of a request, and between two locks of a handler. */
const [HANDLER, SENDER, GAP] = ['AppendEntries/1', 'sendEntries/1', 'AppendEntries/2'];

/**
 * An adapter whose nodes have one pause each. A pause at `GAP` causes a panic that a late request
 * alone would not cause.
 */
function createAnswerer(): (call: Call) => unknown {
  const answer = answerer(core) as (call: Call) => AdapterOutput;
  const wanted = new Map<number, string>();
  const waiting = new Map<number, () => AdapterOutput>();
  const note = (place: string, waits: boolean) => [{ place, where: 'raft.go:1', waits }];
  const wait = (node: number, rest: () => AdapterOutput): AdapterOutput => {
    const place = wanted.get(node) ?? '';
    wanted.delete(node);
    waiting.set(node, () => ({ ...rest(), paused: note(place, false) }));
    return { paused: note(place, true) };
  };
  const sending = (node: number, output: AdapterOutput): AdapterOutput => {
    const late = output.messages?.find(({ kind, to }) => kind === 'append-request' && to === 1);
    if (late === undefined || wanted.get(node) !== SENDER) return output;
    const messages = output.messages?.filter((one) => one !== late) ?? [];
    return { ...output, messages, ...wait(node, () => ({ messages: [late] })) };
  };
  return (call) => {
    if (call.call === 'hello') {
      const places = [HANDLER, SENDER, GAP].map((name) => ({ name, where: 'raft.go:1' }));
      return { ...answer(call), failOn: 'act', places };
    }
    if (call.call === 'tick') return answer(call);
    const { node } = call;
    if (call.call === 'start' || call.call === 'stop')
      for (const map of [wanted, waiting]) map.delete(node);
    if (call.call === 'pause') {
      if (call.goroutines !== 'none') return (wanted.set(node, call.place), {});
      const output = waiting.get(node)?.() ?? {};
      for (const map of [wanted, waiting]) map.delete(node);
      return output;
    }
    const isAppend =
      call.call === 'step' && (call.body as { kind: string }).kind === 'append-request';
    if (isAppend && wanted.get(node) === HANDLER) return wait(node, () => answer(call));
    if (isAppend && wanted.get(node) === GAP) return wait(node, () => ({ panic: 'state changed' }));
    return sending(node, answer(call));
  };
}

const raft = new Adapter(() => connectionTo(createAnswerer));

async function findingAfter(lines: string, isSmall = true) {
  const all = `cluster of 3; elect 0; tick 5; ${lines}; tick 3; client b; tick 20`;
  const example = exampleOf(`${all.replaceAll('; ', '\n')}\n`, raft);
  const { key, needsPause, scenario } = await reported(
    { runs: 1, examples: [{ ...example, isSmall }] },
    raft,
  );
  expect(key).toBe(example.observation.key);
  return { needsPause, text: scenario?.text };
}

const pause = (place: string, node: number): string =>
  `pause next goroutine at "${place}" on ${node} for 15`;

test.each([
  ['before the first lock of a handler', `${pause(HANDLER, 1)}; client a`, true],
  ['in a run that is not shrunk yet', `${pause(HANDLER, 1)}; client a`, false],
  ['of a request that is on its way', `delay 2; client a; tick 2; ${pause(HANDLER, 1)}`, true],
  ['before a request is sent', `${pause(SENDER, 0)}; client 1 sends a to 0`, true],
])('a late message takes the place of a pause %s', async (_, lines, isSmall) => {
  const { needsPause, text } = await findingAfter(lines, isSmall);
  expect(needsPause).toBe(false);
  expect(text).not.toContain('pause');
  expect(text).toMatch(/^(at tick \d+: )?(delay|hold) /m);
});

test('a pause stays if no late message shows the bug', async () => {
  const { text } = await findingAfter(`${pause(GAP, 1)}; client a`);
  expect(text).toContain(pause(GAP, 1));
});
