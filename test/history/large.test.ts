// Large histories of an atomic register are accepted, but not with one impossible answer.

import { describe, expect, test } from 'vitest';
import {
  checkHistory,
  type HistoryOperation,
  readHistory,
  windowSentence,
} from '../../sim/linearizability/index.ts';
import {
  ETCD_LIKE,
  generateHistory,
  type HistoryShape,
  jsonLines,
  WORKLOADS,
} from '../../tools/bench/history-generator.ts';
import { slow } from '../setup/tier.ts';
import { hasOrder } from './brute-force.ts';
import { sweep } from '../setup/sweep.ts';

function historyOf(seed: string, over: Partial<HistoryShape> = {}): HistoryOperation[] {
  const read = readHistory(jsonLines(generateHistory(seed, { ...ETCD_LIKE, ...over })));
  if (!read.ok) throw new Error(read.message);
  return [...read.operations];
}

const SEEDS = Array.from({ length: sweep(40, 2) }, (_, seed) => String(seed));

describe('a generated history of an atomic register is linearizable', () => {
  slow.test.each([
    ['as etcd', {}],
    ['with 20 processes', { processes: 20, operations: 400 }],
    ['with every third unknown', { unknownPercent: 33, processes: 8 }],
    ['with values that do not repeat', { values: 'unique', operations: 600, processes: 12 }],
    ['with two values', { values: 2, operations: 600 }],
  ] satisfies [string, Partial<HistoryShape>][])('%s', (_, over) => {
    for (const seed of SEEDS) {
      const all = historyOf(seed, over);
      expect(checkHistory(all), `seed ${seed}`).toMatchObject({ verdict: 'linearizable' });
      // The same if a failed cas counts as a mismatch, which is its only reason to fail here.
      const telling = all.map((each): HistoryOperation =>
        each.outcome === 'fail' ? { ...each, outcome: 'mismatch' } : each,
      );
      expect(checkHistory(telling), `seed ${seed}`).toMatchObject({ verdict: 'linearizable' });
    }
  });

  test('with thousands of operations, in fewer than ten search steps per operation', () => {
    const all = historyOf('large', {
      operations: sweep(100_000, 2_000),
      values: 'unique',
      unknownPercent: 0,
    });
    const { verdict, steps } = checkHistory(all);
    expect(verdict).toBe('linearizable');
    expect(steps).toBeLessThan(10 * all.length);
  });
});

describe.each(Object.entries(WORKLOADS).slice(1))(
  'a generated history of a store with %s',
  (_, workload) => {
    slow.test.each([
      { operations: sweep(2000, 400), unknownPercent: 2 },
      { processes: 12, unknownPercent: 0 },
    ])('is found linearizable within 200 search steps per operation: %j', (over) => {
      const all = historyOf('store', { ...workload, ...over });
      expect(checkHistory(all, 200 * all.length).verdict).toBe('linearizable');
    });

    test('is not linearizable if half of its reads are stale', () => {
      expect(checkHistory(historyOf('store', { ...workload, stalePercent: 50 })).verdict).toBe(
        'violated',
      );
    });
  },
);

/** An answered read that is not among the first. */
function someRead(all: readonly HistoryOperation[]): HistoryOperation {
  return all.filter(({ call, outcome }) => call.kind === 'read' && outcome === 'ok').at(-3)!;
}

describe('a linearizable history becomes a violation if one read returns', () => {
  test.each(SEEDS)('a value that was never written, seed %s', (seed) => {
    const all = historyOf(seed);
    const read = someRead(all);
    const altered = { ...read, result: 'never' };
    const { verdict, window } = checkHistory(all.map((each) => (each === read ? altered : each)));
    expect(verdict).toBe('violated');
    expect(window).toMatchObject({ culprit: altered, operations: [altered], start: 'nil' });
    expect(windowSentence(window!).replace(/\d+/, '<number>')).toMatchInlineSnapshot(
      `"process <number> read the register = never, but no operation wrote never"`,
    );
  });

  test.each(SEEDS)('a value that was overwritten, seed %s', (seed) => {
    const all = historyOf(seed, { values: 'unique' });
    const read = someRead(all);
    const writes = all.filter(
      ({ call, outcome, returnedAt }) =>
        call.kind === 'write' && outcome === 'ok' && returnedAt < read.invokedAt,
    );
    const newer = writes.at(-1)!;
    const older = writes.filter(({ returnedAt }) => returnedAt < newer.invokedAt).at(-1)!;
    if (older.call.kind !== 'write') throw new Error('unreachable');
    const altered = { ...read, result: older.call.value };
    const { verdict, window } = checkHistory(all.map((each) => (each === read ? altered : each)));
    expect(verdict).toBe('violated');
    expect(window?.operations.length).toBe(2);
    expect(hasOrder(window!.operations, [null, older.call.value, 'other'])).toBe(false);
  });
});

test('stale reads are found in most generated etcd-like histories', () => {
  const verdicts = SEEDS.map((seed) => checkHistory(historyOf(seed, { stalePercent: 20 })).verdict);
  expect(verdicts.filter((verdict) => verdict === 'violated').length).toBeGreaterThan(
    0.75 * SEEDS.length,
  );
});

describe('the linearizability checker’s step budget', () => {
  const all = historyOf('budget', { operations: 400 });

  test('ends the search with the verdict `unknown` when it runs out', () => {
    const { steps } = checkHistory(all);
    expect(checkHistory(all, steps)).toMatchObject({ verdict: 'linearizable', steps });
    const half = checkHistory(all, steps >> 1);
    expect(half.verdict).toBe('unknown');
    expect(half.window).toBeUndefined();
    expect(half.steps).toBeLessThan(steps);
  });

  test('is shared by all keys, starting with the smallest', () => {
    const { steps } = checkHistory(all);
    const read = { ...someRead(all), key: 'small', result: 'never', invokedAt: 1, returnedAt: 2 };
    const both = [...all.map((each) => ({ ...each, key: 'large' })), read];
    expect(checkHistory(both, 10)).toMatchObject({ verdict: 'violated', keys: 2 });
    const fine = [...both.slice(0, -1), { ...read, result: null }];
    expect(checkHistory(fine, steps - 1)).toMatchObject({ verdict: 'unknown' });
  });
});
