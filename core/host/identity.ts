// Which cluster a node belongs to. Every message says so, and a node takes none from another cluster.
//
// Each leader draws an id, and puts it into the no-op of its term. The first of those in the committed log is the
// cluster's. Until a node has applied that entry, only its founders, and the backup that they began with, tell.

import { type Configuration, isMember, type Message, type NodeId } from '../index.ts';
import type { Facts } from './records.ts';

export interface Objection {
  readonly text: string;
  /** Whether the sender is one of this node's founders, and disagrees on how the cluster begins. */
  readonly isOfFounding: boolean;
}

export class Identity {
  /** Null until the node has learned it. */
  cluster: string | null;
  /** What this node's messages say: its founders, their backup, and the cluster's id. */
  stamp = '';
  private readonly id: NodeId;
  private readonly founders: Configuration;
  private readonly foundersText: string;
  private readonly backup: string;

  constructor(id: NodeId, founders: Configuration, { cluster, backup = '' }: Facts) {
    const { voters, learners } = founders;
    this.id = id;
    this.founders = founders;
    this.foundersText = `{${voters.join(' ')}}${learners.length > 0 ? ` and learners {${learners.join(' ')}}` : ''}`;
    this.backup = backup;
    this.cluster = null;
    this.learn(cluster ?? null);
  }

  learn(cluster: string | null): void {
    this.cluster ??= cluster;
    this.stamp = `${this.foundersText}/${this.backup}/${this.cluster ?? ''}`;
  }

  /** Why the sender is not of this cluster. Undefined if it may be. */
  objectionTo({ from, cluster: stamp }: Message): Objection | undefined {
    if (stamp === this.stamp) return undefined;
    if (stamp === undefined) {
      const text = `n${from} runs a release before 3.0, or the bus has dropped the field \`cluster\` of its message. To upgrade, stop all nodes, and start them with the new release`;
      return { text, isOfFounding: false };
    }
    const [founders, backup, cluster] = stamp.split('/');
    const isOfFounding = isMember(this.founders, from);
    if (founders !== this.foundersText) {
      const text = `n${from} has the founders ${founders}, and n${this.id} has ${this.foundersText}. All nodes need the founders of the cluster's first start. To grow a cluster, keep them, and add nodes by a membership change`;
      return { text, isOfFounding };
    }
    // A node that joins later gets the backup's state from the leader.
    if (isOfFounding && isMember(this.founders, this.id) && backup !== this.backup) {
      const text = `n${from} began with ${backupText(backup)}, and n${this.id} with ${backupText(this.backup)}. Stop the nodes of the cluster that you no longer want. The founders of one cluster need the same backup`;
      return { text, isOfFounding };
    }
    if (cluster === '' || this.cluster === null || cluster === this.cluster) return undefined;
    const text = `n${from} is in the cluster ${cluster}, and n${this.id} in ${this.cluster}. Correct the addresses, or stop the other cluster`;
    return { text, isOfFounding: false };
  }
}

function backupText(checksum: string): string {
  return checksum === '' ? 'no backup' : `the backup ${checksum}`;
}
