// Packs the files of the browser viewer into one compressed archive. The bug gallery has a nearly
// identical copy of the simulator for each bug, so compressing the files together takes a twentieth
// of the space.

import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';

/** The text of each file, by its path. */
export type PageFiles = ReadonlyMap<string, string>;

export function packPageFiles(files: PageFiles): Buffer {
  const params = {
    [constants.BROTLI_PARAM_QUALITY]: 5,
    [constants.BROTLI_PARAM_LGWIN]: constants.BROTLI_MAX_WINDOW_BITS,
  };
  return brotliCompressSync(JSON.stringify([...files]), { params });
}

/** Unpacks an archive. Errors: throws if the archive is damaged. */
export function unpackPageFiles(archive: Uint8Array): PageFiles {
  return new Map(JSON.parse(brotliDecompressSync(archive).toString()) as [string, string][]);
}
