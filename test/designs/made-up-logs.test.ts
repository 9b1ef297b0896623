// Some libraries store a term only in its first entry, which is empty. Their logs cannot hold a term
// that begins with a command.

import { expect, test } from 'vitest';
import { connectionTo, type HelloAnswer, checkConformance } from '../../sim/protocol/index.ts';
import { createDesign } from '../../tools/designs/designs.ts';
import type { Answerer } from '../../tools/designs/raft/index.ts';
import { runText } from './run-text.ts';

type Fixed = NonNullable<HelloAnswer['fixed']>;

function storingTermsOnce(fixed: Fixed): Answerer {
  const answer = createDesign('paper');
  return (call) => {
    if (call.call === 'hello') return { ...(answer(call) as HelloAnswer), fixed };
    if (call.call !== 'start') return answer(call);
    let term = call.snapshot?.term ?? 0;
    const entries = call.entries.map((entry) => {
      if (entry.kind === 'no-op') term = entry.term;
      return { ...entry, term };
    });
    return answer({ ...call, entries });
  };
}

const GIVEN =
  'cluster of 3 with logs [1 1 3 3] [1 1 2] [1]\nelect 0\neventually all has applied e4';

test('in a scenario’s initial logs, each term begins with a no-op if the adapter declares `fixed.noOp`', () => {
  const result = runText(
    () => storingTermsOnce({ noOp: true }),
    `${GIVEN}\ncheck 0 has not applied e3`,
  );
  expect([result.verdict, result.failure?.message]).toEqual(['passed', undefined]);
});

test('in a scenario’s initial logs, every entry is a command by default', () => {
  const result = runText(() => createDesign('paper'), `${GIVEN}\ncheck 0 has applied e3`);
  expect([result.verdict, result.failure?.message]).toEqual(['passed', undefined]);
});

test('`check-adapter` suggests `fixed.noOp` for a library that stores terms only in no-op entries', () => {
  const held = (fixed: Fixed) =>
    [
      ...checkConformance(
        connectionTo(() => storingTermsOnce(fixed)),
        'a log on the disk',
      ),
    ][0];
  expect(held({}).advice).toContain('declare `fixed.noOp: true`');
  expect(held({ noOp: true }).outcome).toBe('passed');
});
