// The simulator raises no false alarm on a library that merges writes, and rejects requests late.

import { expect, it } from 'vitest';
import { parseFile, runTest } from '../../dsl/index.ts';
import { Adapter, connectionTo } from '../../sim/protocol/index.ts';
import { createAnswerer } from '../../tools/host/answerer.ts';

function failureOf(text: string, create = createAnswerer) {
  const { tests, diagnostics } = parseFile('a.raft', text.replaceAll('; ', '\n'));
  expect(diagnostics).toEqual([]);
  const { verdict, failure } = runTest(tests[0], { raft: new Adapter(() => connectionTo(create)) });
  return failure?.message ?? verdict;
}

const RETRIED = `cluster of 3 with checkQuorum off
  set client.retry to 3
  elect 0
  tick 5
  partition 0 | 1 | 2
  client 1 sends a to 0
  tick 30
  partition 0 | 1 2
  elect 1
  tick 10
  heal
  tick 60`;

it('a library that rejects each attempt at a command has answered them all', () => {
  expect(failureOf(RETRIED)).toBe('passed');
});

it('a retry may share an entry, but not that of another command', () => {
  const dropping = (): ReturnType<typeof createAnswerer> => {
    const answer = createAnswerer();
    return (call) => (call.call === 'propose' && call.data.endsWith(' b') ? {} : answer(call));
  };
  const text = RETRIED.replace('tick 30', 'tick 10; client 2 sends b to 0; tick 30');
  expect(failureOf(text, dropping)).toContain('neither answers nor rejects the command c2.1');
});

it('a retry that shares an entry is answered if a snapshot replaces that entry', () => {
  const text = RETRIED.replace('heal', 'client 2 sends b to 1; tick 10; compact {1 2}; heal');
  expect(failureOf(`edition 1.2; ${text}`)).toBe('passed');
});

it('one that drops all attempts and rejects only one of them still fails', () => {
  const dropping = (): ReturnType<typeof createAnswerer> => {
    const answer = createAnswerer();
    let attempts = 0;
    return (call) => {
      if (call.call !== 'propose') return answer(call);
      const failed = [{ call: 'propose', request: call.data, why: 'busy' } as const];
      return ++attempts === 2 ? { failed } : {};
    };
  };
  const text = 'cluster of 1\nset client.retry to 3\nelect 0\nclient 1 sends a to 0\ntick 60';
  expect(failureOf(text, dropping)).toContain('neither answers nor rejects the command c1.1');
});

it('an acknowledgement may leave as the next write both raises the term and truncates its entries', () => {
  const lines = [
    'cluster of 5 with checkQuorum off, preVote off; set client.retry to 200; elect 0; tick until all follow 0',
    'partition 0 | 1 | 2 3 4; client 1 sends a to 0; client 2 sends b to 0; tick 2',
    'disk 1 slow 30; partition 0 1 | 2 3 4; tick until 1 has b',
    'partition 0 | 1 2 3 4; campaign 2; tick until 1 has not b; disk 1 works; tick 40',
  ];
  expect(failureOf(lines.join('; '))).toBe('passed');
});

it('a late `no-change` ends the request', () => {
  expect(failureOf('cluster of 3\nelect 0\nexpect error no-change: leave joint')).toBe('passed');
});

it('`if possible` allows for a Raft that merges writes, but not for a node that is down', () => {
  const sends = [1, 2, 3].map((client) => `client ${client} sends a to 0`).join('; ');
  const after = (lines: string) =>
    failureOf(`cluster of 1; elect 0; disk 0 full; ${sends}; tick 3; ${lines}`);
  expect(after('disk 0 completes 3 writes if possible; check 0.commitIndex is 4')).toBe('passed');
  expect(after('disk 0 completes 3 writes')).toContain('so many writes');
  expect(after('crash 0; disk 0 completes 1 write if possible')).toContain('a node that runs');
});

it('the heartbeats of a host probe for missing entries, as its adapter declares', () => {
  const text = 'cluster of 3; elect 0; tick 9; drop all append-request with entries for 60';
  expect(failureOf(`${text}; client 1 sends foo; tick 70`)).toBe('passed');
});
