// Builds a variant as a user would: in a project that `init` has written.

import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { copyFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { BUGS, type Variant } from './variants.ts';

const COMMAND = resolve('bin/whitewater.js');
export const FIXTURES = resolve('fixtures/go-servers');

/** Replaces the folder. */
export function buildProject(folder: string, { files, edits }: Variant): void {
  writeProject(folder, { files, edits: [...BUGS.map(({ edit }) => edit), ...edits] });
  const bug = 'package main\n\nimport "os"\n\nvar bug = os.Getenv("BUG")\n';
  writeFileSync(join(folder, 'server/bug.go'), bug);
  compile(folder);
}

/** Replaces the folder, and plants no bug. */
export function writeProject(folder: string, { files, edits }: Variant): void {
  rmSync(folder, { recursive: true, force: true });
  execFileSync(process.execPath, [COMMAND, 'init', 'go', folder, '--server']);
  for (const [to, from] of Object.entries(files)) {
    copyFileSync(join(FIXTURES, from), join(folder, to));
  }
  for (const [file, old, replacement] of edits) {
    const path = join(folder, 'server', file);
    const text = readFileSync(path, 'utf8');
    assert.equal(text.split(old).length, 2, `${file} must have this once: ${old}`);
    writeFileSync(path, text.replace(old, replacement));
  }
}

export function compile(folder: string): void {
  simgo(folder, 'build', '-o', 'bin/adapter', './server');
}

export function simgo(cwd: string, ...words: string[]): void {
  execFileSync('go', ['run', './goroutines/simgo', ...words], { cwd, stdio: 'inherit' });
}

/** Returns the report. The command must fail with a bug, and pass without one. */
export function whitewater(cwd: string, line: string, bug = '', habits = ''): string {
  const words = [COMMAND, ...line.split(' '), '--adapter', 'bin/adapter'];
  const env = { ...process.env, BUG: bug, HABITS: habits };
  const { status, stdout, stderr } = spawnSync(process.execPath, words, {
    cwd,
    env,
    encoding: 'utf8',
  });
  assert.equal(
    status,
    bug === '' ? 0 : 1,
    `in ${cwd}: HABITS=${habits} BUG=${bug} whitewater ${line}\n${stdout}${stderr}`,
  );
  return stdout;
}
