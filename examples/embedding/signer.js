// Tells members from strangers. Raft believes every well-formed message, so a single forged one
// could replace a log. Members sign each line with a key that only they can read. A stranger can
// still repeat a line, but Raft tolerates duplicates. Source: RFC 2104.

import { Buffer } from 'node:buffer';
import { createHmac, randomBytes, randomUUID, timingSafeEqual } from 'node:crypto';
import { existsSync, linkSync, rmSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';

const KEY_BYTES = 32;

/** Signs and verifies lines with the key of a cluster. */
export class Signer {
  #key;

  constructor(/** @type {Buffer} */ key) {
    this.#key = key;
  }

  /** Reads the key in the cluster's folder. The first node to start creates it. */
  static async open(/** @type {string} */ folder) {
    const path = join(folder, 'cluster.key');
    if (!existsSync(path)) createKey(path);
    const key = await readFile(path);
    if (key.length !== KEY_BYTES)
      throw new Error(`${path} is damaged; delete it and restart all nodes`);
    return new Signer(key);
  }

  /** A text with its signature in front. */
  sign(/** @type {string} */ text) {
    return `${this.#signatureOf(text).toString('hex')} ${text}`;
  }

  /** The text that a member signed, or null. */
  verify(/** @type {string} */ line) {
    if (!/^[0-9a-f]{64} /.test(line)) return null;
    const text = line.slice(65);
    return timingSafeEqual(Buffer.from(line.slice(0, 64), 'hex'), this.#signatureOf(text))
      ? text
      : null;
  }

  #signatureOf(/** @type {string} */ text) {
    return createHmac('sha256', this.#key).update(text).digest();
  }
}

/** Unlike renaming, linking fails if another node was faster. */
function createKey(/** @type {string} */ path) {
  const draft = `${path}.${randomUUID()}`;
  writeFileSync(draft, randomBytes(KEY_BYTES), { mode: 0o600, flush: true });
  try {
    linkSync(draft, path);
  } catch (error) {
    if (!existsSync(path)) throw error;
  } finally {
    rmSync(draft);
  }
}
