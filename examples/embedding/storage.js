// The host's `Store`, in the two files that recovery.js describes. A write is done when the log and
// then its mark are durable. A checkpoint goes to a new log, which replaces the old one.

import { Buffer } from 'node:buffer';
import { closeSync, constants, existsSync, fdatasync, openSync, writeFileSync } from 'node:fs';
import { mkdir, open, rename, truncate } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { promisify } from 'node:util';
import { FIRST_RECORD } from 'whitewater/core';
import { lockFolder } from './lock.js';
import { checkNotLost, lineOf, markOf, pathsOf, readFolder } from './recovery.js';

/** @import { StoredRecord } from 'whitewater/core' */
/** @import { Mark } from './recovery.js' */

/** The mark is overwritten in place. It fits into a sector, which a disk writes whole or not at all. */
const MARK_BYTES = 128;
/** Appending must not create the log again if it was deleted while the node runs. */
const APPEND = constants.O_WRONLY | constants.O_APPEND;

const syncFile = promisify(fdatasync);

/** Locks and reads the folder of a node. Throws if the node must not start with it. */
export async function openStorage(/** @type {string} */ folder) {
  checkNotLost(folder);
  await makeFolder(folder);
  const unlock = await lockFolder(folder);
  try {
    return new Storage(folder, unlock);
  } catch (error) {
    unlock();
    throw error;
  }
}

class Storage {
  #paths;
  #unlock;
  #found;
  #mark;

  /** @param {string} folder @param {() => void} unlock */
  constructor(folder, unlock) {
    this.#paths = pathsOf(folder);
    this.#unlock = unlock;
    this.#found = readFolder(folder);
    this.#mark = this.#found.mark;
  }

  /** The records when the folder was opened. A log begins without a checkpoint. */
  read() {
    const { records } = this.#found;
    return records.at(0)?.kind === 'checkpoint' ? records : [FIRST_RECORD, ...records];
  }

  /**
   * Moves incomplete writes aside, and makes the rest durable, because a killed process may not have
   * synced it. Call this before the node runs. Returns what it has moved, in words.
   */
  async recover() {
    const { log, mark } = this.#paths;
    const { torn } = this.#found;
    const repairs = [];
    if (existsSync(`${log}.new`)) {
      const kept = unusedName(log);
      await rename(`${log}.new`, kept);
      repairs.push(`removed an incomplete checkpoint, and kept it in ${kept}`);
    }
    if (torn.length > 0) {
      const kept = unusedName(log);
      await writeDurably(kept, 'wx', torn);
      await syncFolder(dirname(log));
      await truncate(log, this.#mark.length);
      repairs.push(`removed an incomplete write of ${torn.length} bytes, and kept it in ${kept}`);
    }
    await writeDurably(log, 'a', '');
    await syncFolder(dirname(log));
    await makeFolder(dirname(mark));
    await writeDurably(`${mark}.new`, 'w', textOf([this.#mark]));
    await renameDurably(`${mark}.new`, mark);
    return repairs;
  }

  /**
   * After an error, the host throws, and the unhandled rejection ends the process.
   * @param {StoredRecord} record @param {(error?: unknown) => void} done
   */
  write(record, done) {
    void this.#write(record).then(() => done(), done);
  }

  /** Unlocks the folder. No write may be in progress. */
  close() {
    this.#unlock();
  }

  async #write(/** @type {StoredRecord} */ record) {
    const { log, mark } = this.#paths;
    // The host has just spent time on its snapshot, so let its messages go first.
    if (record.kind === 'checkpoint') await nextTurn();
    const line = Buffer.from(lineOf([record]));
    if (record.kind === 'checkpoint') {
      await writeDurably(`${log}.new`, 'w', line);
      // A crash may now leave either log, so both marks are valid for a moment.
      await writeDurably(mark, 'r+', textOf([this.#mark, markOf(line)]));
      await renameDurably(`${log}.new`, log);
      this.#mark = markOf(line);
    } else {
      await writeDurably(log, APPEND, line);
      this.#mark = markOf(line, this.#mark);
    }
    await writeDurably(mark, 'r+', textOf([this.#mark]));
  }
}

function textOf(/** @type {Mark[]} */ marks) {
  return lineOf(marks).padEnd(MARK_BYTES);
}

function unusedName(/** @type {string} */ log) {
  let number = 1;
  while (existsSync(`${log}.removed-${number}`)) number += 1;
  return `${log}.removed-${number}`;
}

/**
 * Only the sync waits for the disk. The rest takes less time than a trip to Node's thread pool.
 * @param {string} path @param {string | number} flags @param {string | Buffer} data
 */
async function writeDurably(path, flags, data) {
  const file = openSync(path, flags);
  try {
    writeFileSync(file, data);
    await syncFile(file);
  } finally {
    closeSync(file);
  }
}

/** @param {string} from @param {string} to */
async function renameDurably(from, to) {
  await rename(from, to);
  await syncFolder(dirname(to));
}

/** Creates a folder and its parents, and makes their names durable. */
async function makeFolder(/** @type {string} */ folder) {
  const parent = dirname(resolve(folder));
  if (!existsSync(parent)) await makeFolder(parent);
  await mkdir(folder, { recursive: true });
  await syncFolder(parent);
}

async function syncFolder(/** @type {string} */ folder) {
  const handle = await open(folder, 'r');
  await handle.sync();
  await handle.close();
}
