// Follows the writes that a node's disk has not made durable yet.

import type { TraceChange } from '../../../sim/index.ts';
import type { NodeState } from './timeline.ts';

/** The pending writes of one node. They become durable in the order in which they began. */
export class PendingWrites {
  /** For each, the first index that it or a later one stores. */
  private firsts: number[] = [];
  /** The first index that the next write will store. */
  private next = Infinity;

  get state(): Pick<NodeState, 'pending' | 'pendingFrom'> {
    return { pending: this.firsts.length, pendingFrom: this.firsts.at(0) ?? Infinity };
  }

  /** Applies a change of the node. Returns whether `state` has changed. */
  take(change: TraceChange): boolean {
    const { firsts, next } = this;
    const before = firsts.length;
    if (change.kind === 'append') this.next = Math.min(next, change.index);
    else if (change.kind === 'write') {
      for (let at = before - 1; at >= 0 && firsts[at] > next; at--) firsts[at] = next;
      firsts.push(next);
      this.next = Infinity;
    } else if (change.kind === 'sync') {
      // A disk that takes no time reports only the end of a write.
      if (firsts.shift() === undefined) this.next = Infinity;
    } else if (change.kind === 'stop' || (change.kind === 'fault' && change.code === 'crash')) {
      [this.firsts, this.next] = [[], Infinity];
    }
    return this.firsts.length !== before;
  }
}
