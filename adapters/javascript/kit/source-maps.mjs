// Leads from compiled code back to its source. Node does that only with `--enable-source-maps`.

import { Buffer } from 'node:buffer';
import fs from 'node:fs';
import { SourceMap } from 'node:module';
import { fileURLToPath, pathToFileURL, URL } from 'node:url';

/** @typedef {{ file: string, line: number, column: number }} Place Both numbers begin at 1. */

// The kit for servers replaces it later.
const { readFileSync } = fs;

/** By compiled file. @type {Map<string, { map: SourceMap, base: URL } | undefined>} */
const maps = new Map();

/**
 * The place in the source, or the same place if its file has no source map.
 * @param {Place} place
 * @returns {{ file: string, line: number }}
 */
export function sourceOf({ file, line, column }) {
  if (!maps.has(file)) maps.set(file, mapOf(file));
  const { map, base } = maps.get(file) ?? {};
  const entry = map?.findEntry(line - 1, column - 1) ?? {};
  if (!('originalSource' in entry && 'originalLine' in entry) || !entry.originalSource)
    return { file, line };
  const source = new URL(`${map?.payload.sourceRoot ?? ''}${entry.originalSource}`, base);
  const path = source.protocol === 'file:' ? fileURLToPath(source) : source.pathname;
  return { file: path, line: Number(entry.originalLine) + 1 };
}

/** @param {string} file */
function mapOf(file) {
  try {
    const [, link] = /\/\/# sourceMappingURL=(\S+)\s*$/.exec(readFileSync(file, 'utf8')) ?? [];
    if (link === undefined) return undefined;
    const [, inline] = /^data:.*;base64,(.*)/.exec(link) ?? [];
    const base = new URL(inline === undefined ? link : '', pathToFileURL(file));
    const text = inline === undefined ? readFileSync(base, 'utf8') : Buffer.from(inline, 'base64');
    return { map: new SourceMap(JSON.parse(text.toString())), base };
  } catch {
    // A stack of compiled code is better than none.
    return undefined;
  }
}
