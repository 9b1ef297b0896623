// A mistake in JSON that people edit gets its line and column.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseJson } from '../../apps/system/files/json.ts';
import { folderWith, whitewater } from '../cli/surroundings.ts';

test.each([
  ['{\n  "a": [1, 2,\n  ]\n}', '2:13 a comma must not come before ]'],
  ['{\r\n  "a": 1,\r\n}', '2:9 a comma must not come before }'],
  ['{\n  "a": 1\n  "b": 2\n}', '2:9 a comma is missing'],
  ['{\n  // why\n  "a": 1\n}', '2:3 comments are not allowed'],
  ['{\n  "a": "b\n}', '2:8 the line ends inside a value'],
  ['{\n  "a": "\\u00e9\\n", "b": -1.5e+3, "c": nul }', '2:39 "nul" is not expected here'],
  ["{\n  'a': 1\n}", `2:3 "'a'" is not expected here`],
  ['{}\n}', '2:1 "}" is not expected here'],
  ['{\n  "a": [\n', '2:9 the file ends too early'],
  [' \n', '1:1 the file is empty'],
  ['{ "a": "C:\\go" }', '1:8 a backslash in this text must be written twice'],
  ['['.repeat(100_000), '1:101 it is nested more than 100 levels deep'],
])('invalid JSON gets its line, column and reason: %j', (text, expected) => {
  const read = parseJson(text);
  expect(read.ok || `${read.line}:${read.column} ${read.problem}`).toBe(expected);
});

test('whatever is changed in JSON, it parses or gets a place', async () => {
  const noise = fc.string({ unit: 'binary', maxLength: 2 });
  await fc.assert(
    fc.property(fc.json(), fc.nat(), noise, (json, at, other) => {
      const cut = at % json.length;
      const read = parseJson(json.slice(0, cut) + other + json.slice(cut + 1));
      return read.ok || (read.line > 0 && read.column > 0);
    }),
    { numRuns: 2_000 },
  );
});

test('the error for a trailing comma in a list of known bugs names its line', async () => {
  const folder = folderWith({ 'a.raft': 'cluster of 1\n', 'k.json': '{\n"findings": [\n{},\n]}' });
  const { status, err } = await whitewater(folder, ['run', 'a.raft', '--known', 'k.json']);
  expect([status, /line \d+/.exec(err)?.[0]]).toEqual([2, 'line 3']);
});
