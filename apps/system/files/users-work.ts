// Decides whether an output may replace a file, or whether that file is the user's work.

import { closeSync, fstatSync, openSync, readSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import { describeSystemError } from '../exit.ts';
import { PROJECT_FILE_NAME } from '../project-file.ts';
import { hasFingerprint, matchesItsFingerprint } from './fingerprint.ts';
import { type FileHeadAndTail, isLogFileName, isWhitewaterOutput } from './own-output.ts';
import { decodeFileText, readText } from './read.ts';

/**
 * The kind of file that a command is about to write. `report` includes traces, diagrams and pages.
 */
export type OutputKind = 'report' | 'scenario' | 'log' | 'history';

const HEAD_AND_TAIL_BYTES = 16_384;

/**
 * Why an output of this kind must not overwrite a file, such as "is a list of known bugs".
 * Undefined if it may, as for a device, a pipe or a folder. Follows symbolic links.
 */
export function whyFileMustBeKept(path: string, kind: OutputKind): string | undefined {
  if (basename(path).toLowerCase() === PROJECT_FILE_NAME) return 'is the name of a project file';
  const size = sizeOfFile(path);
  if (size === 0) return undefined;
  let ends: FileHeadAndTail;
  try {
    ends = readHeadAndTail(path);
  } catch (error) {
    return `exists, and cannot be checked (${describeSystemError(error)})`;
  }
  if (size <= HEAD_AND_TAIL_BYTES && ends.head.trim() === '') return undefined;
  if (isWhitewaterOutput(ends)) return undefined;
  if (/^\s*\{[^]*"findings"\s*:/.test(ends.head)) return 'is a list of known bugs';
  if (/\.raft$/i.test(path) || hasFingerprint(ends.head + ends.tail))
    return whyScenarioMustBeKept(path, kind);
  if (kind === 'log' && isLogFileName(path)) return undefined;
  // The REPL's history holds only typed lines, none of them empty.
  if (kind === 'history' && !/^\s*[{<#/]|\n\r?\n/.test(ends.head)) return undefined;
  return 'exists, and is not an output of Whitewater';
}

/**
 * Why a scenario must not be replaced. A saved failure may have become one of the user's tests, so
 * only another scenario may replace it, and only if it is unedited.
 */
function whyScenarioMustBeKept(path: string, kind: OutputKind): string | undefined {
  if (kind !== 'scenario') return 'is a scenario';
  const read = readText(path, path);
  if (read.ok && matchesItsFingerprint(read.text)) return undefined;
  return read.ok && hasFingerprint(read.text)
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

/** Reads only the start and the end of a file, because a trace can have gigabytes. */
function readHeadAndTail(path: string): FileHeadAndTail {
  const descriptor = openSync(path, 'r');
  try {
    const bytesAt = (position: number): Buffer => {
      const bytes = Buffer.alloc(HEAD_AND_TAIL_BYTES);
      return bytes.subarray(0, readSync(descriptor, bytes, 0, HEAD_AND_TAIL_BYTES, position));
    };
    const first = bytesAt(0);
    // PowerShell redirects a report into a file as UTF-16.
    const read = decodeFileText(first, path);
    const head = read.ok ? read.text : first.toString();
    const rest = fstatSync(descriptor).size - HEAD_AND_TAIL_BYTES;
    return { head, tail: rest > 0 ? bytesAt(rest).toString() : head };
  } finally {
    closeSync(descriptor);
  }
}
