// A test that assumes one design is skipped on the others. A test that allows for them runs.

import { expect, test } from 'vitest';
import { createDesign } from '../../tools/designs/designs.ts';
import { runText } from './run-text.ts';

const NO_OP = 'tick until all.commitIndex is 1';

test.each([
  ['no-no-op', NO_OP],
  ['first-entry', NO_OP],
  ['mapped-terms', 'check 0.term is 1'],
  ['mapped-terms', 'eventually all.log is [1]'],
])('the design %s skips a test with `%s`, which assumes the paper’s design', (design, line) => {
  const { skipped } = resultOf(design, line);
  expect(skipped?.line).toBe(3);
  expect(skipped?.reason).toMatchSnapshot();
  expect(resultOf('paper', line).verdict).toBe('passed');
});

test.each([
  ['no-no-op', `client foo\n${NO_OP}`],
  ['no-no-op', 'check not 0.commitIndex is 1'],
  ['first-entry', 'tick until all.commitIndex is 2 and all.term is 2'],
  ['mapped-terms', 'check 0.term is 1000 and 0.term >= 1'],
])('the design %s passes a test with `%s`, which fits that design', (design, lines) => {
  expect(resultOf(design, lines).verdict).toBe('passed');
});

function resultOf(design: string, lines: string) {
  return runText(() => createDesign(design), `cluster of 3\nelect 0\n${lines}`);
}
