// Checks a file that the user has named as an output, before any test runs.

import { accessSync, constants, readlinkSync, realpathSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { printable, shellQuoted } from '../../../sim/view/index.ts';
import { systemReason, UsageError } from '../exit.ts';
import { freeName, unusedName } from './free-name.ts';
import { type OutputKind, usersWorkAt } from './users-work.ts';
import { refuseOddFile } from './write.ts';

interface Naming {
  /** The option that names the file, such as `--save`. */
  readonly option: string;
  readonly folder: string;
}

interface TargetOptions extends Naming {
  readonly writes: OutputKind;
}

/** As many as Linux follows. */
const LINKS_MAX = 40;

/** The path for `replaceFile`. Errors: a `UsageError` if it cannot or must not be written. */
export function targetPath(typed: string, options: TargetOptions): string {
  refuseUsersWork(typed, options);
  return writablePath(typed, options);
}

/** The same for a file that is edited in place. */
export function writablePath(typed: string, { option, folder }: Naming): string {
  if (typed === '') {
    throw new UsageError(`${option} needs the name of a file`, `such as ${option} found.raft`);
  }
  const path = behindLinks(resolve(folder, typed));
  try {
    const found = refuseOddFile(path, typed);
    accessSync(dirname(path), constants.W_OK);
    if (found !== undefined) accessSync(path, constants.W_OK);
  } catch (error) {
    if (error instanceof UsageError) throw error;
    throw new UsageError(
      `cannot write ${typed}: ${systemReason(error, 'write')}`,
      `give another file by ${option}`,
    );
  }
  return path;
}

/** Errors: a `UsageError` if the output would replace the user's work. */
export function refuseUsersWork(typed: string, { option, folder, writes }: TargetOptions): void {
  const path = resolve(folder, typed);
  const work = isStream(path) ? undefined : usersWorkAt(behindLinks(path), writes);
  if (work === undefined) return;
  // After `-o tests/*.raft`, the name of the report is missing, and no other .raft name would help.
  const isMisplaced = writes !== 'scenario' && /\.raft$/i.test(typed);
  const other = isMisplaced
    ? freeName(`${writes}.txt`, folder, () => false)
    : unusedName(typed, folder);
  throw new UsageError(
    `${printable(typed)} ${work}, so ${option} does not write to it`,
    `name another file, as in ${option} ${printable(shellQuoted(other))}`,
  );
}

/** Such as `/dev/stdout`, even if the shell has led it into a file, or a named pipe of Windows. */
export function isStream(path: string): boolean {
  return /^(\/dev\/std(out|err)|\/(dev|proc\/self)\/fd\/\d+)$|^\\\\(\.|\?(?=\\pipe\\))\\/.test(
    path,
  );
}

/** Where a path that the user has named leads, also if nothing is there yet. */
export function behindLinks(named: string): string {
  let path = named;
  for (let links = 0; links < LINKS_MAX && !isStream(path); links++) {
    try {
      const target = readlinkSync(path);
      path = resolve(realpathSync(dirname(path)), target);
    } catch {
      break;
    }
  }
  return path;
}
