// Which failures are one bug, in which order bugs are reported, and what may be saved.

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { FailureFolder } from '../../apps/bugs/failures/folder.ts';
import { groupBugsIntoReportBlocks, bySeverity } from '../../apps/bugs/failures/ranking.ts';
import { parseScenarioFooter, withScenarioFooter } from '../../apps/bugs/failures/remarks.ts';
import {
  findRule,
  mergeGroupsByName,
  bugKeyOfSymptom,
  levelOf,
  type Symptom,
} from '../../sim/index.ts';
import { folderWith } from '../cli/surroundings.ts';

function symptom(code: string, facts: string[] = [], site?: string): Symptom {
  const { property, evidence } = findRule(code)!;
  const finding = { property, rule: code, facts, after: [], ...(site && { site }) };
  const level = levelOf(property, code);
  return { verdict: 'violated', level, evidence, finding, signature: `${code} ${facts.join()}` };
}

test('panics are grouped by their function if it is known, and otherwise by their message', () => {
  const [one, other] = ['red', 'green'].map((word) =>
    bugKeyOfSymptom(symptom('crash', [word], 'raft.step')),
  );
  expect(one).toBe(other);
  expect(bugKeyOfSymptom(symptom('crash', ['red'], 'raft.tick'))).not.toBe(one);
  expect(bugKeyOfSymptom(symptom('crash', ['red']))).not.toBe(
    bugKeyOfSymptom(symptom('crash', ['green'])),
  );
});

test('merging groups of failures gives the same result in any order', () => {
  const groups = [5, 3, 3, 9].map((size, index) => {
    const run = { index, size };
    return { name: index === 3 ? 'b' : 'a', runs: 1, first: run, smallest: run };
  });
  const join = (some: typeof groups) =>
    mergeGroupsByName(
      some,
      ({ name }) => name,
      ({ size }) => size,
    );
  expect(join(groups)).toMatchObject([
    { runs: 3, first: { index: 0 }, smallest: { index: 1 } },
    { runs: 1 },
  ]);
  expect(join([...join(groups.slice(2)), ...join(groups.slice(0, 2))])).toEqual(join(groups));
});

test('failures sort by severity: wrong data, then panics, stalls and invariant violations', () => {
  const codes = ['stale-read', 'crash', 'no-leader', 'term-not-durable', 'vote-cleared'];
  const sorted = codes
    .toReversed()
    .map((code) => symptom(code))
    .sort(bySeverity);
  expect(sorted.map(({ finding }) => finding?.rule)).toEqual(codes);
});

test('a panic after a request that the library should have rejected sorts as least severe', () => {
  const panic = symptom('crash');
  const avoidable = { ...panic, finding: { ...panic.finding!, details: ['no-voters-requested'] } };
  expect(bySeverity(avoidable, symptom('vote-cleared'))).toBeGreaterThan(0);
  expect(
    groupBugsIntoReportBlocks(
      [avoidable, panic],
      (one) => one,
      () => ({ needed: [], kept: [] }),
    ),
  ).toEqual([[panic], [avoidable]]);
});

test('bugs are reported together if they violate the same rule and need the same settings', () => {
  const bugs = [
    { name: 'panic', symptom: symptom('crash'), needs: ['leaseReads on'] },
    { name: 'a', symptom: symptom('stale-read', ['a']), needs: ['leaseReads on'] },
    { name: 'b', symptom: symptom('stale-read', ['b']), needs: [] },
    { name: 'c', symptom: symptom('stale-read', ['c']), needs: ['preVote off', 'leaseReads on'] },
    { name: 'd', symptom: symptom('stale-read', ['d']), needs: [], kept: ['leaseReads on'] },
    { name: 'e', symptom: symptom('stale-read', ['e']), needs: ['preVote off'] },
  ];
  const blocks = groupBugsIntoReportBlocks(
    bugs,
    (bug) => bug.symptom,
    ({ needs, kept = [] }) => ({ needed: needs, kept }),
  );
  expect(blocks.map((block) => block.map(({ name }) => name))).toEqual([
    ['a', 'c', 'd'],
    ['b'],
    ['e'],
    ['panic'],
  ]);
});

test('a scenario is saved only if it parses in its own edition', () => {
  const folder = new FailureFolder('out', folderWith({}));
  const text = 'cluster of 3\nsplit 1/2\n';
  expect(folder.save('new.raft', `edition 0.8\n${text}`)).toContain('line 3');
  expect(folder.save('old.raft', `edition 0.6\n${text}`)).toBeUndefined();
  expect(folder.scenarios()).toEqual(['old.raft']);
});

test('a saved scenario’s metadata comments round-trip, also with CRLF, and other text cannot forge them', () => {
  const remarks = {
    key: 'assertion/crash (a)',
    rate: { count: 2, runs: 9, options: 'fuzz' },
    unfinished: 'cut',
  } as const;
  const text = withScenarioFooter('# Bug: other\ncluster of 1\n', remarks);
  expect(parseScenarioFooter(text.replaceAll('\n', '\r\n'))).toEqual(remarks);
  expect(parseScenarioFooter('# Bug: other\ncluster of 1\n').key).toBeUndefined();
  expect(withScenarioFooter('', { key: 'a\ntick' }).split('\n')).toHaveLength(2);
});

test('former-words.ts, on which stored failure signatures depend, is unchanged', () => {
  const code = readFileSync('sim/same-bug/former-words.ts', 'utf8').replace(/^\/\/.*|\s/gm, '');
  // Programs and stored sessions depend on them, so do not update this value.
  expect(createHash('sha256').update(code).digest('hex').slice(0, 16)).toBe('d288379b5be8887d');
});
