// The files between two calls, as `kill -9` leaves them. With power cuts, no write has them, so
// Whitewater gets them as `killStates`, and starts a copy of the node from each.

/** A copy is slow to start. So after this many writes to one file, ever fewer are tried. */
const WRITES_TRIED = 16;

/** @typedef {'creating' | 'truncating' | 'writing to' | 'removing' | 'renaming'} Verb */

export class KillStates {
  /** By path, the writes since a truncation. @type {Map<string, number>} */
  #writes = new Map();
  /** By path, how often a file was renamed from it. @type {Map<string, number>} */
  #renames = new Map();

  /**
   * Whether to try the files after a change. A temporary file is tried until its second rename.
   * @param {Verb} verb
   * @param {string} path
   */
  isDue(verb, path) {
    const renames = this.#renames.get(path) ?? 0;
    if (verb === 'renaming') this.#renames.set(path, renames + 1);
    if (verb === 'renaming' || verb === 'removing') return true;
    if (renames >= 2) return false;
    const count = verb === 'writing to' ? (this.#writes.get(path) ?? 0) + 1 : 0;
    this.#writes.set(path, count);
    return count <= WRITES_TRIED || (count & (count - 1)) === 0;
  }
}
