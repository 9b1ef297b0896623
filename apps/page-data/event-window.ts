// Keeps what the page needs of a run of any length, in bounded memory.

import type { TraceEvent } from '../../sim/index.ts';

/** The most events that the page shows. It shows the last ones, because a failure ends a run. */
export const EVENTS_MAX = 200_000;

/** Changes that the picture of a cluster does not depend on. */
const UNSEEN = ['apply', 'write', 'sync', 'ended'];
/** Changes that later ones of their kind make less important. */
const FREQUENT = ['append', 'commit', 'apply'];

/** The last events of a run, preceded by those earlier ones that give the state in which they start. */
export class EventWindow {
  /** The number of events so far, kept or not. */
  count = 0;
  private earlier: TraceEvent[] = [];
  private readonly last: TraceEvent[] = [];
  private readonly limit: number;

  /** Each of the two parts has at most `limit` events. */
  constructor(limit = EVENTS_MAX) {
    this.limit = limit;
  }

  add(events: readonly TraceEvent[]): this {
    for (const event of events) this.last.push(event);
    this.count += events.length;
    if (this.last.length > this.limit * 1.25) this.trim();
    return this;
  }

  events(): TraceEvent[] {
    this.trim();
    return [...this.earlier, ...this.last];
  }

  private trim(): void {
    for (const event of this.last.splice(0, this.last.length - this.limit)) {
      const isSeen = event.change && !UNSEEN.includes(event.change.kind);
      if (isSeen || event.service !== undefined) this.earlier.push(event);
    }
    let excess = this.earlier.length - this.limit;
    this.earlier = this.earlier
      .filter(({ kind }) => !FREQUENT.includes(kind) || excess-- <= 0)
      .slice(-this.limit);
  }
}
