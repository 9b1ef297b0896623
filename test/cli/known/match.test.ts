// Which findings a case accepts in a random run.

import { expect, test } from 'vitest';
import { parseFile } from '../../../dsl/index.ts';
import { crashFacts, type Finding, type FindingPattern } from '../../../sim/index.ts';
import { matchOf } from '../../../apps/system/known/match.ts';
import { failureOf, resultOf } from '../surroundings.ts';

const READ: Finding = {
  property: 'linearizability',
  rule: 'stale-read',
  facts: ['a', 'b'],
  after: [],
};

test.each<[string, boolean, Partial<FindingPattern>, Partial<Finding>]>([
  ['the same', true, {}, {}],
  ['another rule', false, {}, { rule: 'lost-write' }],
  ['one more fact', false, {}, { facts: ['a', 'b', 'c'] }],
  ['one fact less', false, {}, { facts: ['a'] }],
  ['ignored facts', true, { ignoring: ['b', 'c'] }, { facts: ['a', 'c'] }],
  ['a harm with only ignored facts', false, { ignoring: ['a', 'b'] }, {}],
  ['a harm without facts', false, { facts: [] }, { facts: [] }],
  [
    'a property alone',
    false,
    { property: 'log-matching', rule: '' },
    { property: 'log-matching', rule: '' },
  ],
  ['without what must come first', false, { after: ['x'] }, { after: ['y'] }],
  ['after that and more', true, { after: ['x'] }, { after: ['x', 'y'] }],
])('%s: %s', (_, isAccepted, listed, found) => {
  const [one] = parseFile('a.raft', 'cluster of 1').tests;
  const failure = { ...failureOf(one), finding: { ...READ, ...found } };
  const result = resultOf(one, { seed: '1', trace: false }, { failure });
  const pattern = { ...READ, ...listed, entry: 0, test: one.name, path: '/a.raft' };
  expect(matchOf([pattern], result).isAccepted).toBe(isAccepted);
});

test('panics differ by their words, and not by numbers, addresses or stacks', () => {
  const facts = crashFacts('1f: tocommit(7) is out of range [1 2] at 0xc00ab\nstack');
  expect(crashFacts('3: tocommit(120) is out of range [4 5 6] at 0xff\nother')).toEqual(facts);
  expect(crashFacts('3: applied(120) is out of range [4 5 6] at 0xff')).not.toEqual(facts);
});
