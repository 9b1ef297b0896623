// The replicated state machine: named lists to which clients append.

/** @import { Applied } from 'whitewater/client' */
/** @import { Entry } from 'whitewater/core' */

/** The largest list, and about the largest state, in characters of JSON. */
const LIST_MAX = 500_000;
const STATE_MAX = 128_000_000;
/** For a command of version 1. A node that replays its log must reject the same ones again. */
const STATE_MAX_1 = 4_000_000;
/** What each command counts besides its text. Stored states depend on this number. */
const OVERHEAD = 40;

/** The third part of a command. One without it is of version 1. */
const VERSION = 2;

export class Machine {
  /** @type {Map<string, string[]>} */
  #lists = new Map();
  /** The length of each list as JSON, once it is known. @type {WeakMap<string[], number>} */
  #lengths = new WeakMap();
  /**
   * What counts towards `STATE_MAX`. Null for a store of version 0.1.0, which has no limits, because
   * they would drop writes in its log that were acknowledged.
   * @type {number | null}
   */
  #size = 0;

  /**
   * The command that appends `value` to the list `name`. @param {string} name @param {string} value
   */
  static command(name, value) {
    return JSON.stringify([name, value, VERSION]);
  }

  /** The parts of a command. Null for anything else. @returns {[string, string, number?] | null} */
  static readCommand(/** @type {unknown} */ command) {
    try {
      const parts = typeof command === 'string' ? JSON.parse(command) : null;
      if (!Array.isArray(parts) || parts.length !== (parts[2] === VERSION ? 3 : 2)) return null;
      const [name, value, version] = parts;
      return typeof name === 'string' && typeof value === 'string' ? [name, value, version] : null;
    } catch {
      return null;
    }
  }

  snapshot() {
    return JSON.stringify({ lists: [...this.#lists], size: this.#size });
  }

  restore(/** @type {string} */ text) {
    const { lists, size = null } = JSON.parse(text);
    this.#lists = new Map(lists);
    this.#size = size;
  }

  /** The values of a list. */
  read(/** @type {string} */ name) {
    return (this.#lists.get(name) ?? []).join(' ');
  }

  /** Nothing ever shrinks, so a command that does not fit now never will. */
  rejects(/** @type {string} */ command) {
    const change = this.#changeBy(command);
    return typeof change === 'string' ? change : undefined;
  }

  /** @param {Entry} entry @returns {Applied} */
  apply({ command }) {
    const change = this.#changeBy(command);
    if (typeof change === 'string') return { outcome: 'mismatch', value: change };
    const { name, list, value, length, size } = change;
    list.push(value);
    this.#lists.set(name, list);
    this.#lengths.set(list, length);
    this.#size = size;
    return { outcome: 'done', value: '' };
  }

  /** What a command appends, and the sizes after that, or why it is rejected. */
  #changeBy(/** @type {string} */ command) {
    const parts = Machine.readCommand(command);
    if (parts === null) return 'unknown command';
    const [name, value, version] = parts;
    const list = this.#lists.get(name) ?? [];
    const before = this.#lengths.get(list) ?? JSON.stringify(list).length;
    const length = before + JSON.stringify(value).length + (list.length > 0 ? 1 : 0);
    const added = JSON.stringify([name, value]).length + OVERHEAD;
    const size = this.#size === null ? null : this.#size + added;
    const most = version === VERSION ? STATE_MAX : STATE_MAX_1;
    const fits = size === null || (size <= most && length <= LIST_MAX);
    return fits ? { name, list, value, length, size } : 'no space left';
  }
}
