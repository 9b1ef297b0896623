// What decides how much of its log a node keeps: the snapshots that it is sending, and the test's orders.

import type { LogIndex, NodeId } from '../../core/index.ts';
import type { Sealed } from './sealed.ts';

/** The last snapshot that a node has sent to a peer. */
export interface SentSnapshot {
  readonly to: NodeId;
  readonly index: LogIndex;
  /** The tick of the sender's own clock in which it began with this snapshot. */
  readonly since: number;
}

class WritableCompaction {
  /** The last snapshot that the node sent to each peer. Replaced, never changed. */
  sentSnapshots: readonly SentSnapshot[] = [];
  /** The index of the last snapshot after which the host kept entries for a peer. */
  heldSnapshot: LogIndex = -1;
  /** The index up to which the test last told the node to compact its log; 0 for none. */
  toldToDrop: LogIndex = 0;

  /** Sending the same snapshot again continues its transfer. */
  noteSent(to: NodeId, index: LogIndex, since: number): void {
    if (this.sentSnapshots.some((one) => one.to === to && one.index === index)) return;
    const others = this.sentSnapshots.filter((one) => one.to !== to);
    this.sentSnapshots = [...others, { to, index, since }];
  }

  noteHeld(index: LogIndex): void {
    this.heldSnapshot = index;
  }

  noteToldToDrop(upTo: LogIndex): void {
    this.toldToDrop = upTo;
  }

  copy(): Compaction {
    return Object.assign(new WritableCompaction(), this);
  }
}

export type Compaction = Sealed<WritableCompaction>;
export const Compaction: new () => Compaction = WritableCompaction;
