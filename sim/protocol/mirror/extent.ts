// How many nodes a cluster has, and how long its logs have become. An answer that goes beyond that
// cannot be true, and the mirror could not show it.

import type { LogIndex, NodeId } from '../../../core/index.ts';
import { AdapterFailure } from '../connection.ts';
import type { AdapterOutput, Members, Status } from '../messages.ts';

/** One for each cluster. It only grows. */
export class Extent {
  /** The names that its nodes have reported in `own`. */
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

  /** Takes note of nodes that the host has named. */
  addNodes({ voters, learners = [], outgoing = [] }: Nodes): void {
    this.lastId = Math.max(this.lastId, ...voters, ...learners, ...outgoing);
  }

  /** Takes note of a log that reaches so far. */
  addIndex(index: LogIndex = 0): void {
    if (index > this.lastIndex) this.lastIndex = index;
  }

  /** Takes an answer of node `id`. Errors: throws an `AdapterFailure` that names the field. */
  check(id: NodeId, output: AdapterOutput): void {
    const { write, messages, messagesAfterWrite, status, statusAfterWrite, progress } = output;
    if (write !== undefined) this.checkChange(id, 'write', write);
    for (const change of output.memory ?? []) this.checkChange(id, 'memory', change);
    this.checkMembers(id, 'storedMembers', output.storedMembers?.members);
    const { committed = [] } = output;
    // A library may apply new entries before it writes them. The rules judge that.
    this.addIndex(Math.min(committed.at(-1)?.index ?? 0, this.lastIndex + committed.length));
    for (const { members } of committed) this.checkMembers(id, 'committed', members);
    for (const { to } of messages ?? []) this.checkNode(id, 'messages.to', to);
    for (const { to } of messagesAfterWrite ?? []) this.checkNode(id, 'messagesAfterWrite.to', to);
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

  /** A node may know of a commit before it writes the entries, so its own log is no bound. */
  private checkStatus(id: NodeId, field: string, { vote, leader, commit }: Status): void {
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
      // A library can cause this too, so a list of known findings needs a fact for it.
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
