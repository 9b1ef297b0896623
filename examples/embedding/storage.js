// The disk of a node. It is one file, and each line is one sync: a checksum and a list of writes,
// the oldest first. The core asks for a write of the term, the vote and the end of the log in one
// step. For a new snapshot or a compacted log, the whole state goes to a new file that replaces the
// old one.
//
// The next line starts only when the previous one is durable. So damage at the end of the file is
// an incomplete write that no other node relies on, and it is removed. If a valid line follows the
// damage, the node has lost data that others rely on, and must not start.

import { Buffer } from 'node:buffer';
import { readFileSync, rmSync, truncateSync } from 'node:fs';
import { mkdir, open, rename } from 'node:fs/promises';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import { inspectDisk, LOG_START, NOBODY } from 'whitewater/core';
import { lockFolder } from './lock.js';

/** @import { DurableState, Entry, Node, Snapshot, Write } from 'whitewater/core' */
/** @import { FileHandle } from 'node:fs/promises' */

/**
 * One write in the file. A checkpoint is the whole state and comes first.
 * @typedef {{ kind: 'checkpoint', state: DurableState }
 *   | { kind: 'append', term: number, votedFor: number, fromIndex: number, entries: Entry[] }} StoredWrite
 */

const FILE = 'state.log';

/** Opens or creates the disk of a node, and locks it. Throws if the node must not start with it. */
export async function openStorage(/** @type {string} */ folder) {
  await mkdir(folder, { recursive: true });
  const unlock = await lockFolder(folder);
  try {
    const path = join(folder, FILE);
    // An unfinished checkpoint. The old file is still valid.
    rmSync(`${path}.new`, { force: true });
    const { state, tornBytes } = readState(path);
    const file = await open(path, 'a');
    await file.sync();
    await syncFolder(folder);
    return new Storage(folder, path, file, state, tornBytes, unlock);
  } catch (error) {
    unlock();
    throw error;
  }
}

class Storage {
  /** The state on the disk when it was opened. */
  state;
  /** The size of an incomplete write that was removed then, in bytes. */
  tornBytes;
  #folder;
  #path;
  #file;
  #unlock;
  /** @type {{ stored: StoredWrite | null, done: () => void }[]} */
  #queue = [];
  #isBusy = false;

  /**
   * @param {string} folder @param {string} path @param {FileHandle} file
   * @param {DurableState} state @param {number} tornBytes @param {() => void} unlock
   */
  constructor(folder, path, file, state, tornBytes, unlock) {
    this.#unlock = unlock;
    this.#folder = folder;
    this.#path = path;
    this.#file = file;
    this.state = state;
    this.tornBytes = tornBytes;
  }

  /**
   * Starts a write. `done` is called, never from within this call, when it and all writes before it are durable.
   * What is to be written is taken from the node now: it may have changed when the disk gets to it.
   * @param {Node} node @param {Write} write @param {() => void} done
   */
  write(node, write, done) {
    const isWhole = write.snapshot !== null || write.movesBase;
    this.#enqueue(isWhole ? checkpointOf(node) : appendOf(node, write), done);
  }

  /**
   * Calls `done` when all writes so far are durable; at once when they are.
   * @param {() => void} done
   */
  afterWrites(done) {
    if (this.#isBusy) this.#enqueue(null, done);
    else done();
  }

  /** The number of calls that wait for the disk. */
  get backlog() {
    return this.#queue.length;
  }

  /** Closes and unlocks the disk. No write may be in progress. */
  async close() {
    await this.#file.close();
    this.#unlock();
  }

  /** @param {StoredWrite | null} stored @param {() => void} done */
  #enqueue(stored, done) {
    this.#queue.push({ stored, done });
    // After a failed sync, the content of the disk is unknown. The unhandled rejection ends the
    // process.
    if (!this.#isBusy) void this.#drain();
  }

  /** Writes until the queue is empty. Writes that arrive during a sync share the next one. */
  async #drain() {
    this.#isBusy = true;
    while (this.#queue.length > 0) {
      const batch = this.#queue.splice(0);
      await this.#makeDurable(batch.flatMap(({ stored }) => (stored === null ? [] : [stored])));
      for (const { done } of batch) done();
    }
    this.#isBusy = false;
  }

