// Keeps a member that has lost its data from starting as new, because it would forget its votes and the writes that it
// has acknowledged. After each start, a node and the running nodes of its cluster note each other in a file. A node
// without data asks each other node whether that has seen it: before it starts, and before it takes a message.

import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { HostStatus } from '../../../core/host/index.ts';
import { isMember, type NodeId } from '../../../core/index.ts';
import { pathsOf } from '../../../core/store/index.ts';
import { askOnce } from './connection.ts';
import { type ClusterSettings, Directory } from './directory.ts';
import { PRIVATE_FILE } from './files.ts';
import { SILENCE_MS } from './wire.ts';

type Settings = ClusterSettings & {
  readonly id: NodeId;
  readonly folder: string;
  readonly log: (line: string) => void;
  /** Stops the node. */
  readonly fail: (error: Error) => void;
};

export class RollCall {
  /** Whether the node has started without a log, and is in no cluster yet. */
  isBlank = false;
  private readonly settings: Settings;
  private readonly directory: Directory;
  private readonly path: string;
  /** By peer: whether it has denied that it has seen this node. */
  private readonly denials = new Map<NodeId, Promise<boolean>>();
  private cluster: string | undefined;
  private isClosed = false;

  constructor(settings: Settings) {
    this.settings = settings;
    this.directory = new Directory(settings);
    this.path = join(pathsOf(resolve(settings.folder), settings.id).logFolder, 'seen');
  }

  /** Errors: rejects if a running node has seen this one, and still counts it as a member. */
  async checkIsNew(): Promise<void> {
    await Promise.all(this.others().map((peer) => this.denies(peer, SILENCE_MS)));
  }

  /** Calls `take` for a message of a peer, unless that peer may have seen this node before it lost its data. */
  admit(peer: NodeId, take: () => void): void {
    if (!this.isBlank) return take();
    const denial = this.denials.get(peer) ?? this.denies(peer);
    this.denials.set(peer, denial);
    void denial.then((hasDenied) => {
      if (hasDenied) take();
      else this.denials.delete(peer);
    }, this.settings.fail);
  }

  /** Call it once the node listens, and its log is durable. Of two nodes, the later one then reaches the other. */
  async join(cluster: string): Promise<void> {
    if (this.cluster !== undefined) return;
    this.cluster = cluster;
    this.isBlank = false;
    const line = `here ${this.settings.id} ${cluster}`;
    const greet = async (peer: NodeId): Promise<void> => {
      if ((await askOnce(this.directory, peer, line)) === 'true') this.note(peer);
    };
    await Promise.all(this.others().map(greet));
  }

  /** Undefined if the line is none of the roll call. */
  answer(line: string, { configuration }: HostStatus): string | undefined {
    const words = /^(?:seen (\d{1,5})|here (\d{1,5}) (\S+))$/.exec(line);
    if (words === null) return undefined;
    const peer = Number(words.at(1) ?? words[2]);
    if (line.startsWith('seen')) return `${this.hasSeen(peer) && isMember(configuration, peer)}`;
    if (words[3] !== this.cluster) return 'false';
    this.note(peer);
    return 'true';
  }

  /** The folder may soon be another process's. */
  close(): void {
    this.isClosed = true;
  }

  private others(): NodeId[] {
    return this.directory.ids().filter((id) => id !== this.settings.id);
  }

  /** False if the peer cannot be reached. A host of the user's own knows no roll call, and ends the connection. */
  private async denies(peer: NodeId, timeoutMs?: number): Promise<boolean> {
    const { id } = this.settings;
    const answer = await askOnce(this.directory, peer, `seen ${id}`, timeoutMs);
    if (typeof answer !== 'string') return answer.wasOpen && answer.kind === 'mistake';
    if (answer !== 'true' || this.cluster !== undefined) return true;
    throw new Error(
      `n${id} is not new: n${peer} runs, and has seen n${id} as a member of its cluster. If n${id} has lost its data, remove it from that cluster, and add a node with a new id. To found another cluster at these addresses, first stop all nodes of the old one`,
    );
  }

  private hasSeen(peer: NodeId): boolean {
    return existsSync(this.path) && readFileSync(this.path, 'utf8').includes(` n${peer}\n`);
  }

  private note(peer: NodeId): void {
    const { id, log } = this.settings;
    try {
      if (this.isClosed || this.hasSeen(peer)) return;
      appendFileSync(this.path, ` n${peer}\n`, { mode: PRIVATE_FILE, flush: true });
    } catch (error) {
      log(`n${id} cannot note that it has seen n${peer}: ${(error as Error).message}`);
    }
  }
}
