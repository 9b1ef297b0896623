// A library may take a request late, or send its response late. This keeps what can explain either.

import type { AppendRequest, LogIndex, NodeId, SnapshotRequest } from '../../../../core/index.ts';
import type { Server } from '../../../server/server.ts';
import type { WorldView } from '../../../listener.ts';
import { isHeldUp } from '../../hold-ups.ts';

export type LeaderRequest = AppendRequest | SnapshotRequest;

/** Newest first. Never changed, so copies of a world share it. */
interface List<Item> {
  readonly item: Item;
  readonly rest: List<Item> | undefined;
}

/** The chained hashes of a log from an index on. */
interface LogEnd {
  readonly from: LogIndex;
  readonly chain: readonly number[];
}

export class Backlog {
  /** By node: what has reached it since its disk was last idle, and was not of an earlier term then. */
  private requests: (List<LeaderRequest> | undefined)[] = [];
  /** By node: what its log has lost since it started. */
  private ends: (List<LogEnd> | undefined)[] = [];

  delivered(world: WorldView, server: Server, item: LeaderRequest): void {
    const { id, core } = server;
    const rest = isHeldUp(world, server, ['write']) ? this.requests[id] : undefined;
    this.requests[id] = item.term < (core?.currentTerm ?? 0) ? rest : { item, rest };
  }

  /** A log is about to lose its entries from an index on. */
  replacing({ id, chain }: Server, from: LogIndex): void {
    this.ends[id] = { item: { from, chain: chain.slice(from) }, rest: this.ends[id] };
  }

  crashing({ id }: Server): void {
    this.requests[id] = this.ends[id] = undefined;
  }

  /** Whether such a request may still have waited for a node's writes. */
  hasRequest(id: NodeId, fits: (request: LeaderRequest) => boolean): boolean {
    return some(this.requests[id], fits);
  }

  /** Whether a node's log once had this chained hash at an index. */
  hadEntry(id: NodeId, index: LogIndex, hash: number): boolean {
    return some(this.ends[id], ({ from, chain }) => chain[index - from] === hash);
  }

  copy(): Backlog {
    const copy = new Backlog();
    copy.requests = this.requests.slice();
    copy.ends = this.ends.slice();
    return copy;
  }
}

function some<Item>(list: List<Item> | undefined, fits: (item: Item) => boolean): boolean {
  for (let at = list; at !== undefined; at = at.rest) if (fits(at.item)) return true;
  return false;
}
