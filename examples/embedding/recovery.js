// The format of a node's two files, and whether the node may start with them. Nothing here writes.
//
// FOLDER/nID/state.log has one line for each write: a checksum, and a list of the host's records.
// FOLDER/synced/nID has one such line with a mark: the length and the checksum of the log at its last
// sync. The log alone could not tell a torn write, on which no node relies, from a last line that was
// acknowledged and then damaged. The mark is outside of the node's folder, so that it also shows when
// that folder is gone, or is an older copy.

import { Buffer } from 'node:buffer';
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { crc32 } from 'node:zlib';

/** @import { StoredRecord } from 'whitewater/core' */
/** @typedef {{ length: number, crc: number }} Mark */

/** The files of the node with this folder. */
export function pathsOf(/** @type {string} */ folder) {
  return {
    log: join(folder, 'state.log'),
    mark: join(dirname(folder), 'synced', basename(folder)),
  };
}

/** Throws if the node has run before, and its log is gone. Before 1.1, it left only its port. */
export function checkNotLost(/** @type {string} */ folder) {
  const { log, mark } = pathsOf(folder);
  const trace = [mark, `${folder}.port`].find((path) => existsSync(path));
  if (trace !== undefined && !existsSync(log))
    throw refusal(folder, `${log} is gone, but ${trace} shows that this node has run before`);
}

/** The records of a node, their mark, and the torn write after them. Throws if it must not start. */
export function readFolder(/** @type {string} */ folder) {
  const { log, mark } = pathsOf(folder);
  const bytes = existsSync(log) ? readFileSync(log) : Buffer.alloc(0);
  /** @type {StoredRecord[]} */
  const records = [];
  let length = 0;
  for (let end = bytes.indexOf(10); end >= 0; end = bytes.indexOf(10, length)) {
    const line = valueIn(bytes.toString('utf8', length, end));
    if (line === null) break;
    records.push(...line);
    length = end + 1;
  }
  const sound = bytes.subarray(0, length);
  const torn = bytes.subarray(length);
  const damage = `${log} is damaged in the line at byte ${length}`;
  if (
    `${torn}`
      .split('\n')
      .slice(1)
      .some((line) => valueIn(line) !== null)
  )
    throw refusal(folder, `${damage}, and valid data follows`);
  if (existsSync(mark)) {
    /** @type {Mark[] | null} */
    const marks = valueIn(readFileSync(mark, 'utf8').trimEnd());
    if (marks === null) throw refusal(folder, `${mark} is damaged`);
    if (
      !marks.some((one) => one.length <= length && crc32(sound.subarray(0, one.length)) === one.crc)
    ) {
      const found = torn.length > 0 ? damage : `${log} has ${length} bytes`;
      throw refusal(
        folder,
        `${found}, and does not match the ${marks[0].length} bytes that were synced`,
      );
    }
  } else if (records.some(({ owner }) => owner !== undefined)) {
    throw refusal(folder, `${mark} is gone, so ${log} cannot be checked`);
  } else if (torn.length > 0 && !looksTorn(`${torn}`, length === 0)) {
    throw refusal(folder, `${damage}, which may have been acknowledged`);
  }
  return { records, mark: markOf(sound), torn };
}

/**
 * A log from before 1.1 has no mark. Its end counts as a torn write only if it is less than a line,
 * and cannot be a checkpoint, which was complete before its file got this name.
 * @param {string} end @param {boolean} isFirstLine
 */
function looksTorn(end, isFirstLine) {
  if (end.includes('\n') || valueIn(end.slice(0, -1)) !== null) return false;
  return !isFirstLine || end.startsWith('[{"kind":"a', 9);
}

/** @param {string} folder @param {string} problem */
function refusal(folder, problem) {
  const remove = `node operator.js ${dirname(folder)} remove ${basename(folder).slice(1)}`;
  return new Error(
    `${problem}. Its data is unchanged. To recover, run \`${remove}\` while the other members are up, and add a node with a new id`,
  );
}

/** The mark of a log that has `bytes` after those of `before`. @returns {Mark} */
export function markOf(/** @type {Buffer} */ bytes, before = { length: 0, crc: 0 }) {
  return { length: before.length + bytes.length, crc: crc32(bytes, before.crc) };
}

export function lineOf(/** @type {StoredRecord[] | Mark[]} */ value) {
  const text = JSON.stringify(value);
  return `${checksumOf(text)} ${text}\n`;
}

/** Null if the line is damaged. */
function valueIn(/** @type {string} */ line) {
  const text = line.slice(9);
  return line.startsWith(`${checksumOf(text)} [`) ? JSON.parse(text) : null;
}

function checksumOf(/** @type {string} */ text) {
  return crc32(text).toString(16).padStart(8, '0');
}
