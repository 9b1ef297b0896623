// Expands what the user typed (files, folders, globs, `-`) into a list of scenario files.

import { type Dirent, existsSync, lstatSync, readdir, statSync } from 'node:fs';
import { dirname, resolve, sep } from 'node:path';
import type { GlobOptions } from 'tinyglobby';
import { STANDARD_INPUT } from '../../command-line/index.ts';
import { describeSystemError, UsageError } from '../common/exit.ts';
import type { CommandHost } from '../common/host.ts';
import { displayPathOf } from './port.ts';
import { FILE_BYTES_MAX, readText } from './read.ts';

const PROGRAM_FILE = /\.(?:[cm]?[jt]sx?|go|rs|py|java|kt|c|cc|cpp|h|sh)$/i;

/** An input file that a path, folder or glob on the command line has selected. */
export interface InputFile {
  /** The absolute path. */
  readonly path: string;
  /** The path as reports write it: `/`-separated, and relative if it is in the current folder. */
  readonly shown: string;
  /** Lines of the tests that were asked for, as in `my-test.raft:4`; all tests when absent. */
  readonly lines?: readonly number[] | undefined;
  /** The file's text, if it came from standard input. */
  readonly text?: string;
}

/** The extension of scenario files. */
const SCENARIO_EXTENSION = '.raft';

/** Folders that a search for scenario files skips, unless the user names them. */
const SKIPPED_FOLDER_GLOBS = ['**/node_modules/**', '**/.*/**'];

/**
 * A file of this name lists paths or globs, one per line, that a search of its folder or of a
 * parent folder skips. A file or folder that the user names directly is never skipped.
 */
const IGNORE_FILE_NAME = '.whitewaterignore';

/** Options for expanding the paths on a command line into files. */
export interface FileSearchOptions {
  /** Whether a path may end in a line number that selects one test, as in `my-test.raft:4`. */
  readonly picksTests?: boolean;
  /** The extensions of the files to collect from a folder. */
  readonly endings?: readonly string[];
}

/**
 * The files that some paths name, without duplicates. They are in the order typed, and sorted by
 * path within a folder or a glob. An unreadable folder is listed too, so that reading it reports
 * the reason. Errors: a `UsageError` for a path that matches nothing.
 */
export async function collectFiles(
  paths: readonly string[],
  folder: string,
  { picksTests = false, endings = [SCENARIO_EXTENSION] }: FileSearchOptions = {},
): Promise<InputFile[]> {
  const found = new Map<string, InputFile>();
  for (const typed of paths) {
    const picked = picksTests ? parsePathWithLine(typed, folder) : undefined;
    for (const path of await expandPathArgument(picked?.path ?? typed, folder, endings)) {
      const lines = withRequestedLine(found.get(path), picked?.line);
      found.set(path, { path, shown: displayPathOf(path, folder), lines });
    }
  }
  return [...found.values()];
}

/**
 * The one file that a path names, perhaps with the line of a test. Errors: a `UsageError` unless
 * the path matches exactly one file.
 */
export async function findExactlyOneFile(typed: string, folder: string): Promise<InputFile> {
  const [file, ...others] = await collectFiles([typed], folder, { picksTests: true });
  if (file !== undefined && others.length === 0) return file;
  throw new UsageError(`${typed} matches ${others.length + 1} files`, 'name one of them');
}

/**
 * The files that paths name, or standard input for `-`. Errors: a `UsageError` if they cannot be
 * read.
 */
export async function collectFilesOrStdin(
  paths: readonly string[],
  host: CommandHost,
): Promise<InputFile[]> {
  if (!paths.includes('-')) return collectFiles(paths, host.folder);
  if (paths.length > 1) {
    throw new UsageError('`-` cannot be combined with other paths', 'it means standard input');
  }
  const read = await host.readInput(FILE_BYTES_MAX);
  if (!read.ok) throw new UsageError(read.problem);
  const path = resolve(host.folder, STANDARD_INPUT);
  return [{ path, shown: STANDARD_INPUT, text: read.text }];
}

