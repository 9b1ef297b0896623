import { expect, test } from 'vitest';
import { parseFile, type RunOptions, runTest, type TestResult } from '../../dsl/index.ts';
import * as language from '../../dsl/index.ts';
import { RandomRun, Shrinker, specText } from '../../fuzz/index.ts';
import type { FaultModel, TraceEvent } from '../../sim/index.ts';
import { Adapter, connectionTo } from '../../sim/protocol/index.ts';
import { createAdapter } from '../../tools/designs/raft/index.ts';
import { sweep } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';

const TCP: FaultModel = { excludes: ['reordering', 'duplication', 'mixed-options'] };

function libraryWith(model: FaultModel): Adapter {
  return new Adapter(() =>
    connectionTo(() => {
      const answer = createAdapter(['other-messages'], '1');
      return (call) =>
        call.call === 'hello' ? { ...answer(call), failOn: 'act', model } : answer(call);
    }),
  );
}

function run(lines: string, model: FaultModel, options: RunOptions = {}): TestResult {
  const { tests, diagnostics } = parseFile('a.raft', lines.replaceAll('; ', '\n'));
  expect(diagnostics).toEqual([]);
  return runTest(tests[0], { raft: libraryWith(model), trace: true, ...options });
}

/** How many messages between nodes arrived a second time, or after one that was sent later. */
function countOutOfTurn(trace: readonly TraceEvent[] = []): number {
  const newest = new Map<string, number>();
  return trace.filter(({ kind, cause, message }) => {
    if (kind !== 'deliver' || message === null || message.kind.startsWith('client')) return false;
    const link = `${message.from} ${message.to}`;
    const before = newest.get(link) ?? -1;
    newest.set(link, Math.max(before, cause));
    return cause <= before;
  }).length;
}

const LED = 'no convergence; cluster of 3; campaign 0; settle';

test.each([
  'delay 1..9; tick 20',
  'shuffle; client 1 sends a; client 2 sends b; client 3 sends c; tick 6',
  'hold from 0 to 1; tick 4; release; tick 3',
  'pause 1; tick 4; resume 1; tick 3',
])(
  'if the fault model excludes reordering, messages arrive in order and none is lost: %s',
  (lines) => {
    expect(countOutOfTurn(run(`${LED}; ${lines}`, {}).trace)).toBeGreaterThan(0);
    const { verdict, trace = [], notes } = run(`${LED}; ${lines}`, TCP);
    expect([verdict, countOutOfTurn(trace), notes]).toEqual(['passed', 0, []]);
    expect(trace.filter(({ kind }) => kind === 'lose')).toEqual([]);
  },
);

test.each([
  ['duplicate 100%; tick 8', 'duplication'],
  ['reorder 50%; client a b; tick 20', 'reordering'],
  ['delay append-request with entries by 9; client a; tick 14', 'reordering'],
  ['hold append-request with entries; client a; tick 8; release; tick 2', 'reordering'],
])(
  'a fault outside the fault model runs with a note in a user’s test, but skips a test of the suite: %s',
  (lines, fault) => {
    const named = run(`${LED}; ${lines}`, TCP);
    expect(countOutOfTurn(named.trace)).toBeGreaterThan(0);
    expect(named.notes.join()).toContain('outside the library’s model');
    const { verdict, gaps = [] } = run(`${LED}; ${lines}`, TCP, { staysInModel: true });
    expect([verdict, gaps.at(-1)?.code]).toEqual(['skipped', `test/model-${fault}`]);
  },
);

test.each([
  ['cluster of 2', 'skipped'],
  ['cluster of 3; crash 0; set 0.prevote to off', 'skipped'],
  ['cluster of 3; crash all; set all.prevote to off', 'passed'],
])(
  'if the fault model allows only three nodes with equal options, the suite’s test `%s` is %s',
  (lines, verdict) => {
    const model = { ...TCP, clusterSizes: [3] };
    expect(run(`no convergence; ${lines}`, model, { staysInModel: true }).verdict).toBe(verdict);
  },
);

