// Runs the go command in the kit's folder.

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { packageRoot } from '../../system/common/version.ts';

export interface GoCommand {
  readonly program: string;
  /** Environment variables to set for the go command. */
  readonly settings?: Readonly<Record<string, string>>;
}

export const GO_NOT_FOUND_MESSAGE = 'there is no `go` on the PATH';

/**
 * Environment variables that shield the build from the user's Go settings, and that keep a go.mod
 * from starting a toolchain download.
 */
const GO_ENVIRONMENT = { GOTOOLCHAIN: 'local', GOWORK: 'off', GOFLAGS: '', GO111MODULE: 'on' };

export function runGo(
  { program, settings }: GoCommand,
  words: readonly string[],
  signal: AbortSignal,
): Promise<{ readonly stdout: string; readonly problem?: string }> {
  const cwd = join(packageRoot(), 'adapters', 'go');
  const env = { ...process.env, ...GO_ENVIRONMENT, ...settings };
  return new Promise((resolve) => {
    execFile(program, words, { cwd, signal, env, maxBuffer: 64 << 20 }, (error, stdout, stderr) => {
      if (error === null) return resolve({ stdout });
      resolve({
        stdout,
        problem: error.code === 'ENOENT' ? GO_NOT_FOUND_MESSAGE : stderr.trim() || error.message,
      });
    });
  });
}