/**
 * Splits `my-test.raft:4` into path and line. Undefined for anything else, including a file that
 * really has such a name.
 */
export function parsePathWithLine(
  typed: string,
  folder: string,
): { readonly path: string; readonly line: number } | undefined {
  const parts = /^(.+):([0-9]{1,9})$/.exec(typed);
  if (parts?.[1] === undefined || existsSync(resolve(folder, typed))) return undefined;
  const path = resolve(folder, parts[1]);
  return isFile(path) ? { path: parts[1], line: Number(parts[2]) } : undefined;
}

/**
 * Adds a line number, as in `my-test.raft:4`, to those already requested of a file. Undefined means
 * all tests of the file, and overrides any line numbers.
 */
function withRequestedLine(
  known: InputFile | undefined,
  line: number | undefined,
): readonly number[] | undefined {
  if (line === undefined || (known !== undefined && known.lines === undefined)) return undefined;
  return [...(known?.lines ?? []), line];
}

async function expandPathArgument(
  typed: string,
  folder: string,
  endings: readonly string[],
): Promise<string[]> {
  if (typed === '') throw new UsageError('a path is empty', 'name a file, a folder or a glob');
  const path = resolve(folder, typed);
  const kind = pathKindOf(path, typed);
  if (kind === 'file' && PROGRAM_FILE.test(path))
    throw new UsageError(
      `${typed} is a program, and not a scenario`,
      'name a .raft file, or a folder with such files',
      'a test in TypeScript runs in your own test runner, and an adapter with --adapter',
    );
  if (kind === 'file') return [path];
  if (kind === 'folder') return filesInFolder(path, typed, endings);
  return filesOfGlob(typed, folder);
}

function pathKindOf(path: string, typed: string): 'file' | 'folder' | 'none' {
  try {
    return statSync(path).isDirectory() ? 'folder' : 'file';
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code !== 'ENOENT' && code !== 'ENOTDIR' && code !== 'ENAMETOOLONG') {
      throw new UsageError(`cannot read ${typed}: ${describeSystemError(error)}`);
    }
    return 'none';
  }
}

async function filesInFolder(
  path: string,
  typed: string,
  endings: readonly string[],
): Promise<string[]> {
  const patterns = endings.map((ending) => `**/*${ending}`);
  // Without `expandDirectories: false`, a folder such as `My.Raft` would match all files in it.
  const ofFiles = { caseSensitiveMatch: false, expandDirectories: false };
  const { found, refused } = await searchFolder(patterns, path, ofFiles);
  const { found: ignoreFiles } = await searchFolder([`**/${IGNORE_FILE_NAME}`], path, {
    dot: true,
  });
  const ignored = new Set<string>();
  for (const file of ignoreFiles) for (const each of await filesIgnoredBy(file)) ignored.add(each);
  const left = [...found.filter((file) => !ignored.has(file)), ...refused];
  if (left.length === 0) {
    const ignores = found.length === 0 ? '' : ` that ${IGNORE_FILE_NAME} does not leave out`;
    throw new UsageError(
      `no ${endings.join(', ')} files in ${typed} or below it${ignores}`,
      'name a folder that has some, or a file',
    );
  }
  return sortedAbsolutePaths(left);
}

/**
 * The files that an ignore file leaves out. A line is a path or a glob from its folder; `#` begins
 * a comment.
 */
async function filesIgnoredBy(ignoreFile: string): Promise<readonly string[]> {
  const read = readText(ignoreFile, IGNORE_FILE_NAME);
  if (!read.ok) throw new UsageError(read.problem);
  const lines = read.text.split(/\r?\n/).map((line) => line.trim());
  const patterns = lines.filter((line) => line !== '' && !line.startsWith('#'));
  if (patterns.length === 0) return [];
  return (
    await searchFolder([...patterns, ...patterns.map(escapeGlobBrackets)], dirname(ignoreFile), {
      dot: true,
    })
  ).found;
}

