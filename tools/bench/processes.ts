// Compiles what a benchmark measures, and runs each measurement in its own process.

import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { buildSync } from 'esbuild';

/** The folder of the project. */
export const root = resolve(import.meta.dirname, '../..');
/** The folder of the compiled benchmarks. */
export const built = join(root, '.whitewater/bench');

/** An invalid argument. */
export class UsageError extends Error {}

/** An option's value. Errors: throws a `UsageError` unless it is a whole number from 1. */
export function wholeNumber(name: string, text: string): number {
  if (!/^[1-9]\d{0,8}$/.test(text))
    throw new UsageError(`${name} must be a whole number from 1 to 999999999 (got ${text})`);
  return Number(text);
}

/**
 * Compiles a program of this folder as the command is compiled: into one script. Returns its path.
 * With a `revision`, it measures the code of that commit instead.
 */
export function compile(name: string, revision?: string): string {
  const sources = revision === undefined ? root : checkOut(revision);
  const outfile = join(revision === undefined ? built : sources, `${name}.cjs`);
  const entryPoints = [join(sources, 'tools/bench', `${name}.ts`)];
  buildSync({
    entryPoints,
    outfile,
    bundle: true,
    platform: 'node',
    format: 'cjs',
    target: 'node26',
  });
  return outfile;
}

/** A folder with the sources of a commit, and the benchmarks as they are now. */
function checkOut(revision: string): string {
  const folder = join(built, 'revision');
  extract(revision, folder);
  cpSync(join(root, 'tools/bench'), join(folder, 'tools/bench'), {
    recursive: true,
    filter: (path) => basename(path) !== 'peers',
  });
  return folder;
}

/** Replaces a folder by the files of a commit. */
export function extract(revision: string, folder: string): void {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const archive = join(folder, 'sources.tar');
  outputOf('git', ['archive', '--output', archive, '--end-of-options', revision]);
  outputOf('tar', ['-xf', archive, '-C', folder]);
}

/** Runs a program to its end. Errors: throws if it fails. */
export function outputOf(program: string, words: readonly string[]): string {
  return execFileSync(program, words, {
    cwd: root,
    stdio: ['ignore', 'pipe', 'inherit'],
    encoding: 'utf8',
    maxBuffer: Infinity,
  });
}

/** The sum of the CPU times that bash's `times` has written to a file. */
export function secondsIn(file: string): number {
  const times = [...readFileSync(file, 'utf8').matchAll(/(\d+)m(\d+)[.,](\d+)s/g)];
  return times.reduce(
    (sum, [, minutes, whole, part]) => sum + 60 * +minutes + Number(`${whole}.${part}`),
    0,
  );
}

/** Measures each contender once per round. Returns the results by contender and round. */
export function inTurns<Contender, Result>(
  contenders: readonly Contender[],
  rounds: number,
  measure: (contender: Contender) => Result,
): Result[][] {
  const results = contenders.map((): Result[] => []);
  for (let round = 0; round < rounds; round++) {
    if (rounds <= 10) progress(`bench: round ${round + 1} of ${rounds}`);
    for (let turn = 0; turn < contenders.length; turn++) {
      // Each round starts with another contender, because the first one finds cold caches.
      const position = (turn + round) % contenders.length;
      results[position].push(measure(contenders[position]));
    }
  }
  return results;
}

/** Prints the progress, separately from the report. */
export function progress(text: string): void {
  process.stderr.write(`${text}\n`);
}

/** Runs a benchmark. An error becomes one line and the exit status. */
export function runBench(main: () => Promise<void> | void): void {
  Promise.resolve()
    .then(main)
    .catch((error: unknown) => {
      progress(`bench: ${error instanceof Error ? error.message : String(error)}`);
      process.exitCode = error instanceof UsageError ? 2 : 1;
    });
}
