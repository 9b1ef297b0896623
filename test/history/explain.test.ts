// The explanation of a violation for people, exactly as printed.

import { describe, expect, test } from 'vitest';
import {
  checkHistory,
  type HistoryOperation,
  windowLines,
  windowSentence,
} from '../../sim/linearizability/index.ts';
import { operation } from './brute-force.ts';

/**
 * Operations in short: process, action, start and end. Actions are `w4`, `r4` or `c4>5`, followed
 * by `?` if unknown, `!` if failed, or `~` for a mismatch.
 */
function history(...rows: string[]): HistoryOperation[] {
  return rows.map((row) => {
    const [process, what, from, to] = row.split(' ');
    const [, f, value, mark] = /^(.)([^?!~]*)([?!~]?)$/.exec(what)!;
    const [first, second] = value.split('>').map((each) => (each === 'nil' ? null : each));
    const call = {
      r: { kind: 'read' as const },
      w: { kind: 'write' as const, value: first },
      c: { kind: 'cas' as const, from: first, to: second ?? null },
    }[f as 'r' | 'w' | 'c'];
    return operation({
      process,
      key: 'x',
      call,
      invokedAt: Number(from),
      result: f === 'r' ? first : null,
      ...(to === undefined ? {} : { returnedAt: Number(to) }),
      outcome: ({ '?': 'unknown', '!': 'fail', '~': 'mismatch' } as const)[mark as '?'] ?? 'ok',
    });
  });
}

describe('the one-sentence explanation of a linearizability violation', () => {
  test.each([
    'c1 r4 1 2',
    'c1 w4! 1 2, c2 r4 3 4',
    'c2 r4 1 2, c1 w4 3 4',
    'c1 w4 1 2, c1 w5 3 4, c2 r4 5 6',
    'c1 w4 1 2, c1 w5? 3, c2 r5 5 6, c3 r4 7 8',
    'c1 w4 1 2, c2 c4>5 3 4, c3 c4>6 5 6',
    'c1 w4 1 2, c2 rnil 3 4',
    'c1 w4 1 2, c2 c4>5~ 3 4',
    'c1 w4 1 9, c2 r4 2 3, c2 w5 4 5, c3 r4 6 7',
    'c1 w1 1 2, c2 r1 3 6, c3 rnil 4 5',
  ])('gives the cause for the history %s', (rows) => {
    const { window } = checkHistory(history(...rows.split(', ')));
    expect(windowSentence(window!)).toMatchSnapshot();
  });
});

describe('the explanation of a violation that involves a possibly late write', () => {
  test.each([
    // The first write of 4 may be late, but only once.
    ['c1 w4? 1 2', 'c2 w5 3 4', 'c2 r4 5 6', 'c2 w6 7 8', 'c2 r4 9 10'],
    // The write of 4 may come after that of 5, but not after the first read as well.
    ['c1 w4 1 6', 'c2 r4 2 3', 'c2 w5 4 5', 'c3 r4 7 8'],
  ])('includes that write instead of giving a simpler, false cause: %s', (...rows) => {
    const { window } = checkHistory(history(...rows));
    expect(windowSentence(window!)).toMatchSnapshot();
    expect(window!.operations.map(({ invokedAt }) => invokedAt)).toContain(1);
  });
});

describe('the explanation of a violation with a mismatched cas', () => {
  const value = (all: readonly HistoryOperation[]): unknown[] =>
    all.map(({ call }) => (call.kind === 'write' ? call.value : call.kind));

  test('mentions the value of an omitted write that the cas may have seen', () => {
    const { window } = checkHistory(history('c0 w5? 0', 'c1 w4 1 2', 'c2 c4>9~ 3 4', 'c1 r4 5 6'));
    expect(value(window!.operations)).toEqual(['cas', 'read']);
    expect(windowSentence(window!)).toMatchInlineSnapshot(
      `"c1 read x = 4 after c2's cas from 4 to 9 had found another value, and nothing could have written 4 in between"`,
    );
    expect(windowLines(window!).at(-1)).toMatchInlineSnapshot(
      `"even if 5 could have been written at any time"`,
    );
  });

  test('keeps an indeterminate write if repeating it would make the history linearizable', () => {
    const { window } = checkHistory(
      history('c0 w5? 0', 'c1 w4 1 2', 'c2 c4>9~ 3 4', 'c1 w4 5 6', 'c2 c4>8~ 7 8'),
    );
    expect(window!.free).toEqual([]);
    expect(value(window!.operations)).toEqual(['5', '4', 'cas', '4', 'cas']);
  });
});

test('an indeterminate operation cannot explain a read that returned before it was invoked', () => {
  const all = history('c1 w1? 0', 'c2 r1 2 5', 'c3 cnil>1? 7', 'c2 w3 8 9', 'c2 r1 10 11');
  expect(checkHistory(all).verdict).toBe('violated');
});

test('the explanation lists the conflicting operations, the starting value and what it omits', () => {
  const rows = ['c1 w4? 1', 'c2 w5? 2', 'c3 r5 3 4', 'c1 r4 5 6', 'c3 c4>5 7 8', 'c2 r4 9 10'];
  const { window } = checkHistory(history(...rows));
  expect([windowSentence(window!, 'lines'), ...windowLines(window!, 'lines')]).toMatchSnapshot();
});

test('failed operations, reads marked as stale and indeterminate reads are counted, but not checked', () => {
  const all = history('c1 w4! 1 2', 'c2 r9 3 4', 'c3 r8? 5');
  const stale = all.map((each) => (each.process === 'c2' ? { ...each, stale: true } : each));
  expect(checkHistory(stale)).toEqual({
    verdict: 'linearizable',
    operations: 3,
    keys: 1,
    steps: 0,
    window: undefined,
  });
  expect(checkHistory([])).toMatchObject({ verdict: 'linearizable', operations: 0, keys: 0 });
});

test('an indeterminate write may take effect much later, but only once', () => {
  const late = ['c1 w4? 1', 'c2 w5 2 3', 'c2 r5 4 5', 'c2 r4 6 7'];
  expect(checkHistory(history(...late)).verdict).toBe('linearizable');
  const twice = [...late, 'c2 w5 8 9', 'c2 r4 10 11'];
  expect(checkHistory(history(...twice)).verdict).toBe('violated');
});
