// A library may handle a request late, or send a response late. To tell that from a bug, this file remembers
// the requests that may still be queued at a node, and the entries that its log once had.

import type { AppendRequest, LogIndex, NodeId, SnapshotRequest } from '../../../../core/index.ts';
import type { WorldView, HostView } from '../../../state/view.ts';
import { isHeldUp } from '../../hold-ups.ts';

export type LeaderRequest = AppendRequest | SnapshotRequest;

/** An immutable linked list, newest item first, which copies of a world can share. */
interface List<Item> {
  readonly item: Item;
  readonly rest: List<Item> | undefined;
}

/** The chained hashes of a log from an index on. */
interface RemovedLogSuffix {
  readonly from: LogIndex;
  readonly chain: readonly number[];
}

export class DelayedWorkTracker {
  /**
   * By node: the leaders' requests that have reached it since its disk was last idle, except those with a
   * stale term.
   */
  private requests: (List<LeaderRequest> | undefined)[] = [];
  /** By node: the log suffixes that it has removed since it started. */
  private ends: (List<RemovedLogSuffix> | undefined)[] = [];

  delivered(world: WorldView, host: HostView, item: LeaderRequest): void {
    const { id, core } = host;
    const rest = isHeldUp(world, host, ['write']) ? this.requests[id] : undefined;
    this.requests[id] = item.term < (core?.currentTerm ?? 0) ? rest : { item, rest };
  }

  /** A log is about to lose its entries from an index on. */
  replacing({ id, observed: { chain } }: HostView, from: LogIndex): void {
    this.ends[id] = { item: { from, chain: chain.slice(from) }, rest: this.ends[id] };
  }

  crashing({ id }: HostView): void {
    this.requests[id] = this.ends[id] = undefined;
  }

  /** Whether a request that satisfies `fits` may still be queued behind a node's writes. */
  hasRequest(id: NodeId, fits: (request: LeaderRequest) => boolean): boolean {
    return some(this.requests[id], fits);
  }

  /** Whether a node's log once had this chained hash at an index. */
  hadEntry(id: NodeId, index: LogIndex, hash: number): boolean {
    return some(this.ends[id], ({ from, chain }) => chain[index - from] === hash);
  }

  copy(): DelayedWorkTracker {
    const copy = new DelayedWorkTracker();
    copy.requests = this.requests.slice();
    copy.ends = this.ends.slice();
    return copy;
  }
}

function some<Item>(list: List<Item> | undefined, fits: (item: Item) => boolean): boolean {
  for (let at = list; at !== undefined; at = at.rest) if (fits(at.item)) return true;
  return false;
}
