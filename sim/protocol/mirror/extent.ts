// How many nodes a cluster has, and how long its logs have become. An answer that goes beyond that
// cannot be true, and the mirror could not show it.

import type { LogIndex, NodeId } from '../../../core/index.ts';
import { AdapterFailure } from '../connection.ts';
import type { AdapterOutput, Members, Status } from '../messages.ts';

/**
 * The highest node id and log index that one cluster has had. Both only grow, so copies of a world can share
 * them.
 */
export class ClusterExtent {
  /** The names of the library-specific values that any node has reported in `own`. */
  readonly ownNames = new Set<string>();
  private lastId: NodeId = 0;
  private lastIndex: LogIndex = 0;

  private readonly isOfServer: boolean;

  constructor(isOfServer = false) {
    this.isOfServer = isOfServer;
  }

  get hasEntries(): boolean {
    return this.lastIndex > 0;
  }

  /** A server may dial the address of a node that no test has added yet. Nothing answers there. */
  hasNode(id: NodeId): boolean {
    return id <= this.lastId;
  }

  /** Raises the highest node id to cover a configuration that comes from the host. */
  addNodes({ voters, learners = [], outgoing = [] }: Nodes): void {
    this.lastId = Math.max(this.lastId, ...voters, ...learners, ...outgoing);
  }

  /** Raises the highest log index to at least `index`. */
  addIndex(index: LogIndex = 0): void {
    if (index > this.lastIndex) this.lastIndex = index;
  }

  /**
   * Checks that an answer of node `id` names no unknown node, and commits no entry beyond every log.
   * Errors: throws an `AdapterFailure` that names the field.
   */
  check(id: NodeId, output: AdapterOutput): void {
    const { write, messages, messagesAfterWrite, status, statusAfterWrite, progress } = output;
    if (write !== undefined) this.checkChange(id, 'write', write);
    for (const change of output.memory ?? []) this.checkChange(id, 'memory', change);
    this.checkMembers(id, 'storedMembers', output.storedMembers?.members);
    const { committed = [] } = output;
    // A library may apply new entries before it writes them. The rules judge that.
    this.addIndex(Math.min(committed.at(-1)?.index ?? 0, this.lastIndex + committed.length));
    for (const { members } of committed) this.checkMembers(id, 'committed', members);
    if (!this.isOfServer) {
      for (const { to } of messages ?? []) this.checkNode(id, 'messages.to', to);
      for (const { to } of messagesAfterWrite ?? [])
        this.checkNode(id, 'messagesAfterWrite.to', to);
    }
    for (const peer of progress ?? []) this.checkNode(id, 'progress.id', peer.id);
    if (status !== undefined) this.checkStatus(id, 'status', status);
    if (statusAfterWrite !== undefined) this.checkStatus(id, 'statusAfterWrite', statusAfterWrite);
    if (write?.vote !== undefined) this.checkNode(id, 'write.vote', write.vote);
  }

  private checkChange(
    id: NodeId,
    field: string,
    { snapshot, taken, entries = [] }: NonNullable<AdapterOutput['write']>,
  ): void {
    this.addIndex(snapshot?.index);
    this.addIndex(entries.at(-1)?.index);
    this.checkMembers(id, `${field}.snapshot`, snapshot?.members);
    this.checkMembers(id, `${field}.taken`, taken?.members);
    for (const { members } of entries) this.checkMembers(id, `${field}.entries`, members);
  }

  /**
   * Checks a status against the longest log of the cluster, because a node may learn of a commit before it
   * has the entries.
   */
  private checkStatus(id: NodeId, field: string, { vote, leader, commit, members }: Status): void {
    this.checkMembers(id, field, members);
    if (vote > this.lastId) this.checkNode(id, `${field}.vote`, vote);
    if (leader > this.lastId) this.checkNode(id, `${field}.leader`, leader);
    if (commit <= this.lastIndex) return;
    if (this.isOfServer) {
      const message = `n${id} counts entry ${commit} as committed, but the longest log has ${this.lastIndex} entries: if the adapter’s \`firstIndex\` and \`logStart\` are right, look at where the server initializes and sets its commit index`;
      const failure = new AdapterFailure('unclear', message, 'it commits entries that no node has');
      throw Object.assign(failure, { headline: 'Commit index beyond every log' });
    }
    throw new AdapterFailure(
      'unclear',
      `\`${field}.commit\` of n${id} is ${commit}, but no node has written an entry after ${this.lastIndex}: report entries in \`write\` no later than the status that counts on them`,
      // A library's bug can cause this too, so a list of known bugs needs a stable text to match.
      'it commits entries that no node has',
    );
  }

  private checkMembers(id: NodeId, field: string, members: Members | undefined): void {
    if (members === undefined) return;
    for (const part of ['voters', 'outgoing', 'learners'] as const) {
      for (const member of members[part] ?? [])
        this.checkNode(id, `${field}.members.${part}`, member);
    }
  }

  private checkNode(id: NodeId, field: string, named: NodeId): void {
    if (named <= this.lastId) return;
    throw new AdapterFailure(
      'unclear',
      `\`${field}\` of n${id} names node ${named}, but the last node of this cluster is ${this.lastId}: use the \`id\` of \`start\`, which begins at 0, and not its \`node\``,
    );
  }
}

interface Nodes {
  readonly voters: readonly NodeId[];
  readonly learners?: readonly NodeId[] | undefined;
  readonly outgoing?: readonly NodeId[];
}
