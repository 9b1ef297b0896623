// Pauses of goroutines, on an adapter whose goroutines exist only in its answers.

import { expect, test } from 'vitest';
import { parseFile, runTest, type TestResult } from '../../dsl/index.ts';
import { pauseScenario, RandomRun } from '../../fuzz/index.ts';
import type { EditionName } from '../../sim/index.ts';
import { Adapter, type AdapterOutput, type Call, connectionTo } from '../../sim/protocol/index.ts';
import { createAdapter } from '../../tools/kits/javascript-adapter.ts';
import { slow } from '../setup/tier.ts';

const PLACES = [
  { name: 'Start/1', where: 'raft.go:70' },
  { name: 'Start/2', where: 'raft.go:76' },
  { name: 'applier/1', where: 'raft.go:150' },
];

/** The small Raft of the kit for JavaScript. With `pausesStart`, each proposal waits for ever. */
function adapterWith(hello: object = { places: PLACES }, pausesStart = false) {
  const calls: string[] = [];
  const create = () => {
    const answer = createAdapter();
    return (call: Call): unknown => {
      if (call.call === 'hello') return { ...(answer(call) as object), ...hello };
      if (call.call === 'pause') return (calls.push(`${call.goroutines} ${call.place}`), {});
      if (call.call === 'start' && call.pauses) calls.push(`start ${call.pauses[0].place}`);
      if (call.call !== 'propose' || !pausesStart) return answer(call);
      const paused = [{ place: 'Start/1', where: 'raft.go:70 in Start', waits: true }];
      return { paused } satisfies AdapterOutput;
    };
  };
  return { calls, raft: new Adapter(() => ({ ...connectionTo(create), received: 0 })) };
}

function run(lines: string, raft?: Adapter, header = ''): TestResult {
  const text = `${header}cluster of 3\n${lines.replaceAll('; ', '\n')}\n`;
  return runTest(parseFile('test.raft', text).tests[0], { ...(raft && { raft }), trace: true });
}

const PAUSE = 'pause goroutines at "Start/1" on 0';

test.each([
  ['after its time', `${PAUSE} for 2; tick 3; no convergence`, ['all Start/1', 'none Start/1']],
  ['with the other faults', `${PAUSE}; calm; no convergence`, ['all Start/1', 'none Start/1']],
  [
    'in the final recovery',
    'pause next goroutine at "Start/2" on 1',
    ['next Start/2', 'none Start/2'],
  ],
  [
    'not at a crash',
    `${PAUSE}; crash 0; restart 0; no convergence`,
    ['all Start/1', 'start Start/1'],
  ],
  [
    'not while its node is frozen',
    `${PAUSE} for 2; pause 0; tick 3; no convergence`,
    ['all Start/1'],
  ],
  [
    'once its node thaws',
    `${PAUSE} for 2; pause 0; tick 3; resume 0; no convergence`,
    ['all Start/1', 'none Start/1'],
  ],
])('a pause of goroutines ends %s', (_, lines, expected) => {
  const { calls, raft } = adapterWith();
  expect(run(lines, raft).verdict).toBe('passed');
  // The final check repeats the calls of a node in order to copy it.
  expect([...new Set(calls)]).toEqual(expected);
});

test('`pause goroutines` skips the test if the adapter declares no `places` to pause at', () => {
  const { calls, raft } = adapterWith({});
  expect([run(PAUSE, raft).verdict, run(PAUSE).verdict, calls]).toEqual(['skipped', 'skipped', []]);
});

test('with `if possible`, a pause does nothing unless the adapter has its place', () => {
  const { calls, raft } = adapterWith();
  const unknown = 'pause goroutines at "go" on 0 for 2 if possible';
  expect(run(unknown).verdict).toBe('passed');
  expect(run(unknown, raft).verdict).toBe('passed');
  expect(run(unknown, raft).gaps?.map(({ code }) => code)).toContain('state/no-such-place');
  expect(calls).toEqual([]);
  run(`${PAUSE} if possible`, raft);
  expect(calls).toContain('all Start/1');
});

