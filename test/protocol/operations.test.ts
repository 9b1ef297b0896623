// The operations that an adapter declares, on an adapter whose operations exist only in its answers.

import { expect, test } from 'vitest';
import { parseFile, type RunOptions, runTest, type TestResult } from '../../dsl/index.ts';
import { Adapter, type Call, connectionTo } from '../../sim/protocol/index.ts';
import { AdapterFailure } from '../../sim/protocol/connection.ts';
import { slow } from '../setup/tier.ts';
import { answerer } from './core-adapter.ts';

const OPERATIONS = [{ name: 'keep', min: 1, max: 20 }, { name: 'snapshot' }];

type Operate = (call: Call<'operate'>) => object;

const RETURNS: Operate = ({ request }) => ({ returned: [{ request }] });
const WAITS: Operate = () => ({});

/** The built-in Raft as an adapter. `later` adds to the answer to `propose`. */
function adapterWith(operate = RETURNS, hello: object = {}, later: object = {}) {
  const calls: string[] = [];
  const create = () => {
    const answer = answerer();
    return (call: Call): unknown => {
      if (call.call === 'operate') return (calls.push(`${call.name} ${call.value}`), operate(call));
      if (call.call === 'shutdown') return { shutDown: { open: 0 } };
      const given = answer(call) as { can: string[] };
      if (call.call !== 'hello') return call.call === 'propose' ? { ...given, ...later } : given;
      const can = [...given.can, 'shutdown'];
      return { ...given, failOn: 'act', can, operations: OPERATIONS, ...hello };
    };
  };
  return { calls, raft: new Adapter(() => connectionTo(create)) };
}

function run(lines: string, options: RunOptions = {}): TestResult {
  const text = `cluster of 3\n${lines.replaceAll('; ', '\n')}\n`;
  return runTest(parseFile('test.raft', text).tests[0], { trace: true, ...options });
}

test('`call` passes an adapter’s operation and argument to each named node, and affects the trace and the hash', () => {
  const { calls, raft } = adapterWith();
  const lines = 'call KEEP 5 on 0 1; after 1 ticks: call snapshot on 2; tick 2; no convergence';
  const { verdict, trace = [], hash } = run(lines, { raft });
  expect([verdict, calls]).toEqual(['passed', ['keep 5', 'keep 5', 'snapshot 0']]);
  expect(trace.map(({ text }) => text).filter((text) => text.includes('snapshot')))
    .toMatchInlineSnapshot(`
    [
      "gets the call \`snapshot\`",
      "\`call snapshot\` on n2 returns",
    ]
  `);
  expect(run(lines.replace('5', '6'), { raft }).hash).not.toBe(hash);
});

test.each([
  ['call flush on 0', 'the adapter has no operation `flush`, only `keep`, `snapshot`'],
  ['call keep 21 on 0', 'the operation `keep` takes a number from 1 to 20, but got 21'],
  ['call keep 0 on 0', 'the operation `keep` takes a number from 1 to 20, but got 0'],
  ['call keep on 0', 'the operation `keep` takes a number from 1 to 20, but got none'],
  ['call snapshot 0 on 0', 'the operation `snapshot` takes no number, but got 0'],
])('`%s` is an error, which a recorded run leaves out', (line, message) => {
  const { calls, raft } = adapterWith();
  const { verdict, failure } = run(line, { raft });
  expect([verdict, failure?.message]).toEqual(['broken', message]);
  const planned = run(`${line}; no convergence`, { raft, plan: true });
  expect([planned.verdict, calls]).toEqual(['passed', []]);
  expect(planned.gaps?.map(({ detail }) => detail)).toContain(message);
});

test('a test with `call` is skipped before its first tick if the implementation has no operations', () => {
  for (const options of [{}, { raft: adapterWith(RETURNS, { operations: [] }).raft }]) {
    const { verdict, skipped, ticks } = run('tick 5; when one leader: call keep 1 on 0', options);
    expect([verdict, skipped?.line, ticks]).toEqual(['skipped', 3, 0]);
  }
});

test('`call` on a crashed node fails the test', () => {
  expect(run('crash 0; call snapshot on 0', adapterWith()).verdict).toBe('failed');
});

