// What a server has applied, and what it has promised its clients.

/** @import { Host } from '../host.mjs' */

import { Mistake } from '../errors.mjs';

/** @typedef {Pick<Commands, 'applyUpTo' | 'restore' | 'confirmWrite'> & Host} ServerHost */

export class Commands {
  /** @type {number | undefined} */
  #lastReported = 0;
  #hasLostEntry = false;
  /** @type {Set<string | undefined>} */
  #applied = new Set();
  /** The new commands since the last message from a peer. None of them can be committed. */
  #unreplicated = new Set();
  #hasPeers;
  #restore;

  /**
   * @param {Host} host It gets the methods of a `ServerHost`.
   * @param {boolean} hasPeers
   */
  constructor(host, hasPeers) {
    const apply = host.apply.bind(host);
    host.apply = (entry) => {
      this.#applied.add(typeof entry === 'string' ? entry : entry.data);
      apply(entry);
    };
    this.#hasPeers = hasPeers;
    this.#restore = host.restore.bind(host);
    /** @type {ServerHost} */
    this.host = Object.assign(host, {
      applyUpTo: this.applyUpTo.bind(this),
      restore: this.restore.bind(this),
      confirmWrite: this.confirmWrite.bind(this),
    });
  }

  /**
   * Reports the commands up to the server's last applied index, each once. Call it in `report`.
   * @template Entry
   * @param {number} lastApplied Indexes count from 1.
   * @param {(index: number) => Entry | undefined} entryAt A missing entry fails the test.
   * @param {(entry: Entry) => unknown} commandOf Returns nothing for a no-op or a read.
   */
  applyUpTo(lastApplied, entryAt, commandOf) {
    if (!Number.isInteger(lastApplied))
      throw new Mistake(`\`applyUpTo\` needs the last applied index, but got ${lastApplied}`);
    if (this.#lastReported === undefined)
      throw new Mistake('with `applyUpTo`, give `restore` the last index of the snapshot');
    while (this.#lastReported < lastApplied && !this.#hasLostEntry) {
      /** @type {number} */
      const index = ++this.#lastReported;
      const entry = entryAt(index);
      if (entry === undefined || entry === null) {
        this.#hasLostEntry = true;
        const message = `the server has applied up to index ${lastApplied}, but its log has no entry ${index}`;
        this.host.violate('applied-entry-lost', message);
        return;
      }
      const command = commandOf(entry);
      if (!command) continue;
      if (typeof command !== 'string')
        throw new Mistake(
          `\`applyUpTo\` needs the proposed string, but got ${JSON.stringify(command)}`,
        );
      this.host.apply(command);
    }
  }

  /**
   * The server has loaded a snapshot with these commands.
   * @param {readonly string[]} commands
   * @param {number} [lastIndex] `applyUpTo` goes on after it.
   */
  restore(commands, lastIndex) {
    this.#applied = new Set(commands);
    this.#lastReported = lastIndex;
    this.#restore(commands);
  }

  /**
   * The server has told its client that the command is committed.
   * @param {string} command
   */
  confirmWrite(command) {
    (this.host.out.confirmed ??= []).push(command);
    if (!this.#unreplicated.has(command)) return;
    this.host.violate(
      'success-before-commit',
      'the server reported success for a write, but has heard from no peer since the write began',
    );
  }

  /** @param {import('../messages.mjs').Call} call */
  note(call) {
    if (call.call === 'step') this.#unreplicated.clear();
    if (call.call !== 'propose') return;
    // A server may recognize a retry, and answer it at once.
    if (this.#applied.has(call.data)) this.#unreplicated.delete(call.data);
    else if (this.#hasPeers) this.#unreplicated.add(call.data);
  }
}
