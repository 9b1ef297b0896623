// A node's files as one text. The first line lists each path with its size or its kind, the file's time,
// and what a power cut has done to it. The contents follow.

/** @import { File } from './disk.mjs' */
/** @typedef {Pick<File, 'content' | 'time' | 'isLog'> | 'folder' | 'missing'} Stored */

import { createHash } from 'node:crypto';

/**
 * @param {Map<string, Stored>} items
 * @param {Map<string, string>} [losses] By path, a sentence for the trace.
 */
export function imageOf(items, losses) {
  const index = [];
  let contents = '';
  for (const [path, item] of [...items].sort(([a], [b]) => (a < b ? -1 : 1))) {
    const file = typeof item === 'string' ? undefined : item;
    if (file?.isLog) continue;
    const entry = [path, file?.content.length ?? item, file?.time, losses?.get(path)];
    while (entry.at(-1) === undefined) entry.pop();
    index.push(entry);
    contents += file?.content ?? '';
  }
  return `${JSON.stringify(index)}\n${contents}`;
}

/**
 * @param {string} image
 * @returns {Generator<{ path: string, item: import('./disk.mjs').Item, loss?: string }>}
 */
export function* itemsIn(image) {
  let end = image.indexOf('\n') + 1;
  for (const [path, size, time, loss] of JSON.parse(image.slice(0, end))) {
    const content = typeof size === 'number' ? image.slice(end, (end += size)) : undefined;
    yield { path, item: content === undefined ? size : { content, synced: content, time }, loss };
  }
}

/** The same for images that differ only in their times. @param {string} image */
export function digestOf(image) {
  const end = image.indexOf('\n');
  /** @type {unknown[][]} */
  const index = JSON.parse(image.slice(0, end));
  const sizes = JSON.stringify(index.map((entry) => entry.slice(0, 2)));
  return createHash('sha1').update(sizes).update(image.slice(end)).digest('base64');
}
