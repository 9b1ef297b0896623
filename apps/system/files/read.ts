// Reads one file, after checking its size, kind and encoding.

import { isUtf8 } from 'node:buffer';
import { closeSync, constants, fstatSync, openSync, readFileSync } from 'node:fs';
import { describeSystemError } from '../exit.ts';

/** The largest file that is read, in bytes. */
export const FILE_BYTES_MAX = 10_000_000;

/** A file's text, or why it cannot be read. */
export type FileReadResult =
  | { readonly ok: true; readonly text: string }
  | { readonly ok: false; readonly problem: string; readonly isTooLarge?: true };

/** Turns the bytes of a file into its text. `shown` is the file's name for error messages. */
export type FileDecoder = (bytes: Buffer, shown: string) => FileReadResult;

/**
 * How to treat bytes that are not UTF-8: refuse the file, or read them as Latin-1. A file that may
 * be rewritten must be refused, since a wrong guess would damage it.
 */
type InvalidUtf8Policy = 'refused' | 'latin1';

/** Reads a file. Never throws. `shown` is the path as messages write it. */
export function readText(
  path: string,
  shown: string,
  decode: FileDecoder = decodeFileText,
): FileReadResult {
  // A name with control characters could forge a line of a report.
  if (/[\p{Cc}\u2028-\u202e\u2066-\u2069]/u.test(shown)) {
    return failedRead(`cannot read ${JSON.stringify(shown)}: its name holds a control character`);
  }
  let descriptor: number | undefined;
  try {
    // Without O_NONBLOCK, opening a pipe without a writer would hang.
    descriptor = openSync(path, O_READ_NONBLOCK);
    const status = fstatSync(descriptor);
    if (status.isDirectory()) return failedRead(`${shown} is a folder, not a file`);
    if (!status.isFile()) return failedRead(`${shown} is not a regular file`);
    if (status.size > FILE_BYTES_MAX)
      return { ok: false, problem: fileTooLargeMessage(shown, status.size), isTooLarge: true };
    return decode(readFileSync(descriptor), shown);
  } catch (error) {
    return failedRead(`cannot read ${shown}: ${describeSystemError(error)}`);
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}

/** O_RDONLY | O_NONBLOCK where the platform has it. */
const O_READ_NONBLOCK = constants.O_RDONLY | (constants.O_NONBLOCK ?? 0);

function fileTooLargeMessage(shown: string, size: number): string {
  const grouped = (bytes: number): string => bytes.toLocaleString('en-US');
  return `${shown} has ${grouped(size)} bytes; a file has at most ${grouped(FILE_BYTES_MAX)}`;
}

/**
 * Decodes UTF-8, or UTF-16 with a byte order mark, as Windows PowerShell writes it. A binary file
 * is refused with a message that names it, and is not shown as garbage.
 */
export function decodeFileText(
  bytes: Buffer,
  shown: string,
  foreign: InvalidUtf8Policy = 'refused',
): FileReadResult {
  const encoding = BYTE_ORDER_MARKS.get(bytes.toString('hex', 0, 2));
  if (encoding !== undefined) return decodeUtf16File(bytes, shown, encoding);
  if (bytes.includes(0)) {
    const isUnmarked = /^(?:(?:[^\0]\0){4}|(?:\0[^\0]){4})/.test(bytes.toString('latin1', 0, 8));
    return isUnmarked
      ? failedRead(`${shown} seems to be UTF-16 without a byte order mark; save it as UTF-8`)
      : failedRead(`${shown} is not a text file: it has bytes of value 0`);
  }
  if (isUtf8(bytes)) return { ok: true, text: new TextDecoder().decode(bytes) };
  const letters = bytes.toString('latin1');
  if (foreign === 'latin1')
    return { ok: true, text: letters.replace(UTF8_SEQUENCE_PATTERN, decodeAsUtf8IfValid) };
  const line = letters.split('\n').findIndex((each) => !isUtf8(Buffer.from(each, 'latin1'))) + 1;
  return failedRead(
    `${shown} is not a text file: its bytes are not UTF-8, first in line ${line}; save it as UTF-8`,
  );
}

const BYTE_ORDER_MARKS = new Map([
  ['fffe', 'utf-16le'],
  ['feff', 'utf-16be'],
]);

/** Matches the bytes of one multi-byte UTF-8 character, in a text that was decoded as Latin-1. */
const UTF8_SEQUENCE_PATTERN =
  /[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3}/g;

function decodeAsUtf8IfValid(letters: string): string {
  const bytes = Buffer.from(letters, 'latin1');
  return isUtf8(bytes) ? bytes.toString() : letters;
}

function decodeUtf16File(bytes: Buffer, shown: string, encoding: string): FileReadResult {
  const problem = `${shown} is not a text file: it begins like UTF-16, but is cut off, damaged or in another encoding; save it as UTF-8`;
  try {
    const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
    return text.includes('\0') ? failedRead(problem) : { ok: true, text };
  } catch {
    return failedRead(problem);
  }
}

function failedRead(problem: string): FileReadResult {
  return { ok: false, problem };
}
