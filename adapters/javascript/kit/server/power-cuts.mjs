// What a power cut leaves. As in POSIX, the sync of a file makes only its content durable, and a name needs
// the sync of its folder. Names reach the disk in order, as in a journal, and contents at any time.
//
// Take `write(tmp); rename(tmp, state)`, without a sync. The journal has two changes. A cut that keeps none
// or one leaves the old `state`. One that keeps both leaves the new file, which may be empty, torn or whole.

/** @import { File, Item } from './disk.mjs' */
/** @import { Stored } from './disk-image.mjs' */

import { posix } from 'node:path';
import { imageOf } from './disk-image.mjs';

/** A system writes older changes of names by itself. */
const JOURNAL_MAX = 16;
/** A write in place is not torn within a sector. */
const SECTOR = 512;

export class PowerCuts {
  /** Each change is atomic. Undefined removes a name. @type {Map<string, Item | undefined>[]} */
  #journal = [];
  /** @type {Map<string, Item | undefined>} */
  #change = new Map();
  #durable;
  #draw;

  /**
   * @param {Map<string, Item>} items
   * @param {(count: number) => number} draw
   */
  constructor(items, draw) {
    this.#durable = new Map(items);
    this.#draw = draw;
  }

  /**
   * @param {string} path
   * @param {Item | undefined} item
   */
  noteName(path, item) {
    this.#change.set(path, item);
  }

  endChange() {
    if (this.#change.size === 0) return;
    this.#journal.push(this.#change);
    this.#change = new Map();
    if (this.#journal.length > JOURNAL_MAX) apply(this.#journal.splice(0, 1), this.#durable);
  }

  /** @param {string} folder */
  syncFolder(folder) {
    const last = this.#journal.findLastIndex((change) =>
      [...change.keys()].some((path) => posix.dirname(path) === folder),
    );
    apply(this.#journal.splice(0, last + 1), this.#durable);
  }

  /** What every cut leaves at least. */
  syncedImage() {
    /** @type {Map<string, Stored>} */
    const left = new Map(this.#durable);
    for (const [path, file] of this.#durable)
      if (typeof file === 'object') left.set(path, { ...file, content: file.synced });
    return imageOf(left);
  }

  /** One of the images that a cut could leave now. */
  drawImage() {
    const kept = this.#draw(this.#journal.length + 1);
    const items = apply(this.#journal.slice(0, kept), new Map(this.#durable));
    /** @type {Map<string, Stored>} */
    const left = new Map(items);
    const losses = new Map();
    for (const [path, file] of items) {
      if (typeof file === 'string') continue;
      const content = this.#drawContent(file);
      if (content === file.content) continue;
      left.set(path, { ...file, content });
      losses.set(path, 'has lost a write, because the file was not synced');
    }
    for (const [path, item] of this.#journal.slice(kept).flatMap((change) => [...change])) {
      if (typeof item === 'object' && item.isLog) continue;
      if (!left.has(path)) left.set(path, 'missing');
      losses.set(
        path,
        'has lost its creation, renaming or removal, because its folder was not synced',
      );
    }
    return imageOf(left, losses);
  }

  /** @param {File} file */
  #drawContent({ content, synced, shortest = synced.length }) {
    if (content === synced && shortest === synced.length) return content;
    const truncated = synced.slice(0, shortest);
    const written = this.#draw(content.length + 1);
    const isAppended = content.startsWith(truncated);
    const end = isAppended
      ? shortest + this.#draw(content.length - shortest)
      : written - (written % SECTOR);
    const torn = content.slice(0, end) + truncated.slice(end);
    return [synced, truncated, torn, content][this.#draw(4)];
  }
}

/**
 * @param {Map<string, Item | undefined>[]} changes
 * @param {Map<string, Item>} items
 */
function apply(changes, items) {
  for (const [path, item] of changes.flatMap((change) => [...change])) {
    if (item === undefined) items.delete(path);
    else items.set(path, item);
  }
  return items;
}
