// Which findings a case accepts in a random run.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';
import { bundledScenariosFolder, testToMatchAt } from '../../../apps/bugs/known/suite-tests.ts';
import { parseFile } from '../../../dsl/index.ts';
import {
  crashFacts,
  type Finding,
  type FindingPattern,
  matchKnownBugs,
  patternsApplyingIn,
} from '../../../sim/index.ts';
import { failureOf, folderWith, resultOf } from '../surroundings.ts';
import { failurePatternOfCase } from '../../../apps/bugs/known/cases.ts';
import type { KnownBugListFile } from '../../../apps/bugs/known/format.ts';
import { signatureOnlyMatchNotes } from '../../../apps/bugs/known/own-test-notes.ts';
import { describeTestForMatching } from '../../../apps/bugs/known/own-tests.ts';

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
  expect(matchKnownBugs([pattern], result).isAccepted).toBe(isAccepted);
});

test('panics differ by their words, and not by numbers, addresses or stacks', () => {
  const facts = crashFacts('1f: tocommit(7) is out of range [1 2] at 0xc00ab\nstack');
  expect(crashFacts('3: tocommit(120) is out of range [4 5 6] at 0xff\nother')).toEqual(facts);
  expect(crashFacts('3: applied(120) is out of range [4 5 6] at 0xff')).not.toEqual(facts);
});

test.each<[string, number, boolean, boolean]>([
  ['commit/figure-8.raft', 19, true, false],
  ['commit/figure-8.raft', 20, true, true],
  ['commit/figure-8.raft', 20, false, false],
  ['random/bad-disks.raft', 0, true, true],
  ['random/bad-disks.raft', 0, false, false],
])('in %s, with %i other tests, and rates %s: %s', (scenario, count, isRated, counts) => {
  const alsoIn = Array.from({ length: count }, (_, at) => `other.raft: ${at}`);
  const own = { entry: 0, path: '/a.raft', test: 'a', version: 2 as const };
  const place = testToMatchAt(join(bundledScenariosFolder(), scenario), 'b');
  expect(patternsApplyingIn([{ ...READ, ...own, alsoIn, isRated }], place).length === 1).toBe(
    counts,
  );
});

test('the topic `random` has all random runs of the suite, and nothing else', () => {
  const names = globSync('**/*.raft', { cwd: bundledScenariosFolder() });
  const isRandom = (name: string) =>
    /^\s*run random/m.test(readFileSync(join(bundledScenariosFolder(), name), 'utf8'));
  expect(names.filter(isRandom)).toEqual(names.filter((name) => name.startsWith('random/')));
});

// The listed bug needs a removal. A library that forgets its reads at any change has the same signature.
test('a read that is lost as a learner joins is not accepted', () => {
  const shown = 'adapters/known/hashicorp-1.8.0.json';
  const { findings } = JSON.parse(readFileSync(shown, 'utf8')) as KnownBugListFile;
  const [{ title = '', cases }] = findings.filter((entry) =>
    entry.title?.includes('hang on a removed member'),
  );
  const finding = failurePatternOfCase(cases[0]);
  const patterns = [
    {
      ...finding,
      alsoIn: cases[0].alsoIn ?? [],
      isRated: true,
      version: 2 as const,
      entry: 0,
      path: '',
      test: '',
    },
  ];
  const text = 'cluster of 3\nclient 1 reads x\nadd 3 as learner\n';
  const [one] = parseFile('mine.raft', text).tests;
  const result = resultOf(
    one,
    { seed: '1', trace: false },
    { failure: { ...failureOf(one), finding } },
  );
  const place = describeTestForMatching(one, folderWith({ 'mine.raft': text }));
  expect(matchKnownBugs(patterns, result, place).isAccepted).toBe(false);
  expect(
    signatureOnlyMatchNotes({ patterns, shown, titles: [title] }, result, place).join(),
  ).toContain('--update-known');
});
