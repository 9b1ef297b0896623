// Reads the text of a history file, which may be compressed with gzip.

import { gunzipSync } from 'node:zlib';
import { decoded, FILE_BYTES_MAX, type FileText, readText } from '../../system/files/read.ts';
import type { Host } from '../../system/host.ts';

/**
 * Matches the extension `.gz`. Whether a file is decompressed depends on its first bytes, and not
 * on its extension.
 */
export const GZIP = /\.gz$/i;

export const TOO_LARGE_HINT = 'record a shorter run, or split the history by key';

export function textOfFile(path: string, shown: string): FileText {
  return withSizeHint(readText(path, shown, historyText));
}

export async function textOfInput(host: Host): Promise<FileText> {
  return withSizeHint(await host.readInput(FILE_BYTES_MAX, historyText));
}

function withSizeHint(read: FileText): FileText {
  return !read.ok && read.isTooLarge
    ? { ok: false, problem: `${read.problem}; ${TOO_LARGE_HINT}` }
    : read;
}

function historyText(bytes: Buffer, shown: string): FileText {
  // An empty `.gz` file is treated as damaged, or it would look like a client that did nothing.
  const isCompressed =
    bytes.toString('hex', 0, 2) === '1f8b' || (bytes.length < 2 && GZIP.test(shown));
  let plain = bytes;
  try {
    if (isCompressed) plain = gunzipSync(bytes, { maxOutputLength: FILE_BYTES_MAX });
  } catch (error) {
    return gzipProblem(error as NodeJS.ErrnoException, shown);
  }
  if (plain.toString('latin1', 257, 262) === 'ustar' && plain.includes(0))
    return { ok: false, problem: `${shown} is a tar archive; unpack it, and name the folder` };
  // A log can contain any bytes, and we never write it back, so Latin-1 is a safe fallback.
  return decoded(plain, shown, 'latin1');
}

function gzipProblem({ code }: NodeJS.ErrnoException, shown: string): FileText {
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
