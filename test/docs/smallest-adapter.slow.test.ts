// The adapter with which the protocol's page begins is complete.

import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { blocksOf } from '../../tools/docs/pages.ts';
import { runProcess } from '../cli/built-command.ts';

test('the first block of the protocol’s page passes `check-adapter` and a random run', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'whitewater-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [{ word, text }] = blocksOf('docs/reference/protocol.md');
  writeFileSync(join(folder, word), text);
  copyFileSync('adapters/javascript/raft.mjs', join(folder, 'raft.mjs'));

  const adapter = `node ${word}`;
  for (const words of [['check-adapter'], ['fuzz', '--runs', '2', '--jobs', '1', '--adapter']]) {
    const { status, out, err } = await runProcess(folder, [...words, adapter]);
    expect(status, out + err).toBe(0);
  }
});