test('the suite does not count held messages as reordering if only the final check releases them', () => {
  const lines =
    'cluster of 3; campaign 0; settle; hold append-request with entries; client a; tick 8';
  const { verdict, trace } = run(lines, TCP, { staysInModel: true });
  expect([verdict, countOutOfTurn(trace)]).toEqual(['passed', 0]);
});

slow.test('the shrinker keeps to the cluster sizes that the fault model allows', () => {
  const sizeAfter = (model: FaultModel) => {
    const text = 'cluster of 3\ncheck 0.term is 9\n';
    const shrinker = new Shrinker(language, text, { raft: libraryWith(model), budgetRuns: 15 });
    while (!shrinker.advance(100));
    return /cluster of (\d)/.exec(shrinker.best.text)?.[1];
  };
  expect([sizeAfter({}), sizeAfter({ clusterSizes: [2, 3] })]).toEqual(['1', '2']);
});

test('random runs use only the fault model’s cluster sizes, and no per-node options if it excludes them', () => {
  const { about } = libraryWith({ ...TCP, clusterSizes: [5, 9] });
  const texts = Array.from({ length: 100 }, (_, seed) =>
    specText({ seed: `${seed}`, profile: 'everything', overrides: {} }, about),
  ).join('');
  expect(new Set(texts.match(/cluster of \d+/g))).toEqual(
    new Set(['cluster of 5', 'cluster of 9']),
  );
  expect(texts).not.toMatch(/^set \d/m);
});

slow.test(
  'random runs keep to the fault model, list the excluded faults as not checked, and replay with the same hash',
  () => {
    const raft = libraryWith(TCP);
    for (let seed = 1; seed <= sweep(60, 2); seed++) {
      const overrides = { ticks: 60, nodes: 3 };
      const spec = { seed: `${seed}`, profile: 'network', overrides } as const;
      const random = new RandomRun(spec, { raft, trace: true });
      while (!random.advance(1000));
      const { verdict, trace, notes, gaps = [], hash } = random.result();
      expect([seed, verdict, countOutOfTurn(trace)]).toEqual([seed, 'passed', 0]);
      expect(notes.join()).not.toContain('model');
      expect(gaps.map(({ code }) => code)).toContain('faults/outside-model');
      expect(runTest(parseFile('plan.raft', random.planText()).tests[0], { raft }).hash).toBe(hash);
    }
  },
);

test.each([
  ['disk 1 slow 5', 'disk-faults'],
  ['crash 1 with torn tail', 'disk-faults'],
  ['after 1 ticks: pause 1; tick 2', 'timing-faults'],
  ['set network.latency to 3', 'timing-faults'],
  ['crash 1', 'crashes'],
  ['client foo', 'clients'],
] as const)('the suite skips `%s` only if the model excludes %s', (lines, fault) => {
  const verdictWith = (model: FaultModel): string =>
    run(`${LED}; ${lines}`, model, { staysInModel: true }).verdict;
  expect([verdictWith({ excludes: [fault] }), verdictWith(TCP)]).toEqual(['skipped', 'passed']);
});

slow.test(
  'if the fault model allows only network faults, random runs inject no others, and send no client command',
  () => {
    const raft = libraryWith({ excludes: ['disk-faults', 'timing-faults', 'crashes', 'clients'] });
    for (let seed = 0; seed < 4; seed += 1) {
      const spec = { seed: `${seed}`, overrides: { ticks: 25, nodes: 3 } } as const;
      const random = new RandomRun({ ...spec, profile: 'everything' }, { raft, trace: true });
      while (!random.advance(1000)) continue;
      const { verdict, trace = [] } = random.result();
      // `disk N works` only ends a fault.
      expect(random.planText()).not.toMatch(
        /^(disk(?! \d+ works$)|crash|pause|clock|client)|^set .*latency/m,
      );
      const asks = trace.map(
        ({ message }) => message?.kind === 'client-request' && message.ask.kind,
      );
      expect(verdict).toBe('passed');
      expect(asks).not.toContain('command');
    }
  },
);
