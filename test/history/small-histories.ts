// Compares the checker with a slow one that tries every order, on small random histories.

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  checkHistory,
  type HistoryOperation,
  windowLines,
  windowSentence,
} from '../../sim/linearizability/index.ts';
import { findWindowWithoutSearch, isViolatedNear } from '../../sim/linearizability/window.ts';
import { storeHistory } from './store-histories.ts';
import { hasOrder, operation } from './brute-force.ts';

const value = fc.constantFrom(null, '1', '2', '3');
const call: fc.Arbitrary<HistoryOperation['call']> = fc.oneof(
  { weight: 3, arbitrary: fc.constant({ kind: 'read' as const }) },
  { weight: 3, arbitrary: fc.record({ kind: fc.constant('write' as const), value }) },
  {
    weight: 2,
    arbitrary: fc.record({ kind: fc.constant('cas' as const), from: value, to: value }),
  },
);
const one = fc.record({
  call,
  invokedAt: fc.nat(12),
  length: fc.nat(6),
  outcome: fc.constantFrom<HistoryOperation['outcome']>(
    'ok',
    'ok',
    'ok',
    'unknown',
    'fail',
    'mismatch',
  ),
  result: value,
  stale: fc.nat(9).map((draw) => draw === 0),
});

/** Histories with a limited number of operations, by any processes at any times. */
const history = (most: number): fc.Arbitrary<HistoryOperation[]> =>
  fc.array(one, { maxLength: most }).map((rows) =>
    rows.map(({ length, ...row }, process) => {
      const outcome = row.outcome === 'mismatch' && row.call.kind !== 'cas' ? 'ok' : row.outcome;
      const result = row.call.kind === 'read' ? row.result : null;
      return operation({ ...row, process, outcome, result, returnedAt: row.invokedAt + length });
    }),
  );

/** The history up to a return, with or without it. Operations that return later are still open. */
function until(
  all: readonly HistoryOperation[],
  end: number,
  including: boolean,
): HistoryOperation[] {
  return all
    .filter(({ invokedAt }) => invokedAt <= end)
    .map((each) => {
      const returned = including ? each.returnedAt <= end : each.returnedAt < end;
      return returned ? each : { ...each, outcome: each.outcome === 'fail' ? 'fail' : 'unknown' };
    });
}

/** Adds the tests, with `runs` histories each. */
export function testSmallHistories(runs: number): void {
  describe('on random small histories', () => {
    test('the checker agrees with a brute-force search over all orders', async () => {
      await fc.assert(
        fc.property(history(6), (all) => {
          expect(checkHistory(all).verdict).toBe(hasOrder(all) ? 'linearizable' : 'violated');
        }),
        { numRuns: runs, seed: 1 },
      );
    });

    test('the reported operations are not linearizable, but the history is until the blamed operation returns', async () => {
      await fc.assert(
        fc.property(history(7), (all) => {
          const { window } = checkHistory(all);
          if (window === undefined) return;
          const end = window.culprit.returnedAt;
          const starts = window.start === 'nil' ? [null] : [null, '1', '2', '3', 'other'];
          expect(window.minimal).toBe(true);
          expect(window.operations).toContain(window.culprit);
          expect(hasOrder(until(window.operations, end, true), starts)).toBe(false);
          expect(hasOrder(until(all, end, false))).toBe(true);
          // A free value may be written by any process at any time.
          const written = window.free.flatMap((value) =>
            [1, 2].map(() =>
              operation({ call: { kind: 'write', value }, outcome: 'unknown', invokedAt: -1 }),
            ),
          );
          expect(hasOrder([...written, ...until(window.operations, end, true)], starts)).toBe(
            false,
          );
          expect(windowSentence(window)).toMatch(/^process \d/);
        }),
        { numRuns: runs, seed: 2 },
      );
    });

    test('the checker agrees with brute force also with deletes, appends, versions and revisions', () => {
      let violated = 0;
      for (let seed = 0; seed < 4 * runs; seed++) {
        const all = storeHistory(seed);
        const { verdict, window } = checkHistory(all);
        expect(verdict, `seed ${seed}`).toBe(hasOrder(all) ? 'linearizable' : 'violated');
        if (window === undefined) {
          // The shortcuts are rarely asked about a correct history, so ask them here.
          const blamed = all.filter(
            (each) =>
              each.outcome === 'ok' &&
              (findWindowWithoutSearch(all, each, 'nil') ??
                isViolatedNear(all, each, { left: 10_000 })),
          );
          expect(blamed, `seed ${seed}`).toEqual([]);
          continue;
        }
        violated += 1;
        expect(hasOrder(window.operations), `seed ${seed}`).toBe(false);
        expect([windowSentence(window), ...windowLines(window)].join()).not.toContain('undefined');
      }
      expect(violated).toBeGreaterThan(runs / 2);
      expect(violated).toBeLessThan(3 * runs);
    });

    test('a history of two keys is linearizable exactly if each key’s history is', async () => {
      await fc.assert(
        fc.property(history(5), history(5), (a, b) => {
          const named = [
            ...a.map((each) => ({ ...each, key: 'a' })),
            ...b.map((each) => ({ ...each, key: 'b' })),
          ];
          const both = hasOrder(a) && hasOrder(b);
          expect(checkHistory(named).verdict).toBe(both ? 'linearizable' : 'violated');
        }),
        { numRuns: runs, seed: 3 },
      );
    });
  });
}