  /** @param {StoredWrite[]} writes */
  async #makeDurable(writes) {
    if (writes.length === 0) return;
    const checkpoint = writes.findLastIndex(({ kind }) => kind === 'checkpoint');
    if (checkpoint >= 0) return this.#replaceFile(lineOf(writes.slice(checkpoint)));
    await this.#file.appendFile(lineOf(writes));
    await this.#file.datasync();
  }

  /** Makes the new file durable before it gets its name, and then the name itself. */
  async #replaceFile(/** @type {string} */ line) {
    const file = await open(`${this.#path}.new`, 'a');
    await file.appendFile(line);
    await file.sync();
    await rename(`${this.#path}.new`, this.#path);
    await syncFolder(this.#folder);
    await this.#file.close();
    this.#file = file;
  }
}

/** @returns {StoredWrite} */
function checkpointOf(/** @type {Node} */ { currentTerm, votedFor, snapshot, log }) {
  const base = { index: log.baseIndex, term: log.baseTerm, checksum: log.baseChecksum };
  const entries = log.entriesFrom(base.index + 1);
  return { kind: 'checkpoint', state: { term: currentTerm, votedFor, snapshot, base, entries } };
}

/** @param {Node} node @param {Write} write @returns {StoredWrite} */
function appendOf({ currentTerm: term, votedFor, log }, { fromIndex }) {
  const entries = fromIndex === 0 ? [] : log.entriesFrom(fromIndex);
  return { kind: 'append', term, votedFor, fromIndex, entries };
}

/** Reads the file, removes an incomplete write at its end, and checks the rest. */
function readState(/** @type {string} */ path) {
  const bytes = contentOf(path);
  /** @type {StoredWrite[]} */
  const writes = [];
  let sound = 0;
  for (let end = bytes.indexOf(10); end >= 0; end = bytes.indexOf(10, sound)) {
    const line = writesIn(bytes.toString('utf8', sound, end));
    if (line === null) break;
    writes.push(...line);
    sound = end + 1;
  }
  const later = bytes.toString('utf8', sound).split('\n').slice(1);
  if (later.some((line) => writesIn(line) !== null)) {
    throw new Error(`${path} is damaged at byte ${sound}, but valid data follows`);
  }
  if (sound < bytes.length) truncateSync(path, sound);
  const state = stateAfter(writes);
  const verdict = inspectDisk(state, state.base.index + state.entries.length);
  if (!verdict.ok) throw new Error(`${path} cannot be used: ${verdict.reason}`);
  return { state: verdict.state, tornBytes: bytes.length - sound };
}

/** @returns {DurableState} */
function stateAfter(/** @type {StoredWrite[]} */ writes) {
  let [term, votedFor, base] = [0, NOBODY, LOG_START];
  /** @type {Snapshot | null} */
  let snapshot = null;
  /** @type {Entry[]} */
  let entries = [];
  for (const write of writes) {
    if (write.kind === 'checkpoint') {
      ({ term, votedFor, base, snapshot } = write.state);
      entries = [...write.state.entries];
      continue;
    }
    ({ term, votedFor } = write);
    if (write.fromIndex > 0) entries.length = write.fromIndex - 1 - base.index;
    entries.push(...write.entries);
  }
  return { term, votedFor, snapshot, base, entries };
}

/** @param {StoredWrite[]} writes */
function lineOf(writes) {
  const text = JSON.stringify(writes);
  return `${checksumOf(text)} ${text}\n`;
}

/** The writes of a line. Null if the line is damaged. @returns {StoredWrite[] | null} */
function writesIn(/** @type {string} */ line) {
  const text = line.slice(9);
  return line.startsWith(`${checksumOf(text)} `) ? JSON.parse(text) : null;
}

function checksumOf(/** @type {string} */ text) {
  return crc32(text).toString(16).padStart(8, '0');
}

function contentOf(/** @type {string} */ path) {
  try {
    return readFileSync(path);
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT')
      return Buffer.alloc(0);
    throw error;
  }
}

/** Makes the name of a new file durable. */
async function syncFolder(/** @type {string} */ folder) {
  const handle = await open(folder, 'r');
  await handle.sync();
  await handle.close();
}
