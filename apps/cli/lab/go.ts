// Runs the go command in the kit's folder.

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { packageRoot } from '../../system/version.ts';

export interface Go {
  readonly program: string;
  /** Environment variables. */
  readonly settings?: Readonly<Record<string, string>>;
}

export const NO_GO = 'there is no `go` on the PATH';

/** The user's settings for other projects must not reach this build, and no go.mod may start a download. */
const SETTINGS = { GOTOOLCHAIN: 'local', GOWORK: 'off', GOFLAGS: '', GO111MODULE: 'on' };

export function runGo(
  { program, settings }: Go,
  words: readonly string[],
  signal: AbortSignal,
): Promise<{ readonly stdout: string; readonly problem?: string }> {
  const cwd = join(packageRoot(), 'adapters', 'go');
  const env = { ...process.env, ...SETTINGS, ...settings };
  return new Promise((resolve) => {
    execFile(program, words, { cwd, signal, env, maxBuffer: 64 << 20 }, (error, stdout, stderr) => {
      if (error === null) return resolve({ stdout });
      resolve({
        stdout,
        problem: error.code === 'ENOENT' ? NO_GO : stderr.trim() || error.message,
      });
    });
  });
}