test.each([
  ['Start/3', '"Start/1" (raft.go:70), "Start/2" (raft.go:76)'],
  ['aplier', '"applier/1" (raft.go:150)'],
  ['raft.go:77', '"Start/2" (raft.go:76), "Start/1" (raft.go:70), "applier/1" (raft.go:150)'],
])(
  'pausing at the unknown place %s is an error that lists the closest matches',
  (place, nearest) => {
    const { verdict, failure } = run(`pause goroutines at "${place}" on 0`, adapterWith().raft);
    expect([verdict, failure?.expected.split('the nearest are ')[1]]).toEqual(['broken', nearest]);
  },
);

test('pausing at an unknown place is ignored in a saved failing run', () => {
  const { calls, raft } = adapterWith();
  const header = 'edition 0.8  # saved by Whitewater 0.8.0, checksum 0\n';
  expect([run('pause goroutines at "gone/1" on 0', raft, header).verdict, calls]).toEqual([
    'passed',
    [],
  ]);
});

test('a command that waits in a paused goroutine is not reported as unanswered', () => {
  const lines = `elect 0; tick 5; ${PAUSE}; client 1 sends a to 0; tick 60; no convergence`;
  const { verdict, warnings = [], trace = [] } = run(lines, adapterWith(undefined, true).raft);
  expect([verdict, warnings]).toEqual(['passed', []]);
  expect(trace.find(({ change }) => change?.kind === 'goroutine')).toMatchObject({ node: 0 });
});

slow.test('random runs pause goroutines only from edition 0.8 on, and only with places', () => {
  const pauses = (edition: EditionName, hello?: object): boolean => {
    const { calls, raft } = adapterWith(hello);
    for (const seed of '123456') {
      const spec = { seed, edition, profile: 'everything', overrides: { ticks: 40 } } as const;
      const random = new RandomRun(spec, { raft });
      while (!random.advance(1000)) continue;
    }
    return calls.length > 0;
  };
  expect(pauses('0.8')).toBe(true);
  expect(pauses('0.7')).toBe(false);
  expect(pauses('0.8', {})).toBe(false);
});

slow.test('generated pause scenarios parse, and the first four cover all 23 places', () => {
  const places = Array.from({ length: 23 }, (_, at) => ({ name: `f/${at + 1}`, where: 'f.go:1' }));
  const { about } = adapterWith({ places }).raft;
  const texts = Array.from({ length: 40 }, (_, index) => pauseScenario('1', index, about));
  const mistakes = texts.flatMap((text) => parseFile('test.raft', text).diagnostics);
  expect(mistakes.filter(({ severity }) => severity === 'error')).toEqual([]);
  expect(
    new Set(
      texts
        .slice(0, 4)
        .join('')
        .match(/"f\/\d+"/g),
    ).size,
  ).toBe(23);
});

/** Its nodes answer a command with a write and a request of term 1 whatever their role, as a late `Start` would. */
function adapterWithLateStart(): Adapter {
  const request = { kind: 'append-request', to: 2, term: 1, index: 0, logTerm: 0, entries: 0 };
  const create = () => {
    const answer = createAdapter();
    return (call: Call): unknown => {
      if (call.call === 'hello')
        return { ...(answer(call) as object), model: { excludes: ['disk-faults'] } };
      if (call.call !== 'propose') return answer(call);
      return {
        write: { entries: [] },
        messages: [{ ...request, commit: 0, body: {} }],
      };
    };
  };
  return new Adapter(() => ({ ...connectionTo(create), received: 0 }));
}

test.each([
  ['two-leaders', 'append-request'],
  ['too-few-votes', 'vote-response'],
])(
  'a follower that sends AppendEntries violates %s, with the fact `sender-does-not-lead`',
  (rule, held) => {
    const lines = `hold ${held}; nominate 1; tick 4; client 1 sends late to 0; tick 3`;
    const { failure } = run(lines, adapterWithLateStart());
    expect(failure?.finding).toMatchObject({ rule, facts: ['sender-does-not-lead'] });
  },
);
