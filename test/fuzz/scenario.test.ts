// Edits read the statement of a line, so they do not mistake one kind of number for another.

import { expect, test } from 'vitest';
import { parseFile } from '../../dsl/index.ts';
import { similarStatementEdits } from '../../fuzz/neighbours/siblings.ts';
import {
  scenarioFileText,
  cachingLineParser,
  removeNode,
  renumbered,
  scenarioOf,
  type RecordedScript,
  uncheckedLine,
} from '../../fuzz/scenario/index.ts';
import { flatten } from '../../fuzz/shrink/flatten.ts';
import { withLowerIndex } from '../../fuzz/shrink/log-indexes.ts';
import { CORE } from '../../sim/index.ts';

function scriptOf(...lines: string[]): RecordedScript {
  const head = 'edition 0.9\nplan\nseed 7\ncluster of 3 with preVote off';
  return { place: 'a.raft:1', head, staysInModel: true, statements: [{ lines, tick: 0 }] };
}

test('writing an editable scenario back to a file keeps its lines, even an invalid one', () => {
  const script = scriptOf('elect 0', 'demote -1');
  const scenario = scenarioOf(script, (lines) => lines);
  expect(scenarioFileText(script, scenario, 'seed 8')).toBe(
    'edition 0.9\nplan\nseed 8\ncluster of 3 with preVote off\nelect 0\ndemote -1\n',
  );
});

test.each([
  ['crash n1 for 1', 'crash {1 3} for 1'],
  ['after 2 ticks: cut {0 1} -> 2', 'after 2 ticks: cut {0 1 3} -> 2'],
  ['reconfigure to {} through 0', 'reconfigure to {} through 0'],
])('cloning node 1 as node 3 turns `%s` into `%s`', (line, expected) => {
  expect(renumbered([uncheckedLine(line)], (id) => (id === 1 ? [1, 3] : id))).toEqual([expected]);
});

test('removing a node renumbers the others, and deletes only the lines that named no other node', () => {
  const script = scriptOf('reconfigure to {} through 2', 'reconfigure to {1}', 'isolate {1 2}');
  const smaller = removeNode(
    scenarioOf(script, (lines) => lines),
    1,
  );
  expect(smaller?.lines.map(({ text }) => text)).toEqual([
    'reconfigure to {} through 1',
    'isolate {1}',
  ]);
});

test.each([
  ['compact 4 to 7', 'compact 4 to 5'],
  ['compact 4', 'compact 4'],
  ['when 4.commitIndex >= 2: crash 4', 'when 4.commitIndex >= 1: crash 4'],
  ['tick until 1.lastIndex >= 4.lastIndex', 'tick until 1.lastIndex >= 4.lastIndex'],
])('lowering log indexes by two turns `%s` into `%s`', (line, expected) => {
  expect(withLowerIndex(uncheckedLine(line), 2)).toBe(expected);
});

test.each([
  ['disk 2 slow 4..8 for 9', ['disk 2 slow 1..2 for 9', 'disk 2 slow 16..32 for 9']],
  ['tick 2 8 times', []],
  ['client 1 cas x from 6 to 7', []],
])('edits scale only durations: `%s` gives %j', (line, expected) => {
  const edits = similarStatementEdits(
    scenarioOf(scriptOf(line), (lines) => lines),
    CORE.about,
  );
  expect(edits.flat().map(({ scenario }) => scenario.lines[0].text)).toEqual(expected);
});

test('a variable keeps its unit when a draft takes its value', () => {
  const text = 'define idle $n\n  tick $n timeouts\nend\n\ncluster of 1\nidle 3\n';
  const draft = flatten(
    parseFile('a.raft', text).tests[0],
    cachingLineParser(parseFile, '1.0'),
    '1',
  );
  expect(draft?.lines.map((line) => line.text)).toEqual(['tick 3 timeouts']);
});

test('a draft takes its seed from a variable', () => {
  const { tests } = parseFile('a.raft', 'for $s in 7 8\nseed $s\ncluster of 1\ntick\n');
  const language = cachingLineParser(parseFile, '1.0');
  expect(tests.map((one) => flatten(one, language, '1')?.seed)).toEqual(['7', '8']);
});
