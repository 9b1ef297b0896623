// The result of a run whose adapter panics, hangs or answers wrongly, and the calls that an adapter
// gets.

import { expect, test } from 'vitest';
import { parseFile, runTest, type TestResult, TestRun } from '../../dsl/index.ts';
import { RandomRun } from '../../fuzz/index.ts';
import { Adapter, AdapterFailure, type Call, connectionTo } from '../../sim/protocol/index.ts';
import type { Raft, RaftFactory } from '../../sim/index.ts';
import { createAdapter } from '../../tools/kits/javascript-adapter.ts';
import { sweep } from '../setup/sweep.ts';
import { long } from '../setup/tier.ts';

const HELLO = {
  protocol: 5,
  name: 'still',
  version: '1',
  failOn: 'convention',
  can: ['campaign', 'snapshots'],
  options: [],
};
const STATUS = { role: 'follower', term: 0, vote: -1, leader: -1, commit: 0 };

/** An implementation in which nothing ever happens, but for what `answer` returns. */
function still(answer: (call: Call) => unknown): () => (call: Call) => unknown {
  return () => (call) => {
    if (call.call === 'hello') return HELLO;
    if (call.call === 'start') return { status: STATUS, ...(answer(call) as object) };
    return answer(call) ?? (call.call === 'tick' ? { ticks: call.count } : {});
  };
}

function run(adapter: Adapter, text: string): TestResult {
  const { tests, diagnostics } = parseFile('test.raft', `${text}\nno convergence\n`);
  expect(diagnostics).toEqual([]);
  const [found] = tests;
  if (found === undefined) throw new Error('there is no test');
  return runTest(found, { raft: adapter });
}

const adapterOf = (answer: (call: Call) => unknown): Adapter =>
  new Adapter(() => connectionTo(still(answer)));

test('a panic is a violation at the current statement, and does not affect the next run', () => {
  const adapter = adapterOf(({ call }) => (call === 'campaign' ? { panic: 'index 3' } : undefined));
  const { verdict, failure, ticks } = run(adapter, 'cluster of 3\ntick 5\ncampaign 1\ntick 9');
  expect({ verdict, ticks }).toEqual({ verdict: 'violated', ticks: 5 });
  expect(failure).toMatchObject({
    message: 'n1 panics: index 3',
    statement: 'campaign 1',
    property: { name: 'assertion' },
  });
  expect(run(adapter, 'cluster of 3\ntick 9').verdict).toBe('passed');
});

test('an adapter’s exception, unknown field or answer for the wrong node fails the run with its own message', () => {
  const messageOf = (answer: (call: Call) => unknown): string | undefined =>
    run(adapterOf(answer), 'cluster of 1\ntick 9').failure?.message;
  const thrown = messageOf(({ call }) => {
    if (call === 'tick') throw new Error('no such log');
  });
  expect(thrown).toMatchInlineSnapshot(`"the adapter throws an error: no such log"`);
  expect(
    messageOf(({ call }) => (call === 'start' ? { speed: 9 } : undefined)),
  ).toMatchInlineSnapshot(
    `"the adapter’s answer to \`start\` has a field \`speed\`, which the protocol does not have"`,
  );
  expect(
    messageOf(({ call }) => (call === 'tick' ? { ticks: 1, outputs: [{ node: 7 }] } : undefined)),
  ).toMatchInlineSnapshot(`"the adapter answered \`tick\` for node 7, which was not asked"`);
});

/** n0 takes a snapshot of two entries, and n1 gets it together with entries to apply. */
function installing(change: (data: string) => string, ...indexes: readonly number[]): TestResult {
  const entries = [1, 2].map((index) => ({ index, term: 1, kind: 'no-op' }));
  const committed = entries.filter(({ index }) => indexes.includes(index));
  const status = { role: 'follower', term: 1, vote: -1, leader: -1, commit: 2 };
  const members = { voters: [0], learners: [1] };
  const leads = { ...status, role: 'leader', vote: 0, leader: 0 };
  let data = '';
  let campaigns = 0;
  const adapter = adapterOf((call) => {
    if (call.call === 'start') campaigns = 0;
    if (call.call === 'snapshot') ({ data } = call.snapshot);
    if (call.call === 'propose') return { status: leads, committed: entries };
    if (call.call !== 'campaign') return undefined;
    campaigns += 1;
    if (campaigns === 1) return { status: { ...leads, commit: 0 }, write: { entries } };
    const snapshot = { index: 2, term: 1, members, data: change(data) };
    return { status, write: { snapshot }, committed };
  });
  return run(
    adapter,
    'plan\ncluster of 1 with 1 learners\ncampaign 0\nclient 1 sends a to 0\nsettle\nsnapshot 0\ncampaign 1',
  );
}

