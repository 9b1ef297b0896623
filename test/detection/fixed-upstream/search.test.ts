// What counts as a catch of a real bug.

import { expect, test } from 'vitest';
import {
  type Failure,
  search,
  symptomOf,
  trialName,
} from '../../../tools/detection/fixed-upstream/search.ts';

function failure(run: number, rule: string, ...facts: string[]): Failure {
  return {
    trial: { seed: '1', run },
    finding: { property: 'p', rule, facts, after: [] },
    message: '',
  };
}

/** Searches among `failures`. The runs in `shared` fail on the fixed version, too. */
async function searched(
  symptoms: Record<string, string[]>,
  failures: readonly Failure[],
  shared: readonly number[] = [],
) {
  const [repeated, others]: string[][] = [[], []];
  const pair = {
    async *failures() {
      for (const one of failures) yield await Promise.resolve(one);
    },
    passesWhenFixed(trial: Failure['trial']) {
      repeated.push(trialName(trial));
      return Promise.resolve(!('run' in trial && shared.includes(trial.run)));
    },
  };
  const catches = await search(pair, new Map(Object.entries(symptoms)), ({ trial }) =>
    others.push(trialName(trial)),
  );
  const caught = Object.fromEntries([...catches].map(([id, { trial }]) => [id, trialName(trial)]));
  return { caught, repeated, others };
}

test('the search stops at the first catch, and repeats only that run', async () => {
  expect(await searched({ bug: ['p/a'] }, [failure(3, 'a'), failure(5, 'a')])).toEqual({
    caught: { bug: 'run 1.3' },
    repeated: ['run 1.3'],
    others: [],
  });
});

test('a failure that both versions share neither counts nor ends the search', async () => {
  expect(await searched({ bug: ['p/a'] }, [failure(3, 'a'), failure(5, 'a')], [3])).toMatchObject({
    caught: { bug: 'run 1.5' },
    others: ['run 1.3'],
  });
});

test('another bug that the same release fixed is no catch, and is reported once', async () => {
  const limit = { trial: { seed: '1', run: 4 }, message: 'a limit was reached' };
  const failures = [failure(1, 'b'), failure(2, 'a', 'other-cause'), failure(3, 'b'), limit];
  expect(await searched({ bug: ['p/a'] }, failures)).toMatchObject({
    caught: {},
    repeated: [],
    others: ['run 1.1', 'run 1.2', 'run 1.4'],
  });
});

test('the bugs of one pair share a search, and each needs its own catch', async () => {
  const failures = [failure(1, 'a'), failure(2, 'a'), failure(3, 'b'), failure(4, 'c')];
  expect(await searched({ one: ['p/a'], two: ['p/b'] }, failures)).toEqual({
    caught: { one: 'run 1.1', two: 'run 1.3' },
    repeated: ['run 1.1', 'run 1.3'],
    others: [],
  });
});

test('a line that fails stands for its file, because other files have the same line', () => {
  const finding = { property: 'statement', rule: 'eventually one leader', facts: [], after: [] };
  const trial = { scenario: 'elections/split-vote.raft', test: 'a test' };
  expect(symptomOf({ trial, finding, message: '' })).toBe('elections/split-vote.raft');
});
