// Many servers do not track the leader. If a status leaves it out, a leader's messages carry its term,
// and a follower's leader is the node from which it has such a message of its own term.

/** @import { Call, Output } from '../messages.mjs' */
/** @typedef {{ from: number, leads?: number }} Marked */

export class Leader {
  #id;
  #heard = { from: -1, leads: -1 };

  /** @param {number} id */
  constructor(id) {
    this.#id = id;
  }

  /** @param {Call} call */
  note(call) {
    if (call.call !== 'step') return;
    const { from, leads = -1 } = /** @type {Marked} */ (call.body);
    if (leads > this.#heard.leads) this.#heard = { from, leads };
  }

  /** @param {Output[]} parts What follows from one call. The last part has the status. */
  addTo(parts) {
    const last = parts[parts.length - 1];
    const { status } = last;
    if (!status || Object.hasOwn(status, 'leader')) return;
    const follows = status.role === 'follower' && status.term === this.#heard.leads;
    const other = follows ? this.#heard.from : -1;
    last.status = { ...status, leader: status.role === 'leader' ? this.#id : other };
    if (status.role !== 'leader') return;
    for (const { body } of parts.flatMap(({ messages = [] }) => messages)) {
      const marked = /** @type {Marked} */ (body);
      marked.leads = status.term;
    }
  }
}
