// Decides whether an output may replace a file, or whether that file is the user's work.

import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { basename, dirname, relative, sep } from 'node:path';
import { describeSystemError } from '../common/exit.ts';
import { hasFingerprint, matchesItsFingerprint } from './fingerprint.ts';
import { readOutputMark } from './output-mark.ts';
import { readText } from './read.ts';

/**
 * The kind of file that a command is about to write. `report` includes traces, logs, diagrams and pages.
 */
export type OutputKind = 'report' | 'scenario' | 'history';

/** The folders that only Whitewater and its action fill. Outputs before 2.0.0 have no mark. */
const OWN_FOLDERS = ['whitewater-out', 'whitewater-pages'];

export const UNMARKED_FILE = 'exists, and is not marked as an output of Whitewater';

const HEAD_BYTES = 16_384;

/**
 * Why an output of this kind must not overwrite a file, such as "is a list of known bugs".
 * Undefined if it may, as for a device, a pipe or a folder. Follows symbolic links. `folder` is the
 * current folder.
 */
export function whyFileMustBeKept(
  path: string,
  kind: OutputKind,
  folder: string,
): string | undefined {
  if (basename(path).toLowerCase() === PROJECT_FILE_NAME) return 'is the name of a project file';
  const size = sizeOfFile(path);
  if (size === 0) return undefined;
  let found: ReturnType<typeof readHeadAndMark>;
  try {
    found = readHeadAndMark(path);
  } catch (error) {
    return `exists, and cannot be checked (${describeSystemError(error)})`;
  }
  const { head, mark } = found;
  if (mark === 'unedited' || (size <= HEAD_BYTES && head.trim() === '')) return undefined;
  if (mark === 'edited') return 'was edited after Whitewater wrote it';
  if (/^\s*\{[^]*"findings"\s*:/.test(head)) return 'is a list of known bugs';
  const read = readText(path, path);
  const text = read.ok ? read.text : '';
  if (/\.raft$/i.test(path) || hasFingerprint(text)) return whyScenarioMustBeKept(text, kind);
  // The REPL only appends to its history, which holds typed lines, none of them empty.
  if (kind === 'history' && !/^\s*[{<#/]|\n\r?\n/.test(head)) return undefined;
  const folders = relative(folder, dirname(path)).split(sep);
  if (folders.some((name) => OWN_FOLDERS.includes(name))) return undefined;
  return UNMARKED_FILE;
}

/**
 * Why a scenario must not be replaced. A saved failure may have become one of the user's tests, so
 * only another scenario may replace it, and only if it is unedited.
 */
function whyScenarioMustBeKept(text: string, kind: OutputKind): string | undefined {
  if (kind !== 'scenario') return 'is a scenario';
  if (matchesItsFingerprint(text)) return undefined;
  return hasFingerprint(text)
    ? 'is a scenario that was edited after Whitewater wrote it'
    : 'is a scenario that may be your own work';
}

/** A file's size in bytes, or 0 if it is not a regular file. A later write reports any problem. */
function sizeOfFile(path: string): number {
  try {
    const found = statSync(path);
    return found.isFile() ? found.size : 0;
  } catch {
    return 0;
  }
}

function readHeadAndMark(path: string): {
  readonly head: string;
  readonly mark: ReturnType<typeof readOutputMark>;
} {
  const descriptor = openSync(path, 'r');
  try {
    const bytes = Buffer.alloc(HEAD_BYTES);
    const head = bytes.toString('utf8', 0, readSync(descriptor, bytes, 0, HEAD_BYTES, 0));
    return { head, mark: readOutputMark(descriptor) };
  } finally {
    closeSync(descriptor);
  }
}

export const PROJECT_FILE_NAME = 'whitewater.config.json';
