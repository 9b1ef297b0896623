// The simulator raises no false alarm on a library that lets a retry wait for the entry of the first attempt.

import { expect, it } from 'vitest';
import { parseFile, runTest } from '../../dsl/index.ts';
import { Adapter, type Call, connectionTo } from '../../sim/protocol/index.ts';
import { answerer } from './core-adapter.ts';

/** The built-in Raft, but a node appends nothing for a command that it has accepted before. */
function createAnswerer(): (call: Call) => unknown {
  const answer = answerer();
  const accepted = new Set<string>();
  return (call) => {
    if (call.call === 'start') accepted.clear();
    if (call.call !== 'propose') return answer(call);
    const key = `${call.node} ${call.data}`;
    if (accepted.has(key)) return {};
    const output = answer(call) as object;
    if (!('refused' in output)) accepted.add(key);
    return output;
  };
}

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
      if (call.call === 'start') attempts = 0;
      if (call.call !== 'propose') return answer(call);
      const failed = [{ call: 'propose', request: call.data, why: 'busy' } as const];
      return ++attempts === 2 ? { failed } : {};
    };
  };
  const text = 'cluster of 1\nset client.retry to 3\nelect 0\nclient 1 sends a to 0\ntick 60';
  expect(failureOf(text, dropping)).toContain('neither answers nor rejects the command c1.1');
});
