// The replicated state machine: named lists to which clients append. It includes the client
// sessions, so that a request that is in the log twice takes effect once. Snapshots contain both.

import { SessionTable } from 'whitewater/core';
import { LIST_MAX, STATE_MAX } from './settings.js';

/** @import { Applied } from 'whitewater/client' */
/** @import { Entry } from 'whitewater/core' */

const SESSIONS_MAX = 1000;
/** The most that a session adds to a snapshot. Even a forgotten one leaves its number there. */
const SESSION_SIZE = 40;

export class Machine {
  /** @type {Map<string, string[]>} */
  #lists = new Map();
  #sessions = new SessionTable(SESSIONS_MAX);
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

  /** Reads what `toText` wrote. */
  static ofText(/** @type {string} */ text) {
    const { lists, sessions, size = null } = JSON.parse(text);
    const machine = new Machine();
    machine.#lists = new Map(lists);
    machine.#sessions = SessionTable.of(SESSIONS_MAX, sessions);
    machine.#size = size;
    return machine;
  }

  /** The whole state as text, for a snapshot. */
  toText() {
    return JSON.stringify({
      lists: [...this.#lists],
      sessions: this.#sessions.entries(),
      size: this.#size,
    });
  }

  /** The values of a list. */
  read(/** @type {string} */ name) {
    return (this.#lists.get(name) ?? []).join(' ');
  }

  /**
   * Applies an entry. Null if the client's session was forgotten, because its request may or may not have taken effect.
   * @param {Entry} entry @returns {Applied | null}
   */
  apply({ kind, command, request }) {
    if (kind !== 'command') return { outcome: 'done', value: '' };
    const check = this.#sessions.check(request);
    if (check.kind === 'expired') return null;
    if (check.kind === 'duplicate') return { outcome: 'done', value: check.response };
    const parts = Machine.readCommand(command);
    if (parts === null) return { outcome: 'mismatch', value: 'unknown command' };
    const [name, value] = parts;
    const list = [...(this.#lists.get(name) ?? []), value];
    const size =
      this.#size === null ? null : this.#size + Machine.command(name, value).length + SESSION_SIZE;
    // Nothing ever shrinks, so a repeated request gets the same response without a session.
    if (size !== null && (size > STATE_MAX || JSON.stringify(list).length > LIST_MAX))
      return { outcome: 'mismatch', value: 'no space left' };
    this.#lists.set(name, list);
    this.#size = size;
    this.#sessions.record(request, '');
    return { outcome: 'done', value: '' };
  }
}
