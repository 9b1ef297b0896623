// A library with goroutines or threads finishes things in another order than it began them.

import { expect, test } from 'vitest';
import type { AdapterOutput, Call, HelloAnswer } from '../../sim/protocol/index.ts';
import type { AdapterSnapshot } from '../../sim/protocol/messages.ts';
import { Adapter, connectionTo } from '../../sim/protocol/index.ts';
import { createDesign } from '../../tools/designs/designs.ts';
import type { Answerer } from '../../tools/designs/raft/index.ts';
import { run } from '../dsl/helpers.ts';
import { runText } from './run-text.ts';

const OVERTAKEN = `cluster of 3
no convergence
elect 0
client a
tick until all has applied a
snapshot 2
isolate 2
client b c d
tick until 0 has applied d
compact 0 to 5
heal
tick until 2 has applied d
tick 5
client 2 reads x from 2`;

/** A library that delays its first snapshot until a client reads, and then stores it as `write` says. */
function withOldSnapshot(
  write: (old: AdapterSnapshot) => NonNullable<AdapterOutput['write']>,
): Answerer {
  const answer = createDesign('own-snapshots+keeps-log');
  let old: AdapterSnapshot | undefined;
  let writing: number | undefined;
  return (call) => {
    if (call.call === 'snapshot' && old === undefined) {
      old = call.snapshot;
      return {};
    }
    if (call.call === 'written' && call.node === writing) return {};
    if (call.call !== 'read' || old === undefined) return answer(call);
    writing = call.node;
    return { write: write(old) };
  };
}

test('a node may finish storing its own snapshot after it has installed a newer one', () => {
  const result = runText(() => withOldSnapshot((taken) => ({ taken })), `${OVERTAKEN}\ntick 3`);
  expect([result.verdict, result.failure?.message]).toEqual(['passed', undefined]);
});

test('a node that loads an outdated snapshot violates `snapshot-behind-applied`, and no other rule', () => {
  const create = () => withOldSnapshot((snapshot) => ({ snapshot, keepsLog: true }));
  const text = `${OVERTAKEN}\ntick 1`;
  const { finding } = runText(create, text).failure!;
  expect(finding?.rule).toBe('snapshot-behind-applied');
  const raft = new Adapter(() => connectionTo(create));
  const { verdict, failure } = run(text, { raft, known: [finding!] });
  expect([verdict, failure?.message]).toEqual(['passed', undefined]);
});

/** A leader whose requests time out, and which reads no more responses after a command. */
function stopsReading(): Answerer {
  const answer = createDesign('paper');
  let waiting: number | undefined;
  return (call: Call) => {
    if (call.call === 'propose') waiting = call.node;
    if (call.call === 'step' && call.node === waiting) return {};
    if (call.call !== 'hello') return answer(call);
    const hello = answer(call) as HelloAnswer;
    return { ...hello, contract: { ...hello.contract, rpcTimeout: 3 } };
  };
}

test.each([
  [
    'may wait behind a lost one',
    'drop next append-response from 1\ndrop next append-response from 2',
    undefined,
  ],
  ['counts if none was lost', '', 'steps-down-with-quorum'],
])(
  'a leader with RPC timeouts may step down despite responses only after a loss: a response %s',
  (_, losses, rule) => {
    const text = `cluster of 3\nno convergence\nelect 0\ntick 40\n${losses}\nclient 1 sends a to 0\ntick until 0.state is follower`;
    expect(runText(stopsReading, text).failure?.finding?.rule).toBe(rule);
  },
);
