// Reads the text of a history file, which may be compressed with gzip.

import { gunzipSync } from 'node:zlib';
import { decodeForeignText, FILE_BYTES_MAX, readText } from '../../system/files/read.ts';
import type { CommandHost, FileReadResult } from '../../system/common/host.ts';

/**
 * Matches the extension `.gz`. Whether a file is decompressed depends on its first bytes, and not
 * on its extension.
 */
export const GZIP_EXTENSION = /\.gz$/i;

export const HISTORY_TOO_LARGE_HINT = 'record a shorter run, or split the history by key';

export function readHistoryFileText(path: string, shown: string): FileReadResult {
  return withHintIfTooLarge(readText(path, shown, decodeHistoryBytes));
}

export async function readHistoryFromStdin(host: CommandHost): Promise<FileReadResult> {
  return withHintIfTooLarge(await host.readInput(FILE_BYTES_MAX, decodeHistoryBytes));
}

function withHintIfTooLarge(read: FileReadResult): FileReadResult {
  return !read.ok && read.isTooLarge
    ? { ok: false, problem: `${read.problem}; ${HISTORY_TOO_LARGE_HINT}` }
    : read;
}

function decodeHistoryBytes(bytes: Buffer, shown: string): FileReadResult {
  // An empty `.gz` file is treated as damaged, or it would look like a client that did nothing.
  const isCompressed =
    bytes.toString('hex', 0, 2) === '1f8b' || (bytes.length < 2 && GZIP_EXTENSION.test(shown));
  let plain = bytes;
  try {
    if (isCompressed) plain = gunzipSync(bytes, { maxOutputLength: FILE_BYTES_MAX });
  } catch (error) {
    return describeGzipError(error as NodeJS.ErrnoException, shown);
  }
  if (plain.toString('latin1', 257, 262) === 'ustar' && plain.includes(0))
    return { ok: false, problem: `${shown} is a tar archive; unpack it, and name the folder` };
  return decodeForeignText(plain, shown);
}

function describeGzipError({ code }: NodeJS.ErrnoException, shown: string): FileReadResult {
  if (code === 'ERR_BUFFER_TOO_LARGE') {
    const problem = `${shown} expands to more than ${FILE_BYTES_MAX / 1_000_000} MB, the limit for a history's file`;
    return { ok: false, problem, isTooLarge: true };
  }
  const state = code === 'Z_BUF_ERROR' ? 'cut off' : 'damaged';
  return {
    ok: false,
    problem: `${shown} is a gzip file that is ${state}; copy or compress it again`,
  };
}
