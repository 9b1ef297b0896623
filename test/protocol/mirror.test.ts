import { expect, test } from 'vitest';
import { parseFile, runTest } from '../../dsl/index.ts';
import { Adapter, type AdapterOutput, type Call, connectionTo } from '../../sim/protocol/index.ts';
import { answerer } from './core-adapter.ts';

type Twist = (answer: AdapterOutput, call: Call) => unknown;

function adapterWith(twist: Twist): Adapter {
  return new Adapter(() =>
    connectionTo(() => {
      const answer = answerer();
      return (call) => twist(answer(call) as AdapterOutput, call);
    }),
  );
}

function run(lines: string, twist: Twist = (answer) => answer) {
  const { tests, diagnostics } = parseFile('a.raft', lines.replaceAll('; ', '\n'));
  expect(diagnostics).toEqual([]);
  return runTest(tests[0], { raft: adapterWith(twist) });
}

const ONE_WRITE = 'cluster of 3; campaign 0; settle; client a; tick 10';

test.each([
  { fixed: { preVote: true } },
  { contract: { firstEntry: 'members', joiners: 'first-members' } },
  { can: ['joint-consensus'] },
  { can: [], options: [], fixed: { jointConsensus: true } },
  { can: ['changes'] },
  { contract: { ids: 'sometimes' } },
])('an inconsistent `hello` with %j is rejected with advice', (part) => {
  expect(() => adapterWith((hello) => ({ ...hello, ...part }))).toThrowErrorMatchingSnapshot();
});

test.each([
  { compact: 1 },
  { entries: [{ index: 2, term: 0, kind: 'no-op' }] },
  { entries: [{ index: 2, term: 1, kind: 'configuration' }] },
])('the invalid write %j fails the run with a message that blames the node', (write) => {
  const { failure } = run(ONE_WRITE, (answer, { call }) =>
    call === 'propose' ? { write } : answer,
  );
  expect(failure?.message).toMatchSnapshot();
});

test('an endless chain of writes fails the run instead of overflowing the stack', () => {
  const { failure } = run(ONE_WRITE, (answer, { call }) =>
    call === 'written' ? { write: {} } : answer,
  );
  expect(failure?.message).toMatchInlineSnapshot(
    `"n0 answers \`written\` with another write 500 times in a row: report each write once"`,
  );
});

test('endless writes that each raise the term are reported as an election loop, not as a repeated write', () => {
  let term = 1;
  const { failure } = run('cluster of 3; campaign 0; tick 10', (answer, { call }) => {
    if (call === 'start') term = 1;
    if (call !== 'written') return answer;
    term += 1;
    const members = { voters: [0, 1, 2] };
    return {
      status: { role: 'candidate', term, vote: 0, leader: -1, commit: 0, members },
      write: {},
    };
  });
  expect(failure?.message).toMatchInlineSnapshot(
    `"n0 answers \`written\` with another write 500 times in a row, and goes from term 1 to 500 while no time passes: look for an election that starts again without waiting for its timeout"`,
  );
});

test('`elect` says that it cannot choose a node that never campaigns', () => {
  const { failure } = run('cluster of 3; elect 1', (answer, call) =>
    call.call === 'tick' ? { ticks: call.count } : answer,
  );
  expect(failure?.why).toMatchInlineSnapshot(`
    [
      "n1 is a follower in term 0",
      "n1 never became a candidate, and \`elect\` waits for that; if a coordinator appoints this library’s leaders, write \`tick until one leader\` instead",
    ]
  `);
});

test('a leadership transfer to the leader itself is passed to the library, which rejects it', () => {
  const calls: string[] = [];
  const { verdict } = run(
    `${ONE_WRITE}; expect error leads-already: transfer leadership to 0`,
    (answer, { call }) => {
      calls.push(call);
      return answer;
    },
  );
  expect(verdict).toBe('passed');
  expect(calls).toContain('transfer');
});

test('two attempts of a read that arrive in one tick are both answered', () => {
  const lines =
    'cluster of 1; campaign 0; tick 5; hold client-request; client 1 reads x; tick 30; release; tick 300';
  expect(run(lines).failure?.message).toBeUndefined();
});

test('lease reads are exempt after a forced campaign has broken the lease', () => {
  const lines =
    'cluster of 3 with leases on; campaign 0; tick 10; cut 0 <-> {1 2}; campaign 1 by force; settle; client 1 writes x = 1 to 1; settle; client 2 reads x by lease from 0; settle';
  const { verdict, notes } = run(lines);
  expect(verdict).toBe('passed');
  expect(notes.join()).toMatchInlineSnapshot(
    `"some lease reads are not checked: the scenario kept n1 from waiting for its leader (tick 10)"`,
  );
});

test.each([
  [1, 'read-outlives-leader'],
  [3, undefined],
])(
  'a deposed leader’s pending read is a violation only if its ReadIndex is stale: index %i gives %s',
  (index, rule) => {
    const lines =
      'cluster of 3; campaign 0; settle; isolate 0; campaign 1 by force; settle; client 1 writes x = 1 to 1; settle; ' +
      'allow error not-leader: client 2 reads x from 0 without redirects; heal 0; tick 5; campaign 0 by force; settle';
    let request: string | undefined;
    const { failure } = run(lines, (answer, call) => {
      if (call.call === 'read') request = call.request;
      if (call.call === 'step') return { ...answer, failed: undefined };
      if (call.call !== 'campaign' || request === undefined) return answer;
      return { ...answer, reads: [{ request, index }] };
    });
    expect(request).toBeDefined();
    expect(failure?.finding?.rule ?? failure?.message).toBe(rule);
  },
);

test('a snapshot does not hold a library to the assertions of the built-in Raft', () => {
  // KRaft's pre-candidates remember their last leader, which those of the built-in Raft must forget.
  const { verdict, failure } = run(
    `${ONE_WRITE}; isolate 1; campaign 1; check 1.state is pre-candidate; compact 1; check 1.snapshotIndex > 0`,
    (answer) =>
      answer.status?.role === 'pre-candidate'
        ? { ...answer, status: { ...answer.status, leader: 0 } }
        : answer,
  );
  expect(verdict, failure?.message).toBe('passed');
});
