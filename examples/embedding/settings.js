// Settings that all processes of the cluster share.

import { join } from 'node:path';

/** The founders of the cluster. A node with another id waits until an operator adds it. */
export const MEMBERS = [0, 1, 2];
/**
 * The length of a tick in milliseconds. Followers wait 10 to 20 ticks for a leader, which sends a
 * message every second tick.
 */
export const TICK_MS = 50;
/** With few requests in flight to a follower, a busy leader sends many entries in each. */
export const OPTIONS = { inflightMax: 2, batchEntriesMax: 256 };

// The limits on what others can make a server hold. Lengths count UTF-16 code units.

/** The longest line of a client, and of a server. Any batch of commands and any list fit the second. */
export const REQUEST_LINE_MAX = 50_000;
export const LINE_MAX = 1_000_000;
/** The most text that waits for a slow server. Further lines are lost. */
export const UNSENT_MAX = 4_000_000;
/** The most connections of clients. A new one replaces the least active. */
export const CLIENTS_MAX = 128;
/** A connection is closed after this many milliseconds without traffic. */
export const IDLE_MS = 30_000;
/** The most requests in progress, and the most uncommitted entries. */
export const BACKLOG_MAX = 256;
/** A request without an outcome is forgotten after this many ticks. Its client repeats it. */
export const REQUEST_TICKS = 50;
/** The largest list, and about the largest state, as JSON. */
export const LIST_MAX = 500_000;
export const STATE_MAX = 128_000_000;
/** For a command of version 1. A node that replays its log must reject the same ones again. */
export const STATE_MAX_1 = 4_000_000;

/** The port in a text, or null. */
export function readPort(/** @type {string} */ text) {
  return /^[0-9]{1,5}$/.test(text) && Number(text) < 65_536 ? Number(text) : null;
}

/** The node id in a text, or null. Ids have the same range as ports. */
export function readId(/** @type {string} */ text) {
  return readPort(text);
}

/**
 * The file that says where a node listens: its port, in decimal. A node that starts again may listen elsewhere.
 * @param {string} folder the cluster's
 * @param {number} id
 */
export function addressFile(folder, id) {
  return join(folder, `n${id}.port`);
}
