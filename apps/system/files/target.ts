// Checks a file that the user has named as an output, before any test runs.

import { accessSync, constants, readlinkSync, realpathSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { printable } from '../../../sim/view/index.ts';
import { shellQuoted } from '../../command-line/index.ts';
import { describeSystemError, UsageError } from '../common/exit.ts';
import { freeFileName, unusedNumberedName } from './free-name.ts';
import { type OutputKind, UNMARKED_FILE, whyFileMustBeKept } from './users-work.ts';
import { requireRegularFile } from './write.ts';

interface OutputOption {
  /** The option that names the file, such as `--save`. */
  readonly option: string;
  readonly folder: string;
}

interface OutputCheckOptions extends OutputOption {
  readonly writes: OutputKind;
}

/** The most symbolic links that are followed in a row, as on Linux. */
const SYMLINK_HOPS_MAX = 40;

/**
 * Checks an output file that the user has named, and returns its absolute path. Errors: a
 * `UsageError` if it cannot be written, or if it holds the user's own work.
 */
export function checkedOutputPath(typed: string, options: OutputCheckOptions): string {
  refuseToOverwriteUserFile(typed, options);
  return checkedWritablePath(typed, options);
}

/**
 * Checks that a file can be written, and returns its absolute path. Unlike `checkedOutputPath`, it
 * accepts a file that the user wrote, so it suits files that are edited in place.
 */
export function checkedWritablePath(typed: string, { option, folder }: OutputOption): string {
  if (typed === '') {
    throw new UsageError(`${option} needs the name of a file`, `such as ${option} found.raft`);
  }
  const path = followSymlinks(resolve(folder, typed));
  try {
    const found = requireRegularFile(path, typed);
    accessSync(dirname(path), constants.W_OK);
    if (found !== undefined) accessSync(path, constants.W_OK);
  } catch (error) {
    if (error instanceof UsageError) throw error;
    throw new UsageError(
      `cannot write ${typed}: ${describeSystemError(error, 'write')}`,
      `give another file by ${option}`,
    );
  }
  return path;
}

/** Throws a `UsageError` if an output would replace a file that the user wrote or edited. */
export function refuseToOverwriteUserFile(
  typed: string,
  { option, folder, writes }: OutputCheckOptions,
): void {
  const path = resolve(folder, typed);
  const work = isStreamPath(path)
    ? undefined
    : whyFileMustBeKept(followSymlinks(path), writes, folder);
  if (work === undefined) return;
  // With `-o tests/*.raft`, the user forgot the report's name and the shell put a test in its
  // place. So do not suggest another .raft name.
  const isMisplaced = writes !== 'scenario' && /\.raft$/i.test(typed);
  const other = isMisplaced
    ? freeFileName(`${writes}.txt`, folder, () => false)
    : unusedNumberedName(typed, folder);
  throw new UsageError(
    `${printable(typed)} ${work}, so ${option} does not write to it`,
    `name another file, as in ${option} ${printable(shellQuoted(other))}`,
    work === UNMARKED_FILE ? 'if it is an output of a release before 2.0.0, delete it' : undefined,
  );
}

/**
 * Whether a path is a stream such as `/dev/stdout`, even if the shell has redirected it to a file,
 * or a named pipe of Windows.
 */
export function isStreamPath(path: string): boolean {
  return /^(\/dev\/std(out|err)|\/(dev|proc\/self)\/fd\/\d+)$|^\\\\(\.|\?(?=\\pipe\\))\\/.test(
    path,
  );
}

/** Follows the symbolic links of a path that the user has named, even if the target is missing. */
export function followSymlinks(named: string): string {
  let path = named;
  for (let links = 0; links < SYMLINK_HOPS_MAX && !isStreamPath(path); links++) {
    try {
      const target = readlinkSync(path);
      path = resolve(realpathSync(dirname(path)), target);
    } catch {
      break;
    }
  }
  return path;
}
