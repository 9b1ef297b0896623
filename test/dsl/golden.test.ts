// Differences between golden lines and the lines that were shown.

import { expect, it } from 'vitest';
import { firstDifference, goldenDifference } from '../../dsl/results/golden.ts';

const golden = (...texts: readonly string[]) => texts.map((text, at) => ({ line: at + 5, text }));

it.each([
  {
    what: 'a line replaced',
    before: ['a', 'b', 'c'],
    after: ['a', 'x', 'c'],
    diff: ['  a', '- b', '+ x', '  c'],
  },
  { what: 'a line more', before: ['a'], after: ['a', 'b'], diff: ['  a', '+ b'] },
  { what: 'a line less', before: ['a', 'b'], after: ['b'], diff: ['- a', '  b'] },
  {
    what: 'a line moved',
    before: ['a', 'b', 'c'],
    after: ['b', 'c', 'a'],
    diff: ['- a', '  b', '  c', '+ a'],
  },
  { what: 'nothing shown', before: ['a'], after: [], diff: ['- a'] },
  {
    what: 'agreement far away',
    before: ['1', '2', '3', '4', '5', 'a', '6', '7', '8', '9'],
    after: ['1', '2', '3', '4', '5', 'b', '6', '7', '8', '9'],
    diff: ['  …', '  3', '  4', '  5', '- a', '+ b', '  6', '  7', '  8', '  …'],
  },
])(
  'the diff of expected and actual `show` output marks the changed lines: $what',
  ({ before, after, diff }) => {
    expect(goldenDifference(golden(...before), after)).toEqual(diff);
  },
);

it('the diff of two entirely different texts of 1,100 lines omits no line', () => {
  const before = Array.from({ length: 1100 }, (_, at) => `old ${at}`);
  const after = Array.from({ length: 1100 }, (_, at) => `new ${at}`);
  const lines = goldenDifference(golden(...before), after);
  expect(lines).toHaveLength(2200);
});

it('a difference is reported at the first line that differs, or at the last line if there are more', () => {
  expect(firstDifference(golden('a', 'b'), ['a', 'x'])).toMatchObject({ expected: 'b', line: 6 });
  expect(firstDifference(golden('a', 'b'), ['a', 'b', 'c'])).toMatchObject({
    observed: 'c',
    line: 6,
  });
});
