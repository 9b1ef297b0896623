// The list of real bugs, and the edits that fit our adapters to old versions.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readKnownBugList } from '../../../apps/bugs/known/format.ts';
import { knownFindingsFor } from '../../../tools/detection/fixed-upstream/known.ts';
import { LIBRARIES } from '../../../tools/detection/fixed-upstream/libraries.ts';
import { readBugs } from '../../../tools/detection/fixed-upstream/list.ts';
import { edited, editsFor, PORTS } from '../../../tools/detection/fixed-upstream/ports.ts';
import { folderWith } from '../../cli/surroundings.ts';

const BUGS = readBugs('tools/detection/fixed-upstream/bugs.json');

test('every edit still finds its place in the adapter', () => {
  const texts = new Map<string, string>();
  for (const edit of PORTS.flatMap(({ edits }) => edits)) {
    const text = texts.get(edit.file) ?? readFileSync(join('adapters', edit.file), 'utf8');
    expect(() => texts.set(edit.file, edited(text, edit))).not.toThrow();
  }
  expect(() => edited('', { file: 'a.go', find: 'b', replace: '' })).toThrow('no longer contains');
});

test('versions are compared by their numbers', () => {
  expect(editsFor('pysyncobj', '0.3.9')).toEqual(
    expect.arrayContaining(editsFor('pysyncobj', '0.3.15')),
  );
  expect(editsFor('pysyncobj', '0.3.15')).not.toEqual([]);
  expect(editsFor('pysyncobj', '0.3.16')).toEqual([]);
});

test('each library has a list of known bugs, and each traced test is in the suite', () => {
  const lists = Object.entries(LIBRARIES).map(
    ([name, { newest }]) => `adapters/known/${name}-${newest}.json`,
  );
  const tests = BUGS.flatMap(({ symptoms = [] }) => symptoms)
    .filter((symptom) => symptom.endsWith('.raft'))
    .map((file) => `scenarios/${file}`);
  expect([...lists, ...tests].filter((path) => !existsSync(path))).toEqual([]);
});

test.for(BUGS)('the known bugs for $id match in any test and version', (bug) => {
  const folder = folderWith({ 'known.json': knownFindingsFor(bug, process.cwd()) });
  const list = readKnownBugList(join(folder, 'known.json'), 'known.json');
  expect(list.version).toBe(1);
  expect(list.implementation.version).toBeUndefined();
});

test('the list does not hide a suite test that is a symptom', () => {
  const bug = BUGS.find(({ id }) => id === 'hashicorp-pipeline-deadlock')!;
  const file = 'rejection-in-a-full-pipeline.raft';
  expect(knownFindingsFor(bug, process.cwd())).toContain(file);
  expect(knownFindingsFor(bug, process.cwd(), bug.symptoms)).not.toContain(file);
});

const { scenario: _, ...BUG } = BUGS[0];

test.for([
  ['[', 'as JSON'],
  [JSON.stringify([{ ...BUG, before: 'latest' }]), '/0/before'],
  [JSON.stringify([{ ...BUG, library: 'paxos' }]), '/0/library'],
  [JSON.stringify([BUG, BUG]), 'twice'],
  [JSON.stringify([{ ...BUG, id: 'other' }]), 'other has no scenario'],
])('a damaged list is refused: %#', ([text, problem]) => {
  const folder = folderWith({ 'bugs.json': text, [`scenarios/${BUG.id}.raft`]: '' });
  expect(() => readBugs(join(folder, 'bugs.json'))).toThrow(problem);
});
