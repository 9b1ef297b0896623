// The files of a page as one compressed file. The gallery has an engine for each bug, and these are
// almost equal, so they take a twentieth of the space together.

import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';

/** The text of each file, by its path. */
export type PageFiles = ReadonlyMap<string, string>;

export function archiveOf(files: PageFiles): Buffer {
  const params = {
    [constants.BROTLI_PARAM_QUALITY]: 5,
    [constants.BROTLI_PARAM_LGWIN]: constants.BROTLI_MAX_WINDOW_BITS,
  };
  return brotliCompressSync(JSON.stringify([...files]), { params });
}

/** Errors: throws if it is damaged. */
export function filesIn(archive: Uint8Array): PageFiles {
  return new Map(JSON.parse(brotliDecompressSync(archive).toString()) as [string, string][]);
}
