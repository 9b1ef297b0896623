// Starts the development tools with Node itself, because on Windows `npx` needs a shell.

import { spawnSync } from 'node:child_process';
import type { Tests } from './plan.ts';

/** Returns whether the program succeeded. */
export function runNode(words: readonly string[], env: NodeJS.ProcessEnv = {}): boolean {
  const { status, signal, error } = spawnSync(process.execPath, words, {
    stdio: ['ignore', 'inherit', 'inherit'],
    env: { ...process.env, ...env },
  });
  if (status === null) console.error(`${words[0]} did not finish: ${String(signal ?? error)}`);
  return status === 0;
}

/** Runs all test files in one process, each in its own tier. */
export function runTests(tests: Tests, flags: readonly string[], env: NodeJS.ProcessEnv): boolean {
  const slow = [...tests].flatMap(([file, tier]) => (tier === 'slow' ? [file] : []));
  return runNode(
    ['node_modules/vitest/vitest.mjs', 'run', '--mode', 'guards', ...flags, ...tests.keys()],
    { ...env, WHITEWATER_SLOW_FILES: slow.join(' ') },
  );
}
