// Files with CRLF mean the same as with LF.

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openHistory } from '../../apps/cli/shared/repl/history-file.ts';
import { checksumMismatchWarning, withStatementChecksum } from '../../apps/system/files/seal.ts';
import { parseFile, runTest } from '../../dsl/index.ts';
import { editSources } from '../../tools/detection/planting/edits.ts';
import { folderWith } from './surroundings.ts';

const crlf = (text: string): string => text.replaceAll('\n', '\r\n');

const LIBRARY = 'define lead\n  campaign 0  # now\n  settle\nend\n';
const SCENARIO = `edition 0.6
use "lib.raft"
test "a write"
cluster of 3
lead
client 1 writes x = 1
tick 5
check 0.commitIndex is 99
`;

test('a scenario and what it uses give the same run and the same failure', () => {
  const [usual, other] = [(text: string) => text, crlf].map((change) => {
    const { tests } = parseFile('a.raft', change(SCENARIO), { read: () => change(LIBRARY) });
    return runTest(tests[0]);
  });
  expect(usual.verdict).toBe('failed');
  expect([other.hash, other.failure]).toEqual([usual.hash, usual.failure]);
});

test('a saved failure keeps its checksum', () => {
  const saved = crlf(withStatementChecksum(SCENARIO));
  expect(checksumMismatchWarning('a.raft', saved)).toBeUndefined();
  expect(checksumMismatchWarning('a.raft', saved.replace('tick 5', ''))?.code).toBe('changed');
});

test('the edit of a planted bug finds several lines', () => {
  const edits = [{ file: 'core/a.ts', find: 'a\nb', replace: 'c' }];
  const bug = { id: 'a', category: 'a', property: 'a', summary: 'a', source: 'a', edits };
  expect(editSources(bug, () => crlf('a\nb\n')).get('core/a.ts')).toBe('c\n');
});

test('the history of the REPL is read whole', () => {
  const folder = folderWith({ history: crlf('tick\nsettle\n') });
  const { lines, remarks } = openHistory(join(folder, 'history'));
  expect([lines.toSorted(), remarks]).toEqual([['settle', 'tick'], []]);
});
