// A long trace needs little memory, because its events are written as they occur.

import { expect, test } from 'vitest';
import { runProcess } from './built-command.ts';
import { folderWith } from './surroundings.ts';

test('a trace of 50 MB is printed with a heap of 100 MB', async () => {
  const folder = folderWith({ 'a.raft': 'cluster of 5\ntick 100000\n' });
  const small = { NODE_OPTIONS: '--max-old-space-size=100' };
  const { status, out, err } = await runProcess(folder, ['run', '--trace'], small);
  expect(err).toBe('');
  expect(status).toBe(0);
  expect(out.length).toBeGreaterThan(50_000_000);
});
