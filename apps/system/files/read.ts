// Reads one file, after checking its size, kind and encoding.

import { closeSync, constants, fstatSync, openSync, readFileSync } from 'node:fs';
import { decoderFor } from '../../page-data/decoding.ts';
import { describeSystemError } from '../common/exit.ts';
import type { FileReadResult, FileDecoder } from '../common/host.ts';

/** The largest file that is read, in bytes. */
export const FILE_BYTES_MAX = 10_000_000;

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

/** Decodes a file that may be rewritten. An invalid byte is refused, because the rewrite would lose it. */
export function decodeFileText(bytes: Buffer, shown: string): FileReadResult {
  const read = decodeForeignText(bytes, shown);
  if (!read.ok || !read.text.includes('\uFFFD')) return read;
  try {
    return { ok: true, text: decoderFor(bytes, true).decode(bytes) };
  } catch {
    const line = read.text.slice(0, read.text.indexOf('\uFFFD')).split('\n').length;
    const encoding = decoderFor(bytes).encoding.toUpperCase();
    return failedRead(
      `${shown} is not a text file: its bytes are not ${encoding}, first in line ${line}; save it as UTF-8`,
    );
  }
}

/** Decodes a file that is only read, such as a log. An invalid byte becomes U+FFFD. */
export function decodeForeignText(bytes: Buffer, shown: string): FileReadResult {
  const text = decoderFor(bytes).decode(bytes);
  if (!text.includes('\0')) return { ok: true, text };
  return failedRead(
    `${shown} is not a text file: it has bytes of value 0; if it is UTF-16, save it as UTF-8`,
  );
}

function failedRead(problem: string): FileReadResult {
  return { ok: false, problem };
}
