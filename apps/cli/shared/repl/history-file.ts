// The REPL's history file, which holds the typed lines, oldest first. Damaged lines are skipped,
// and no problem with the file keeps the REPL from starting.

import { closeSync, constants, fstatSync, openSync, readSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, isAbsolute, join } from 'node:path';
import { describeSystemError } from '../../../system/common/exit.ts';
import { makeFolder } from '../../../system/files/make-folder.ts';
import { replaceFile } from '../../../system/files/replace.ts';
import { writeText } from '../../../system/files/write.ts';
import { counted } from '../../../../sim/view/index.ts';

/** The most lines that the history keeps. */
const MAX_HISTORY_LINES = 1_000;
/** The longest line that the REPL's history keeps, in characters. */
const MAX_HISTORY_LINE_LENGTH = 1_000;
/** The most bytes that are read from the history file, counted from its end. */
const MAX_HISTORY_BYTES_READ = 1_000_000;

/** The REPL's history: the lines that were typed in earlier sessions, and a way to append more. */
export interface HistoryFile {
  /** The lines of earlier sessions, oldest first. */
  readonly lines: readonly string[];
  /** Warnings about the file, to print when the REPL starts. */
  readonly remarks: readonly string[];
  /** Appends a line. Returns a message if writing fails, but only for the first failure. */
  add(line: string): string | undefined;
}

/** The default path of the history; null for a user without a home folder. */
export function defaultHistoryPath(environment: NodeJS.ProcessEnv): string | null {
  const { XDG_STATE_HOME: state, HOME } = environment;
  // The XDG base directory specification says to ignore relative paths.
  if (state !== undefined && isAbsolute(state)) return join(state, 'whitewater', 'history');
  const home = HOME ?? homeFolderOrNull();
  // An empty HOME would mean the current folder.
  if (home === null || !isAbsolute(home)) return null;
  return join(home, '.local', 'state', 'whitewater', 'history');
}

/** The user's home folder; null if the system does not know the user. */
function homeFolderOrNull(): string | null {
  try {
    return homedir();
  } catch {
    return null;
  }
}

/** Opens the REPL's history file. Never throws: a problem is returned in `remarks`. */
export function openHistory(path: string): HistoryFile {
  const read = readFileTail(path);
  if (typeof read === 'string') {
    return { lines: [], remarks: [`no history: ${path}: ${read}`], add: () => undefined };
  }
  const written = read.text.split(/\r?\n/);
  const sound = written.filter(isValidHistoryLine);
  const damaged = written.filter((line) => line !== '' && !isValidHistoryLine(line)).length;
  const lines = sound.slice(-MAX_HISTORY_LINES);
  const remarks: string[] = [];
  if (damaged > 0) {
    remarks.push(`history: skipped ${counted(damaged, 'damaged line')} in ${path}`);
  }
  if (sound.length > 2 * MAX_HISTORY_LINES || read.isCut) rewriteHistoryFile(path, lines);
  let isTorn = read.text !== '' && !read.text.endsWith('\n');
  let hasFailed = false;
  return {
    lines,
    remarks,
    add(line) {
      if (!isValidHistoryLine(line) || hasFailed) return undefined;
      try {
        makeFolder(dirname(path), 0o700);
        writeText(path, `${isTorn ? '\n' : ''}${line}\n`, { existing: 'append', mode: 0o600 });
        isTorn = false;
        return undefined;
      } catch (error) {
        hasFailed = true;
        return `cannot save the history: ${path}: ${describeSystemError(error, 'write')}`;
      }
    },
  };
}

// eslint-disable-next-line no-control-regex -- control characters are exactly what this is about
const UNTYPEABLE_CHARACTER = /[\u0000-\u001f\u007f-\u009f\ufffd]/;

/**
 * Whether a line belongs in the history: not blank, not too long, and without control characters.
 */
function isValidHistoryLine(line: string): boolean {
  return (
    line.trim() !== '' && line.length <= MAX_HISTORY_LINE_LENGTH && !UNTYPEABLE_CHARACTER.test(line)
  );
}

/** The end of a file, or why it cannot be read. A missing file counts as empty. */
function readFileTail(path: string): { readonly text: string; readonly isCut: boolean } | string {
  let descriptor: number | undefined;
  try {
    // Without O_NONBLOCK, opening a pipe would wait for a writer.
    descriptor = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
    const status = fstatSync(descriptor);
    if (!status.isFile()) return 'it is not a regular file';
    const length = Math.min(status.size, MAX_HISTORY_BYTES_READ);
    const bytes = new Uint8Array(length);
    const count = readSync(descriptor, bytes, 0, length, status.size - length);
    const text = new TextDecoder().decode(bytes.subarray(0, count));
    const isCut = length < status.size;
    return { text: isCut ? text.slice(text.indexOf('\n') + 1) : text, isCut };
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    return code === 'ENOENT' ? { text: '', isCut: false } : describeSystemError(error);
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}

/** Rewrites the history file with only `lines`. A failure is ignored. */
function rewriteHistoryFile(path: string, lines: readonly string[]): void {
  try {
    replaceFile(path, `${lines.join('\n')}\n`, path);
  } catch {
    // Ignore the error: the file only stays too long, and the next REPL session shortens it.
  }
}
