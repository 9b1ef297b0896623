import { expect, test } from 'vitest';
import { streamsOf } from '../../fuzz/index.ts';
import { firstUnexplained } from '../../sim/linearizability/index.ts';

/** An operation on a register. The writes are in the log in the order of their list. */
interface Operation {
  readonly invokedAt: number;
  readonly returnedAt: number;
  readonly value: number;
}

function passes(writes: readonly Operation[], reads: readonly Operation[]): boolean {
  let count = 0;
  const answered = writes.filter(({ returnedAt }) => returnedAt < Infinity);
  const culprit = firstUnexplained([...answered, ...reads], {
    nextInvokedAt: () => writes.at(count)?.invokedAt,
    advance: () => [writes[count++]],
    explains: (one) => reads.includes(one) && one.value === (writes[count - 1]?.value ?? 0),
  });
  return culprit === undefined;
}

/** Tries every order. Unknown writes at the end of the log are free to come last. */
function passesSlowly(writes: Operation[], reads: Operation[], value = 0): boolean {
  const all = [...writes, ...reads];
  const mayBeNext = (one: Operation): boolean =>
    all.every(({ returnedAt }) => returnedAt > one.invokedAt);
  if (all.length === 0) return true;
  if (
    writes.length > 0 &&
    mayBeNext(writes[0]) &&
    passesSlowly(writes.slice(1), reads, writes[0].value)
  )
    return true;
  return reads.some(
    (read, at) =>
      read.value === value &&
      mayBeNext(read) &&
      passesSlowly(writes, reads.toSpliced(at, 1), value),
  );
}

test('one pass along the log agrees with trying every order', () => {
  const dice = streamsOf('1', 'log order')('histories');
  let passed = 0;
  for (let round = 0; round < 3_000; round++) {
    dice.at(round);
    const all = Array.from({ length: 7 }, (_, at): Operation => {
      const start = dice.between(0, 12);
      const isUnknown = at < 3 && dice.chance(20);
      const returnedAt = isUnknown ? Infinity : (start + dice.between(1, 8)) * 16 + 8 + at;
      return { invokedAt: start * 16 + at, returnedAt, value: dice.between(0, 1) };
    });
    const [writes, reads] = [all.slice(0, 3), all.slice(3)];
    const expected = passesSlowly(writes, reads);
    expect(passes(writes, reads), JSON.stringify(all)).toBe(expected);
    passed += Number(expected);
  }
  expect(passed).toBeGreaterThan(300);
  expect(passed).toBeLessThan(2_700);
});
