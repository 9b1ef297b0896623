// The commands of the state machine, for a program.

import { ClusterClient, RequestError } from 'whitewater/node';
import { Machine } from './machine.js';
import { clusterIn } from './settings.js';

/** @import { HostStatus } from 'whitewater/core' */

/** Each call tells whether it succeeded, failed, or has an unknown outcome. */
export class RemoteClient {
  constructor(/** @type {string} */ folder) {
    this.cluster = new ClusterClient({ ...clusterIn(folder), timeoutMs: 40_000 });
  }

  /** Appends a value to a list. @param {string} name @param {string} value */
  append(name, value) {
    return outcomeOf(this.cluster.command(Machine.command(name, value)));
  }

  /** Reads a list. It contains every value that was acknowledged before. @param {string} name */
  read(name) {
    return outcomeOf(this.cluster.read(name));
  }

  close() {
    this.cluster.close();
  }
}

/** @returns {Promise<{ status: 'ok', value: string } | RequestError>} */
async function outcomeOf(/** @type {Promise<string>} */ request) {
  try {
    return { status: 'ok', value: await request };
  } catch (error) {
    if (error instanceof RequestError) return error;
    throw error;
  }
}

/** The leader of the newest term, if one has responded. */
export function leaderIn(/** @type {Map<number, HostStatus | string>} */ statuses) {
  const leaders = [...statuses.values()].flatMap((status) =>
    typeof status === 'object' && status.role === 'leader' ? [status] : [],
  );
  return leaders.sort((a, b) => b.term - a.term).at(0);
}