test('committed entries are applied before a snapshot in the same answer that covers them', () => {
  const asGiven = (data: string): string => data;
  expect(installing(asGiven, 1, 2).verdict).toBe('passed');
  expect(installing(asGiven, 2).failure?.property?.name).toBe('commit and applied monotonicity');
});

test('an implementation that behaves differently in a rerun is reported as not deterministic', () => {
  let term = 0;
  const adapter = adapterOf(({ call }) => {
    if (call !== 'campaign') return undefined;
    term += 1;
    return { status: { role: 'follower', term, vote: -1, leader: -1, commit: 0 } };
  });
  expect(
    run(adapter, 'cluster of 3\ncampaign 1\ncheck 1.state is leader').failure?.message,
  ).toMatchInlineSnapshot(
    `"two runs of the same test differ: still 1, or its adapter, is not deterministic"`,
  );
});

test('installing a snapshot whose data was altered fails the run', () => {
  expect(installing((data) => data.slice(0, -1), 1, 2).failure?.message).toMatchInlineSnapshot(
    `"n1 loads a snapshot up to entry 2 with content that no node took there"`,
  );
});

test('a test is skipped if the adapter rejects `start`', () => {
  const adapter = adapterOf(({ call }) => (call === 'start' ? { refused: 'too few' } : undefined));
  const { verdict, skipped } = run(adapter, 'test "one"\ncluster of 1');
  expect({ verdict, skipped }).toEqual({
    verdict: 'skipped',
    skipped: { reason: 'too few', line: 2 },
  });
});

test('a recorded run is skipped for an unmet `needs` line, but not for an unsupported statement', () => {
  const adapter = adapterOf(() => undefined);
  const plan = 'plan\ncluster of 1\nremove 0\ntick 1';
  expect(run(adapter, plan).verdict).toBe('passed');
  const skipped = run(adapter, `needs changes\n${plan}`).skipped;
  expect(skipped?.line).toBe(1);
  expect(skipped?.reason).toMatchInlineSnapshot(
    `"it cannot make membership changes (to declare it: \`changes\` in \`can\`)"`,
  );
});

test('a starting node uses the configuration that it reports as committed', () => {
  const members = { voters: [0] };
  const committed = [{ index: 1, term: 1, kind: 'configuration', members }];
  const adapter = adapterOf(({ call }) =>
    call === 'start' ? { write: { entries: committed }, committed } : undefined,
  );
  expect(run(adapter, 'cluster of 2\ncheck all.config is {0}').verdict).toBe('passed');
});

/** An adapter that does not answer the ninth tick of some of its processes. */
function silentIn(processes: readonly number[]): Adapter {
  let opened = 0;
  return new Adapter(() => {
    const connection = connectionTo(still(() => undefined));
    const isSilent = processes.includes((opened += 1));
    let ticks = 0;
    return {
      ...connection,
      callAll(calls) {
        ticks += 1;
        if (ticks !== 9 || !isSilent) return connection.callAll(calls);
        throw new AdapterFailure('silent', 'x did not answer within 30 seconds');
      },
    };
  });
}

test('an adapter’s timeout is retried in a new process, and a repeated one is a stall, not a violation', () => {
  const text = 'cluster of 3\ntick 20';
  const undisturbed = run(silentIn([]), text);
  expect(undisturbed.verdict).toBe('passed');
  expect(run(silentIn([1]), text)).toEqual(undisturbed);
  const { verdict, failure } = run(silentIn([1, 2, 3, 4]), text);
  expect(verdict).toBe('stalled');
  expect(failure).toMatchObject({ message: 'x did not answer within 30 seconds' });
  expect(failure?.property).toBeUndefined();
});

/** An adapter whose nodes become candidates with their eighth tick. */
function restless(): (call: Call) => unknown {
  const ticks = new Map<number, number>();
  const status = { role: 'candidate', term: 1, vote: -1, leader: -1, commit: 0 };
  return still((call) => {
    if (call.call === 'start') ticks.set(call.node, 0);
    if (call.call !== 'tick') return undefined;
    const outputs = call.nodes.flatMap((node) => {
      const count = (ticks.get(node) ?? NaN) + call.count;
      ticks.set(node, count);
      return count === 8 ? [{ node, status }] : [];
    });
    return { ticks: call.count, outputs };
  })();
}

