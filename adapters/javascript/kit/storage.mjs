// Turns what a Raft asks of its storage into writes of the protocol. It stores exactly what it is
// asked to, and in that order, so whatever the Raft forgets is missing after a crash.

/** @import { Entry, Members, MemoryChange, Snapshot, StartCall, Write } from './messages.mjs' */

import { Mistake } from './errors.mjs';

/**
 * `vote` is -1 for nobody. `entries` follow the snapshot, if there is one.
 * @typedef {{ term: number, vote: number, entries: Entry[], snapshot?: Snapshot }} Stored
 */

/**
 * Without `members`, a snapshot has those that the node started with.
 * @typedef {Omit<Snapshot, 'members'> & { members?: Members }} Saved
 */

/**
 * A write, which may have to wait for others, and what has changed in memory already.
 * @typedef {{ write: Write, memory?: MemoryChange }} Change
 */

export class Storage {
  #start;
  #reportsWrites;
  /**
   * What the disk has once all writes are durable. Only a black box keeps its entries here.
   * @type {Stored | undefined}
   */
  #latest;
  /** The last index that the state machine has. */
  applied;

  /**
   * @param {StartCall} start
   * @param {boolean} reportsWrites
   */
  constructor(start, reportsWrites) {
    this.#start = start;
    this.#reportsWrites = reportsWrites;
    this.applied = start.applied?.index ?? start.snapshot?.index ?? 0;
  }

  /** @returns {Stored} */
  load() {
    const { term, vote, entries, snapshot, state } = this.#start;
    /** @type {Stored} */
    const stored =
      this.#reportsWrites || state === undefined
        ? copied({ term, vote, entries, snapshot })
        : JSON.parse(state);
    const covered = stored.snapshot?.index ?? 0;
    return { ...stored, entries: stored.entries.filter(({ index }) => index > covered) };
  }

  /**
   * @param {number} term
   * @param {number} vote
   */
  saveState(term, vote) {
    requireIntegers('`saveState` takes a term, and a vote or -1', term, vote);
    Object.assign(this.#disk, { term, vote });
    return this.#change({});
  }

  /** @param {readonly Entry[]} given */
  append(given) {
    const usage = '`append` takes a list of entries, each with `index` and `term`';
    if (!Array.isArray(given)) throw new Mistake(usage);
    for (const entry of given) requireIntegers(usage, entry?.index, entry?.term);
    if (given.length === 0) return this.#change({});
    /** @type {Entry[]} */
    const entries = copied(given);
    this.#keep(0, entries[0].index, entries);
    return this.#change({ entries, diskOnly: true }, { entries });
  }

  /** @param {number} truncate */
  truncate(truncate) {
    requireIntegers('`truncate` takes the first index to remove', truncate);
    this.#keep(0, truncate);
    return this.#change({ truncate, diskOnly: true }, { truncate });
  }

  /**
   * @param {Saved} given
   * @param {boolean} keepsLog
   * @returns {Change[]}
   */
  saveSnapshot(given, keepsLog) {
    const usage = '`saveSnapshot` takes an object with `index`, `term` and `data`';
    requireIntegers(usage, given?.index, given?.term);
    /** @type {Snapshot} */
    const snapshot = copied({ ...given, members: given.members ?? this.#start.members });
    const { index } = snapshot;
    // Any other one changes the state machine, so it is a leader's.
    const isOwn = index <= this.applied && index >= (this.#disk.snapshot?.index ?? 0);
    const before = isOwn && !keepsLog && this.#reportsWrites ? [this.truncate(index + 1)] : [];
    this.#disk.snapshot = snapshot;
    this.#keep(index, keepsLog ? Infinity : 0);
    if (isOwn) return [...before, this.#change({ taken: snapshot, compact: index })];
    this.applied = index;
    const memory = { snapshot, ...(keepsLog && { keepsLog, compact: index }) };
    return [this.#change({ ...memory, diskOnly: true }, memory)];
  }

  get #disk() {
    return (this.#latest ??= this.load());
  }

  /**
   * Keeps the entries between two indexes, and adds others.
   * @param {number} after
   * @param {number} before
   * @param {Entry[]} added
   */
  #keep(after, before, added = []) {
    if (this.#reportsWrites) return;
    const kept = this.#disk.entries.filter(({ index }) => index > after && index < before);
    this.#disk.entries = [...kept, ...added];
  }

  /**
   * @param {Write} write
   * @param {MemoryChange} [memory]
   * @returns {Change}
   */
  #change(write, memory) {
    if (!this.#reportsWrites) return { write: { state: JSON.stringify(this.#disk) } };
    // Otherwise Whitewater would store the term and the vote that the node has when the write begins.
    const { term, vote } = this.#disk;
    return { write: { term, vote, ...write }, ...(memory && { memory }) };
  }
}

/**
 * @param {string} usage
 * @param {unknown[]} values
 */
function requireIntegers(usage, ...values) {
  const wrong = values.findIndex((value) => !Number.isInteger(value));
  if (wrong >= 0) throw new Mistake(`${usage}, but got ${JSON.stringify(values[wrong])}`);
}

/**
 * The Raft may change its objects while a write waits.
 * @param {unknown} value
 */
function copied(value) {
  return JSON.parse(JSON.stringify(value));
}