async function filesOfGlob(typed: string, folder: string): Promise<string[]> {
  const { isDynamicPattern } = await import('tinyglobby');
  // Leading folders that exist are taken literally, whatever characters their names have.
  const parts = typed.replaceAll(sep, '/').split('/');
  const startOf = (length: number): string =>
    resolve(folder, [...parts.slice(0, length), ''].join('/'));
  const named = parts.findLastIndex((_, length) => existsSync(startOf(length)));
  const pattern = parts.slice(named).join('/');
  if (!isDynamicPattern(pattern)) throw missingPathError(typed, folder);
  const matches = async (glob: string): Promise<string[]> => {
    const { found, refused } = await searchFolder([glob], startOf(named), {
      ignore: ['**/node_modules/**'],
      expandDirectories: !/\*\.\w+$/.test(glob),
    });
    return [...found, ...refused];
  };
  let files = await matches(pattern);
  if (files.length === 0 && escapeGlobBrackets(pattern) !== pattern)
    files = await matches(escapeGlobBrackets(pattern));
  if (files.length === 0) {
    throw new UsageError(
      `no file matches ${typed}`,
      `a glob such as 'scenarios/**/*${SCENARIO_EXTENSION}' goes in quotes, so that the shell leaves it alone`,
    );
  }
  return sortedAbsolutePaths(files);
}

/** Escapes the brackets and parentheses of a glob, so that it matches a name like `copy (1)`. */
function escapeGlobBrackets(glob: string): string {
  return glob.replace(/[[\]()]/g, '\\$&');
}

/** The error for a missing path. It names the missing part, or suggests the extension. */
function missingPathError(typed: string, folder: string): UsageError {
  if (
    !typed.endsWith(SCENARIO_EXTENSION) &&
    existsSync(resolve(folder, typed + SCENARIO_EXTENSION))
  ) {
    return new UsageError(
      `there is no file or folder ${typed}`,
      `did you mean ${typed}${SCENARIO_EXTENSION}?`,
    );
  }
  if (isDanglingSymlink(resolve(folder, typed))) {
    return new UsageError(`${typed} is a symbolic link that leads nowhere`);
  }
  const parts = typed.split(/[\\/]/);
  for (let length = 1; length < parts.length; length += 1) {
    const part = parts.slice(0, length).join('/');
    if (part !== '' && !existsSync(resolve(folder, part))) {
      return new UsageError(
        `there is no ${typed}: the folder ${part} does not exist`,
        CHECK_PATH_HINT,
      );
    }
  }
  return new UsageError(`there is no file or folder ${typed}`, CHECK_PATH_HINT);
}

const CHECK_PATH_HINT = 'check the spelling, and the folder you are in';

function isFile(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isFile() === true;
}

function isDanglingSymlink(path: string): boolean {
  return lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() === true;
}

/** Sorts by code units, because the order must not depend on the machine's locale. */
function sortedAbsolutePaths(files: readonly string[]): string[] {
  return files.map((file) => resolve(file)).sort((a, b) => (a < b ? -1 : a > b ? 1 : 0));
}

/** Searches a folder and those below it. `refused` are the folders that could not be listed. */
async function searchFolder(
  patterns: readonly string[],
  cwd: string,
  options: Pick<GlobOptions, 'ignore' | 'dot' | 'caseSensitiveMatch' | 'expandDirectories'> = {},
): Promise<{ readonly found: readonly string[]; readonly refused: ReadonlySet<string> }> {
  const { glob } = await import('tinyglobby');
  const refused = new Set<string>();
  const list = (path: string, listing: { withFileTypes: true }, answer: ReaddirCallback): void =>
    readdir(path, listing, (error, entries) => {
      if (error !== null && error.code !== 'ENOENT') refused.add(path);
      answer(error, entries);
    });
  // `readdir` has many overloads, but tinyglobby uses only this one.
  const fs = { readdir: list as typeof readdir };
  const usual = {
    cwd,
    fs,
    absolute: true,
    followSymbolicLinks: false,
    ignore: SKIPPED_FOLDER_GLOBS,
  };
  return { found: await glob(patterns, { ...usual, ...options }), refused };
}

type ReaddirCallback = (error: NodeJS.ErrnoException | null, entries: Dirent[]) => void;
