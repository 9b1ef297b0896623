// The history as a doubly linked list of calls and returns in the order of time. The search removes
// operations and puts them back. Source: G. Lowe, "Testing for linearizability", section 4.

import type { HistoryOperation } from './operation.ts';

/** The head of the list. Entries are numbered from 1. */
export const HEAD = 0;

/**
 * The calls and returns of the settled operations, those whose outcome is known. Entries are numbered in time
 * order, so comparing their numbers compares their times. A removed entry keeps its own links, so operations
 * must be put back in the reverse order of their removal. Unknown operations have no return, and are not in the
 * list.
 */
export class CallReturnList {
  /** The positions of settled operations in the given list, in the order of their calls. */
  readonly settled: Int32Array;
  /** The positions of unknown operations, in the order of their calls. */
  readonly unknown: Int32Array;
  /** For each of `unknown`, the last entry before its call. */
  readonly calledAfter: Int32Array;
  /** The next entry, by entry. */
  readonly next: Int32Array;
  /** The settled operation that an entry belongs to, as an offset into `settled`. */
  readonly owner: Int32Array;
  /** The return of each call. 0 for entries that are returns. */
  readonly returnOf: Int32Array;
  private readonly previous: Int32Array;

  constructor(operations: readonly HistoryOperation[]) {
    const isSettled = (position: number): boolean => operations[position].outcome !== 'unknown';
    const byCall = operations
      .map((_, position) => position)
      .sort((a, b) => operations[a].invokedAt - operations[b].invokedAt || a - b);
    this.settled = Int32Array.from(byCall.filter(isSettled));
    this.unknown = Int32Array.from(byCall.filter((position) => !isSettled(position)));
    const byReturn = [...this.settled.keys()].sort(
      (a, b) => this.returnTime(operations, a) - this.returnTime(operations, b) || a - b,
    );
    const count = 2 * this.settled.length;
    this.calledAfter = new Int32Array(this.unknown.length);
    this.next = new Int32Array(count + 1);
    this.previous = new Int32Array(count + 1);
    this.owner = new Int32Array(count + 1);
    this.returnOf = new Int32Array(count + 1);
    this.merge(operations, byCall, byReturn);
    for (let entry = 0; entry <= count; entry++) {
      this.next[entry] = entry === count ? HEAD : entry + 1;
      this.previous[entry] = entry === HEAD ? count : entry - 1;
    }
  }

  /** Removes an operation's call and return from the list. `call` is the entry of its call. */
  lift(call: number): void {
    this.unlink(call);
    this.unlink(this.returnOf[call]);
  }

  /** Puts back the operation that was removed last. */
  unlift(call: number): void {
    this.relink(this.returnOf[call]);
    this.relink(call);
  }

  private unlink(entry: number): void {
    const before = this.previous[entry];
    const after = this.next[entry];
    this.next[before] = after;
    this.previous[after] = before;
  }

  private relink(entry: number): void {
    this.next[this.previous[entry]] = entry;
    this.previous[this.next[entry]] = entry;
  }

  private returnTime(operations: readonly HistoryOperation[], offset: number): number {
    return operations[this.settled[offset]].returnedAt;
  }

  /**
   * Numbers calls and returns in time order. On a tie the call comes first, so that the operations are
   * concurrent.
   */
  private merge(
    operations: readonly HistoryOperation[],
    byCall: readonly number[],
    byReturn: readonly number[],
  ): void {
    const callOf = new Int32Array(this.settled.length);
    let entry = 0;
    let returned = 0;
    let called = 0;
    const returnsUntil = (time: number): void => {
      for (; returned < byReturn.length; returned++) {
        const offset = byReturn[returned];
        if (this.returnTime(operations, offset) >= time) return;
        entry += 1;
        this.owner[entry] = offset;
        this.returnOf[callOf[offset]] = entry;
      }
    };
    byCall.forEach((position, at) => {
      const operation = operations[position];
      returnsUntil(operation.invokedAt);
      if (operation.outcome === 'unknown') {
        this.calledAfter[at - called] = entry;
        return;
      }
      entry += 1;
      this.owner[entry] = called;
      callOf[called] = entry;
      called += 1;
    });
    returnsUntil(Number.POSITIVE_INFINITY);
    // Settled operations without a return time come last.
    for (; returned < byReturn.length; returned++) {
      entry += 1;
      this.owner[entry] = byReturn[returned];
      this.returnOf[callOf[byReturn[returned]]] = entry;
    }
  }
}
