// A library runs past a `storeSync` to the end of its call. To Whitewater it must look as if it had
// waited, so what it did after each write is held back here, and so are the calls that arrive meanwhile.

/** @import { About, Call, Output, StartCall } from './messages.mjs' */

import { isReported, refuseLate } from './answers.mjs';

export class Held {
  /**
   * One answer for each `written` to come. While there is one, a write is under way.
   * @type {Output[]}
   */
  #answers = [];
  /** @type {Call[]} */
  #calls = [];
  /** The commit index at the end of the last call. */
  #commit = 0;
  /** What was stored last, if the adapter reports that. */
  #stored;

  /**
   * @param {About} about
   * @param {StartCall} start
   */
  constructor(about, { term, vote }) {
    this.#stored = isReported(about, 'writes') ? { term, vote } : undefined;
  }

  /**
   * @param {Call} call
   * @param {(call: Call) => Promise<Output[]>} run Makes a call. All parts but the last have a write.
   * @returns {Promise<Output>}
   */
  async answer(call, run) {
    if (this.#answers.length === 0) return this.#first(call, await run(call));
    if (call.call !== 'written') {
      this.#calls.push(call);
      return {};
    }
    let out = this.#answers.shift() ?? {};
    for (let next; this.#answers.length === 0 && (next = this.#calls.shift());) {
      const later = this.#first(next, await run(next));
      if ('panic' in later || 'stopped' in later || 'adapterError' in later) return later;
      out = joined(out, withLateRefusal(later, next));
    }
    return out;
  }

  /**
   * Returns what a call did up to its first write, and holds back the rest.
   * @param {Call} call
   * @param {Output[]} parts
   */
  #first(call, parts) {
    const [first, last, before] = [parts[0], parts[parts.length - 1], this.#commit];
    const { status } = last;
    this.#commit = status?.commit ?? before;
    if (first === last) return first;
    // Otherwise Whitewater would store the term and the vote of the status, even if the library forgets to.
    for (const { write } of parts) {
      if (write === undefined || this.#stored === undefined) continue;
      const { term = this.#stored.term, vote = this.#stored.vote } = write;
      Object.assign(write, (this.#stored = { term, vote }));
    }
    this.#answers = [...parts.slice(1, -1), withLateRefusal(last, call)];
    if (status === undefined) return first;
    // Only the status at the end of a call is true. The log must not get ahead of the role and the
    // term, so these go out with the first write. A commit may depend on the last one.
    const commit = Math.min(status.commit, Math.max(before, first.committed?.at(-1)?.index ?? 0));
    return { ...first, status: { ...status, commit } };
  }
}

/**
 * @param {Output} output
 * @param {Call} call
 */
function withLateRefusal({ refused, ...out }, call) {
  if (refused !== undefined) refuseLate(out, call, refused);
  return out;
}

/**
 * @param {Output} earlier It has no write.
 * @param {Output} later
 * @returns {Output}
 */
export function joined(earlier, later) {
  const out = { ...earlier, ...(later.restored && { committed: [], applied: [] }) };
  for (const [name, part] of Object.entries(later)) {
    const before = Reflect.get(out, name);
    const adds = Array.isArray(before) && name !== 'progress' && name !== 'restored';
    if (part !== undefined) Reflect.set(out, name, adds ? before.concat(part) : part);
  }
  return out;
}
