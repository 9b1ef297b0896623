// What all processes of the cluster share.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** @import { ClusterSettings } from 'whitewater/node' */

/** A node with another id waits until an operator adds it. */
export const FOUNDERS = [0, 1, 2];

/**
 * The cluster of a folder. It is on this machine, unless the folder has a file `addresses.json`.
 * @returns {ClusterSettings & { folder: string }}
 */
export function clusterIn(/** @type {string} */ folder) {
  const file = join(folder, 'addresses.json');
  const addresses = () => {
    try {
      return JSON.parse(readFileSync(file, 'utf8'));
    } catch (cause) {
      throw new Error(`${file} must be like { "0": "10.0.0.1:7000" }: ${cause}`, { cause });
    }
  };
  return existsSync(file) ? { folder, addresses } : { folder };
}

/** The node id or the port in a text, or null. */
export function readNumber(/** @type {string} */ text) {
  return /^[0-9]{1,5}$/.test(text) && Number(text) < 65_536 ? Number(text) : null;
}
