// The text of a history's file, which may be compressed with gzip.

import { gunzipSync } from 'node:zlib';
import { decoded, FILE_BYTES_MAX, type FileText, readText } from '../../system/files/read.ts';
import type { Host } from '../../system/host.ts';

/** The ending of a compressed file. Only a search needs it: the first bytes decide how a file is read. */
export const GZIP = /\.gz$/i;

/** What to do about a history that is too large. */
export const SHORTEN = 'record a shorter run, or split the history by key';

export function textOfFile(path: string, shown: string): FileText {
  return advised(readText(path, shown, historyText));
}

export async function textOfInput(host: Host): Promise<FileText> {
  return advised(await host.readInput(FILE_BYTES_MAX, historyText));
}

function advised(read: FileText): FileText {
  return !read.ok && read.isTooLarge ? { ok: false, problem: `${read.problem}; ${SHORTEN}` } : read;
}

function historyText(bytes: Buffer, shown: string): FileText {
  // An empty file would pass for that of a client that did nothing.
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
  // A log has whatever bytes its programs wrote, and we never write it again.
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