test('two runs can be interleaved on one adapter without affecting each other', () => {
  const adapter = new Adapter(() => connectionTo(restless));
  const [found] = parseFile('test.raft', 'cluster of 2\ntick 12\nno convergence\n').tests;
  if (found === undefined) throw new Error('there is no test');
  const runs = ['a', 'b'].map((seed) => new TestRun(found, { raft: adapter, seed, trace: true }));
  for (let tick = 0; tick < 12; tick += 1) runs.forEach((each) => each.advance(1));
  for (const each of runs) {
    while (!each.advance(1)) continue;
    const campaigns = each.takeEvents().filter(({ change }) => change?.kind === 'role');
    expect(campaigns.map(({ tick, node }) => [tick, node])).toEqual([
      [8, 0],
      [8, 1],
    ]);
  }
});

test('the look-ahead delivers a duplicated message exactly twice', () => {
  // A copy of the node gets everything once more, under another number.
  const requests = new Map<number, number>();
  const adapter = adapterOf((call) => {
    if (call.call === 'campaign') {
      return { messages: [{ kind: 'pre-vote-request', to: 1, term: 0, body: 'vote' }] };
    }
    if (call.call !== 'step' || call.body !== 'vote') return undefined;
    requests.set(call.node, (requests.get(call.node) ?? 0) + 1);
    return { messages: [{ kind: 'pre-vote-response', to: 0, term: 0, body: 'no' }] };
  });
  run(adapter, 'plan\ncluster of 2\nduplicate 100%\nhold\ncampaign 0\ntick 4\nrelease\nsettle');
  expect(new Set(requests.values())).toEqual(new Set([2]));
});

/** The same implementation in a world that never looks ahead. */
function withoutLookAhead(factory: RaftFactory): RaftFactory {
  const begin = (): Raft =>
    new Proxy(factory.begin(), {
      get(raft, key) {
        const value: unknown = Reflect.get(raft, key);
        if (key === 'workAhead') return null;
        return typeof value === 'function' ? (value.bind(raft) as unknown) : value;
      },
    });
  return { about: factory.about, begin, end: () => factory.end() };
}

long.test('sending adapter calls ahead of time changes no hash of a random run', () => {
  const hashOf = (seed: string, raft: RaftFactory): string => {
    const spec = { seed, profile: 'everything', overrides: { nodes: 5 } } as const;
    const run = new RandomRun(spec, { raft });
    while (!run.advance(1000)) continue;
    return run.result().hash;
  };
  const adapter = new Adapter(() => connectionTo(createAdapter));
  const seeds = Array.from({ length: sweep(20, 4) }, (_, index) => `ahead ${index}`);
  const expected = seeds.map((seed) => hashOf(seed, withoutLookAhead(adapter)));
  expect(seeds.map((seed) => hashOf(seed, adapter))).toEqual(expected);
});

test('a traced run sends no speculative `written` calls, whose log lines would be lost', () => {
  const needlessIn = (trace: boolean): number => {
    let needless = 0;
    const create = () => {
      const answer = createAdapter();
      const writing = new Set<number>();
      return (call: Call) => {
        if (call.call === 'written' && !writing.delete(call.node)) needless += 1;
        const output = answer(call) as {
          write?: object;
          outputs?: { node: number; write?: object }[];
        };
        if ('node' in call && output.write !== undefined) writing.add(call.node);
        for (const { node, write } of output.outputs ?? [])
          if (write !== undefined) writing.add(node);
        return output;
      };
    };
    const [one] = parseFile('a.raft', 'cluster of 3\nelect 0\nclient a\ntick 30\n').tests;
    runTest(one, { raft: new Adapter(() => connectionTo(create)), trace });
    return needless;
  };
  expect(needlessIn(false)).toBeGreaterThan(0);
  expect(needlessIn(true)).toBe(0);
});

test('a retried read keeps its request id only while it is unconfirmed', () => {
  const names: string[] = [];
  const status = { role: 'leader', term: 1, vote: 0, leader: 0, commit: 0 };
  const answer = (call: Call): unknown => {
    if (call.call === 'hello') return { ...HELLO, can: ['reads'] };
    if (call.call === 'tick') return { ticks: call.count };
    if (call.call === 'start') return { status };
    if (call.call !== 'read') return {};
    names.push(call.request);
    return names.length > 1 ? { reads: [{ request: call.request, index: 0 }] } : {};
  };
  const adapter = new Adapter(() => connectionTo(() => answer));
  const again = 'client 1 retries\ntick 2\n';
  const read = 'client 1 reads x from 0 without redirects\ntick 2\n';
  const { verdict, failure } = run(
    adapter,
    `cluster of 1\ntick 1\n${read}retry reads on 0\ntick 2\n${again}crash 0\nrestart 0\ntick 30\n${again}`,
  );
  expect({ verdict, message: failure?.message }).toEqual({ verdict: 'passed' });
  expect(names).toEqual(['0.1.1', '0.1.1', '0.1.2', '0.2.1']);
});
