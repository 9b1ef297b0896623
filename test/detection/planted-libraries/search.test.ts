// What counts as a catch, with a judge whose outcomes are written down.

import { expect, test } from 'vitest';
import type { Failure, Judge } from '../../../tools/detection/planting-go/judge.ts';
import { search, surveyOf } from '../../../tools/detection/planted-libraries/search.ts';

/** `.` passes, `k` is a known bug, and any other letter is a kind of failure. The last one repeats. */
interface Script {
  readonly off: string;
  readonly on: string;
  readonly strikes?: boolean;
}

async function searched(scripts: Record<string, Script>) {
  const made: string[] = [];
  const judge: Judge = {
    trials: Object.keys(scripts),
    width: 1,
    repeats: 2,
    attempt(trial, bug) {
      const side = bug === undefined ? 'off' : 'on';
      const { [side]: letters, strikes = true } = scripts[trial];
      const before = made.filter((one) => one === `${trial} ${side}`).length;
      made.push(`${trial} ${side}`);
      const letter = letters.charAt(Math.min(before, letters.length - 1));
      const failure: Failure = {
        ...{ signature: letter, property: letter, message: letter },
        isKnown: letter === 'k',
      };
      const struck = strikes ? ['bug'] : [];
      return Promise.resolve({ struck, failure: letter === '.' ? undefined : failure });
    },
    [Symbol.dispose]: () => undefined,
  };
  const verdict = await search(judge, await surveyOf(judge), 'bug');
  return { ...verdict, repeated: new Set(made.filter((one) => one.endsWith(' on'))) };
}

test('only trials that the bug changes are repeated, until the first fails', async () => {
  expect(
    await searched({
      a: { off: '.', on: '.', strikes: false },
      b: { off: '.', on: '.' },
      c: { off: '.', on: 'x' },
      d: { off: '.', on: 'y' },
    }),
  ).toEqual({
    strikes: 3,
    found: { trial: 'c', property: 'x', message: 'x' },
    repeated: new Set(['b on', 'c on']),
  });
});

test.each<[string, Record<string, Script>]>([
  ['a known bug', { a: { off: '.', on: 'k' } }],
  ['a trial that ends in a known bug without the bug', { a: { off: 'k', on: 'x' } }],
  ['a trial that fails without the bug', { a: { off: 'y', on: 'x' } }],
  ['what another trial shows without it', { a: { off: '.', on: 'x' }, b: { off: 'x', on: 'x' } }],
  ['a failure that does not come again', { a: { off: '.', on: 'xx.' } }],
  ['a test that begins to fail without the bug too', { a: { off: '..x', on: 'x' } }],
])('%s is no catch', async (_, scripts) => {
  expect((await searched(scripts)).found).toBeNull();
});

test('a test that failed once by chance can still find a bug', async () => {
  expect((await searched({ a: { off: 'x.', on: 'x' } })).found?.trial).toBe('a');
});
