// Whether a leader's lease still holds by a real clock. The core measures a lease in ticks, and a
// timer drops the ticks of a pause. So a leader that was paused for a minute would serve stale
// reads. Source: thesis section 6.4.1.

import type { Node } from '../index.ts';

export class LeaseClock {
  private readonly node: Node;
  private readonly clock: (() => number) | undefined;
  /** The clock at each of the ticks in which a current lease can have begun, newest first. */
  private readonly readings: number[] = [];

  constructor(node: Node, clock: (() => number) | undefined) {
    this.node = node;
    this.clock = node.options.leaseReads ? clock : undefined;
  }

  tick(): void {
    if (this.clock === undefined) return;
    const count = this.readings.unshift(this.clock());
    if (count > this.node.options.electionTimeoutTicksMin) this.readings.pop();
  }

  /** Whether a leader may trust its lease. Without a clock, it cannot know. */
  vouches(): boolean {
    const { role } = this.node;
    if (this.clock === undefined || role.kind !== 'leader') return false;
    const now = this.clock();
    const left = role.leaseUntil - role.ticks;
    return this.readings.every((reading, counted) => now - reading - counted < left);
  }
}
