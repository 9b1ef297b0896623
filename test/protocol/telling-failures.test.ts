// What a report says about where and why a library has failed.

import { expect, test } from 'vitest';
import { parseFile, type RunOptions, runTest } from '../../dsl/index.ts';
import { sentenceOf } from '../../sim/index.ts';
import { Adapter, type Call, checkConformance, connectionTo } from '../../sim/protocol/index.ts';
import { answerer } from './core-adapter.ts';

function run(lines: string, options: RunOptions = {}) {
  const { tests } = parseFile('a.raft', `cluster of 3\n${lines.replaceAll('; ', '\n')}`);
  return runTest(tests[0], { trace: true, ...options });
}

function panicsAt(name: Call['call'], more = {}) {
  return connectionTo(() => {
    const answer = answerer();
    return (call) => (call.call === name ? { panic: 'no peer', ...more } : answer(call));
  });
}

test('a conformance check names the function, file and line of a panic', () => {
  const stacks = [{ at: 'panic', frames: [{ function: 'close', file: 'rpc/peer.go', line: 7 }] }];
  const [result] = checkConformance(panicsAt('start', { stacks }), 'the same calls twice');
  expect(result.advice).toContain('close (rpc/peer.go:7)');
});

test('a panic during `recover alone` is reported with the events of the cluster’s copy', () => {
  const raft = new Adapter(() => panicsAt('propose'));
  const { failure, trace, ticks } = run('check {0 1} recover alone', { raft });
  expect(failure?.events.map(({ text }) => text)).toContain('n0 and n1 must recover alone');
  expect(failure?.events.at(-1)?.tick).toBeGreaterThan(ticks);
  expect(trace?.at(-1)?.text).toMatchInlineSnapshot(
    `"recovery of n0 and n1 alone: in tick 18 of a copy of the cluster, n0 panics: no peer"`,
  );
});

test('a failed `check not client … got` gets the reason `forbidden-read`, and the positive check does not', () => {
  const read = 'elect 0; client 1 writes x = 5; tick 10; client 2 reads x; tick 10';
  const codesOf = (check: string) =>
    run(`${read}; ${check}`)
      .failure?.reasons?.flat()
      .map(({ code }) => code);
  expect(codesOf('check not client 2 got 5')).toContain('forbidden-read');
  expect(codesOf('check client 2 got 6')).not.toContain('forbidden-read');
});

test('the trace describes a disk fault as an action of the node’s disk', () => {
  const { trace = [] } = run('disk 0 full; campaign 0; tick 5; disk 0 completes 1 writes');
  expect(trace.map((event) => sentenceOf(event))).toContain('n0’s disk completes a write');
});
