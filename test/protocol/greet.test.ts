// An adapter may name an older version of the protocol. That decides only its default `failOn`.

import { expect, test } from 'vitest';
import { parseFile, runTest } from '../../dsl/index.ts';
import { Adapter, type Call, connectionTo } from '../../sim/protocol/index.ts';
import { answerer } from './core-adapter.ts';

/** `onStart` can replace the answer to `start`. */
function adapterWith(hello: object, onStart?: (call: Call<'start'>) => object | undefined) {
  const create = () => {
    const answer = answerer();
    return (call: Call): unknown =>
      call.call === 'hello'
        ? { ...(answer(call) as object), failOn: undefined, ...hello }
        : ((call.call === 'start' ? onStart?.(call) : undefined) ?? answer(call));
  };
  return new Adapter(() => connectionTo(create));
}

test.each([
  [{ protocol: 1 }, 'convention'],
  [{ protocol: 2 }, 'convention'],
  [{ protocol: 2, failOn: 'outcome' }, 'outcome'],
  [{ protocol: 3 }, undefined],
  [{ protocol: 4 }, undefined],
])('%j declares and runs like version 5 with `failOn` %s', (hello, failOn) => {
  const lines = 'cluster of 3; elect 0; client a; crash 1; add 3; restart 1; tick 30';
  const [scenario] = parseFile('a.raft', lines.replaceAll('; ', '\n')).tests;
  const [older, current] = [hello, { protocol: 5, failOn }].map((one) => {
    const raft = adapterWith(one);
    const { verdict, hash } = runTest(scenario, { raft });
    return { hello: raft.hello, verdict, hash };
  });
  expect(older).toEqual({ ...current, verdict: 'passed' });
});

const throwing = (): never => {
  throw new Error('unknown field');
};

test.each([
  ['ends', throwing],
  ['panics', () => ({ panic: 'unknown field' })],
])('an older adapter that %s at `stacks` is told to update, before any run', (_, fail) => {
  expect(() => adapterWith({ protocol: 3 }, ({ stacks }) => (stacks ? fail() : undefined))).toThrow(
    'run `whitewater init --update`',
  );
});

test('an older adapter whose library panics at every start is not told to update', () => {
  const raft = adapterWith({ protocol: 3 }, () => ({ panic: 'no disk' }));
  const [scenario] = parseFile('a.raft', 'cluster of 3\n').tests;
  expect(runTest(scenario, { raft }).failure?.message).toBe('n0 panics: no disk');
});

test.each([
  [6, 'update Whitewater'],
  [0, '`protocol` in the adapter’s answer to `hello` is 0'],
])('version %i is rejected', (protocol, words) => {
  expect(() => adapterWith({ protocol })).toThrow(words);
});
