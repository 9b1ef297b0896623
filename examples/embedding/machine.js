// The replicated state machine: named lists to which clients append.

import { LIST_MAX, STATE_MAX } from './settings.js';

/** @import { Applied } from 'whitewater/client' */
/** @import { Entry } from 'whitewater/core' */

/** The most that a session adds to a snapshot. Even a forgotten one leaves its number there. */
const SESSION_SIZE = 40;

export class Machine {
  /** @type {Map<string, string[]>} */
  #lists = new Map();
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
    return JSON.stringify([name, value]);
  }

  /** The name and the value in a command. Null for anything else. @returns {string[] | null} */
  static readCommand(/** @type {unknown} */ command) {
    try {
      const parts = typeof command === 'string' ? JSON.parse(command) : null;
      const isPair = Array.isArray(parts) && parts.length === 2;
      return isPair && parts.every((part) => typeof part === 'string') ? parts : null;
    } catch {
      return null;
    }
  }

  /** @deprecated Use `restore`. */
  static ofText(/** @type {string} */ text) {
    const machine = new Machine();
    machine.restore(text);
    return machine;
  }

  /** @deprecated Use `snapshot`. */
  toText() {
    return this.snapshot();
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
    this.#lists.set(change.name, change.list);
    this.#size = change.size;
    return { outcome: 'done', value: '' };
  }

  /** The list and the size after a command, or why it is rejected. */
  #changeBy(/** @type {string} */ command) {
    const parts = Machine.readCommand(command);
    if (parts === null) return 'unknown command';
    const [name, value] = parts;
    const list = [...(this.#lists.get(name) ?? []), value];
    const size =
      this.#size === null ? null : this.#size + Machine.command(name, value).length + SESSION_SIZE;
    const fits = size === null || (size <= STATE_MAX && JSON.stringify(list).length <= LIST_MAX);
    return fits ? { name, list, size } : 'no space left';
  }
}