test('a user’s definition named `call` overrides the statement', () => {
  const text = 'define call $n\n  crash $n\nend\ncluster of 3\ncall 1\ncheck 1.state is down\n';
  expect(runTest(parseFile('test.raft', text).tests[0]).verdict).toBe('passed');
});

test.each<[string, Operate]>([
  ['an error', ({ request }) => ({ returned: [{ request, error: 'not\nnow' }] })],
  ['a refusal', () => ({ refused: 'not\nnow' })],
])('%s ends an operation, and is only noted', (_, operate) => {
  const { verdict, notes } = run('call keep 2 on all', adapterWith(operate));
  expect([verdict, notes]).toEqual([
    'passed',
    ['`keep` has returned an error: not now (n0, tick 0)'],
  ]);
});

slow.test('an operation fails if it has not returned long after the recovery', () => {
  const { verdict, failure } = run('call keep 2 on 1', adapterWith(WAITS));
  expect([verdict, failure?.finding]).toMatchObject([
    'violated',
    { rule: 'operation-hangs', facts: ['keep'] },
  ]);
  expect(failure?.message).toMatchInlineSnapshot(
    `"\`call keep 2\` on n1, from tick 0, does not return"`,
  );
});

test('an operation does not count as hung while faults last, or after its node crashes', () => {
  const untilWrite = adapterWith(WAITS, {}, { returned: [{ request: '1' }] });
  const cut = 'cluster of 1\ndisk 0 full\ncall snapshot on 0\ntick 2000\n';
  expect(runTest(parseFile('test.raft', cut).tests[0], untilWrite).verdict).toBe('passed');
  expect(run('call snapshot on 1; crash 1', adapterWith(WAITS)).verdict).toBe('passed');
});

test.each([
  ['on a removed node', 'elect 0; tick 5; remove 2; tick 20; call snapshot on 2'],
  ['without the final check', 'call snapshot on 2; no convergence'],
])('%s, an operation that never returns gets only a note', (_, lines) => {
  const { verdict, notes } = run(lines, adapterWith(WAITS));
  expect(verdict).toBe('passed');
  expect(notes.filter((note) => note.endsWith('has not returned'))).toHaveLength(1);
});

test('an operation that is still pending after a clean shutdown gets a warning', () => {
  const { verdict, warnings } = run('call snapshot on 1; shut down 1 cleanly', adapterWith(WAITS));
  expect([verdict, warnings?.map(({ rule }) => rule)]).toEqual(['passed', ['open-after-shutdown']]);
});

test('an adapter that hangs in an operation is reported as a stall that names the operation', () => {
  const silent = (create: () => (call: Call) => unknown) => {
    const connection = connectionTo(create);
    const check = <C extends Call>(call: C): C => {
      if (call.call === 'operate') throw new AdapterFailure('silent', 'no answer');
      return call;
    };
    return {
      ...connection,
      call: <C extends Call>(call: C) => connection.call(check(call)),
      callAll: <C extends Call>(calls: readonly C[]) => connection.callAll(calls.map(check)),
    };
  };
  const create = () => {
    const answer = answerer();
    const hello = { failOn: 'act', operations: OPERATIONS };
    return (call: Call) => ({ ...(answer(call) as object), ...(call.call === 'hello' && hello) });
  };
  const { verdict, failure } = run('call snapshot on 1', {
    raft: new Adapter(() => silent(create)),
  });
  expect([verdict, failure?.message]).toEqual([
    'stalled',
    '`call snapshot` on n1 does not return: no answer',
  ]);
});

test.each([
  [{ operations: [{ name: 'a b' }] }, /has an operation "a b"/],
  [{ operations: [{ name: 'a' }, { name: 'A' }] }, /the operation `A` twice/],
  [{ operations: [{ name: 'a', min: 1 }] }, /a `min`, but no `max`/],
  [{ operations: [{ name: 'a', min: 3, max: 2 }] }, /goes from 3 to 2/],
])('an invalid declaration of operations in `hello` is rejected: %j', (hello, message) => {
  expect(() => adapterWith(RETURNS, hello)).toThrow(message);
});
