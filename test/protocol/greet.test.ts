// An adapter may name an older version of the protocol. That changes nothing.

import { expect, test } from 'vitest';
import { parseFile, runTest } from '../../dsl/index.ts';
import { Adapter, type Call, connectionTo } from '../../sim/protocol/index.ts';
import { answerer } from './core-adapter.ts';

function adapterWith(hello: object) {
  const create = () => {
    const answer = answerer();
    return (call: Call): unknown =>
      call.call === 'hello'
        ? { ...(answer(call) as object), failOn: undefined, ...hello }
        : answer(call);
  };
  return new Adapter(() => connectionTo(create));
}

test.each([1, 2, 3, 4])('version %i declares and runs like version 5', (protocol) => {
  const lines = 'cluster of 3; elect 0; client a; crash 1; add 3; restart 1; tick 30';
  const [scenario] = parseFile('a.raft', lines.replaceAll('; ', '\n')).tests;
  const [older, current] = [{ protocol }, { protocol: 5 }].map((one) => {
    const raft = adapterWith(one);
    const { verdict, hash } = runTest(scenario, { raft });
    return { hello: raft.hello, verdict, hash };
  });
  expect(older).toEqual({ ...current, verdict: 'passed' });
});

test.each([
  [6, 'update Whitewater'],
  [0, '`protocol` in the adapter’s answer to `hello` is 0'],
])('version %i is rejected', (protocol, words) => {
  expect(() => adapterWith({ protocol })).toThrow(words);
});
