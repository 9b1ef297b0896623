// The judge of the table of behaviours. `npm run behaviours` runs the table itself.

import { expect, test } from 'vitest';
import { PROGRAMS } from '../../tools/behaviours/programs.ts';
import { row, rowsOf } from '../../tools/behaviours/row.ts';
import { kitProblem } from '../../tools/behaviours/verdict.ts';

const ROW = row('dial', '', ['refused', 'timeout']);
const REFUSAL = 'UDP is not simulated, at server.py:7';

/** The last outcome repeats for all further seeds. */
const problemOf = (outcomes: string[], refused: string[] = [], error?: string) =>
  kitProblem({ refused }, ROW, 3, (seed) => ({
    results: outcomes.slice(0, seed),
    hash: '',
    ...(error !== undefined && { error }),
  }));

test('a kit must produce each outcome, and no other', () => {
  expect(problemOf(['timeout', 'timeout', 'timeout', 'refused'])).toBeUndefined();
  expect(problemOf(['timeout'])).toContain('no seed gives "refused"');
  expect(problemOf(['timeout', 'refused', 'connected'])).toContain('seed 3 gives "connected"');
});

test('a refusal must be listed, happen, and name its limit and line', () => {
  expect(problemOf([], ['dial'], REFUSAL)).toBeUndefined();
  expect(problemOf([], [], REFUSAL)).toContain(REFUSAL);
  expect(problemOf(['timeout'], ['dial'])).toContain('listed as refused');
  expect(problemOf([], ['dial'], 'UDP is not simulated')).toContain('no line');
  expect(problemOf([], ['dial'], 'TypeError at server.py:7')).toContain('no limit');
});

test.each([...PROGRAMS])('%s names each row once, and lists only its rows', (_, program) => {
  const ids = rowsOf(program).map(({ id }) => id);
  expect(ids).toEqual([...new Set(ids)]);
  const listed = [...program.refused, ...Object.keys(program.differs ?? {})];
  expect(listed.filter((id) => !ids.includes(id))).toEqual([]);
});
