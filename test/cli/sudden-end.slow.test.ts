// Signals that a command cannot handle.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { IS_WINDOWS } from '../platform.ts';
import { start } from './built-command.ts';
import { builtProject, edit } from './built-project.ts';
import { until } from './surroundings.ts';

const WAITS = `
process.on('SIGTERM', () => process.exit(require('fs').writeFileSync('ended', '')));
require('fs').writeFileSync('begun', '');
setInterval(Date, 1000);`;

async function waiting(over: object, ...words: string[]) {
  const folder = builtProject(over);
  edit(folder, 'waits.cjs', WAITS);
  const has = (file: string): boolean => existsSync(join(folder, file));
  const started = start(folder, ['run', 'a.raft', ...words]);
  await until(() => has('begun'));
  return { ...started, has };
}

test.skipIf(IS_WINDOWS)('a killed command leaves neither its build nor its lock', async () => {
  const { child, has } = await waiting({ build: 'node waits.cjs' });
  child.kill('SIGKILL');
  await until(() => !has('whitewater-out/.build/lock'));
  expect(has('ended')).toBe(true);
});

test.skipIf(IS_WINDOWS)('SIGTERM ends --debugger while the adapter is held', async () => {
  const project = { build: undefined, adapter: 'node --inspect-port=0 waits.cjs' };
  const { child, ended } = await waiting(project, '--debugger');
  child.kill('SIGTERM');
  await ended;
  expect(child.signalCode).toBe('SIGTERM');
});
