// `--update-known` loses nothing that was written to the list while it ran.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import {
  KNOWN_BUGS_FILE_FORMAT,
  type KnownBugEntry,
  type KnownBugListFile,
  readKnownBugList,
} from '../../../apps/bugs/known/format.ts';
import { mergeKnownBugLists } from '../../../apps/bugs/known/merge.ts';
import { saveKnownBugList } from '../../../apps/bugs/known/save.ts';
import { folderWith, whitewater } from '../surroundings.ts';
import { reaches } from '../../setup/sweep.ts';
import { inject } from './injected.ts';

const RULE = { property: 'leader-completeness', rule: 'vote-for-shorter-log' };
const [A, B, C] = ['a', 'b', 'c'].map((name) => ({
  reason: name,
  cases: [{ ...RULE, scenario: `${name}.raft` }],
}));
const AB = { ...A, cases: [...A.cases, ...B.cases] };
const TITLED = { ...A, title: 'T', reason: 'explained' };

function listOf(findings: KnownBugEntry[]): KnownBugListFile {
  return { ...KNOWN_BUGS_FILE_FORMAT, implementation: { name: 'whitewater' }, findings };
}

const naming = (...alsoIn: string[]) => ({ ...A, cases: [{ ...A.cases[0], alsoIn }] });

test.each([
  ['a title and a case', [A], [AB], [TITLED], [{ ...TITLED, cases: AB.cases }]],
  ['two entries', [A], [A, B], [A, C], [A, C, B]],
  ['one entry twice', [], [A], [TITLED], [TITLED]],
  ['another order', [A, C], [AB, C], [C, A], [C, AB]],
  ['two removals', [A, B, C], [B, C], [A, B], [B]],
  ['joined entries', [A, B], [A, B, C], [AB], [AB, C]],
  ['a split entry', [AB], [AB, C], [A, B], [A, B, C]],
  ['named tests', [naming('x')], [naming('y')], [naming('x', 'z')], [naming('z', 'y')]],
])('merges %s', (_name, base, ours, theirs, both) => {
  expect(mergeKnownBugLists(listOf(base), listOf(ours), listOf(theirs))).toEqual(listOf(both));
});

test('joins the rates of as many runs, and no others', () => {
  const rated = (runs: number, signatures: Record<string, number>): KnownBugListFile => ({
    ...listOf([A]),
    rates: [{ edition: '0.8', options: '-', runs, signatures }],
  });
  expect(mergeKnownBugLists(listOf([A]), rated(9, { a: 1 }), rated(9, { b: 2 }))).toEqual(
    rated(9, { a: 1, b: 2 }),
  );
  expect(() => mergeKnownBugLists(listOf([A]), rated(9, {}), rated(99, {}))).toThrow('the rates');
});

const REFUSED: readonly (readonly [why: string, files: Record<string, string>])[] = [
  ['the entry "T"', { 'k.json': JSON.stringify(listOf([TITLED])) }],
  [
    '`implementation`',
    { 'k.json': JSON.stringify({ ...listOf([A]), implementation: { name: 'other' } }) },
  ],
  ['not JSON', { 'k.json': '{' }],
  ['delete k.json.lock', { 'k.json': JSON.stringify(listOf([A])), 'k.json.lock': '' }],
];

// A lock is refused only after a wait.
test.each(REFUSED.filter(([, files]) => reaches('slow') || !('k.json.lock' in files)))(
  'refuses and keeps its results: %s',
  (why, files) => {
    const folder = folderWith(files);
    const path = join(folder, 'k.json');
    expect(() => saveKnownBugList(path, 'k.json', listOf([A]), listOf([B]))).toThrow(why);
    expect(readFileSync(path, 'utf8')).toBe(files['k.json']);
    const added = readdirSync(folder).filter((name) => !(name in files));
    expect(added.map((name) => readKnownBugList(join(folder, name), name))).toEqual([listOf([B])]);
  },
);

test.each([true, false])(
  'a command keeps what is written while it runs; new list: %s',
  async (isNew) => {
    const folder = folderWith({
      'a.raft': 'cluster of 2\ntick 3\n',
      'new.raft': 'cluster of 1\ntick 3\n',
      ...(!isNew && { 'k.json': JSON.stringify(listOf([A])) }),
    });
    const path = join(folder, 'k.json');
    inject(({ nodes }) => {
      if (nodes.length === 2) return [RULE.rule];
      writeFileSync(path, JSON.stringify(listOf([TITLED])));
      return ['other-entry-applied'];
    });
    const { status } = await whitewater(
      folder,
      'run new.raft --known k.json --update-known'.split(' '),
    );
    expect([status, readKnownBugList(path, 'k.json').findings]).toMatchObject([
      0,
      [TITLED, { cases: [{ scenario: 'new.raft' }] }],
    ]);
  },
);
