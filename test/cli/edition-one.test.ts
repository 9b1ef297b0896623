// JSON and YAML turn the edition 1.0 into 1.

import { expect, test } from 'vitest';
import { runScenario } from '../../index.ts';
import { folderWith, whitewater } from './surroundings.ts';

/** Only edition 1.0 refuses the last line. */
const TEXT = 'cluster of 3\nelect 0\nnever leader changes\n';

test.each([
  ['"0.9"', [], 0],
  ['1.0', [], 2],
  ['"1"', [], 2],
  ['"0.9"', ['--edition', '1'], 2],
])('the project edition %s with %j gives status %i', async (edition, words, status) => {
  const config = `{ "adapter": "./none", "edition": ${edition} }`;
  const folder = folderWith({ 'a.raft': TEXT, 'whitewater.config.json': config });
  const ended = await whitewater(folder, ['run', 'a.raft', '--built-in', ...words]);
  expect([ended.status, ended.out]).toEqual([status, expect.stringContaining('a.raft:3')]);
});

test('the API takes the number', () => {
  const { diagnostics } = runScenario(TEXT, JSON.parse('{ "edition": 1.0 }') as object);
  expect(diagnostics).toMatchObject([{ severity: 'error', span: { line: 3 } }]);
});
