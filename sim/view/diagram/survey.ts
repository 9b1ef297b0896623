// Finds the nodes and clients in a trace, and when they appear. A second pass can then draw it row
// by row.

import { clientName, clientNumber, type Endpoint, isClient, type TraceEvent } from '../../index.ts';
import type { DiagramWindow } from './model.ts';

interface ActiveTickRange {
  first: number;
  last: number;
}

/** Finds the endpoints in a trace, event by event. */
export class DiagramSurvey {
  private readonly seen = new Map<Endpoint, ActiveTickRange>();
  private readonly late = new Set<Endpoint>();

  add(event: TraceEvent): void {
    const { node, message, tick, change } = event;
    if (node >= 0) this.note(node, tick);
    if (message !== null) {
      this.note(message.from, tick);
      this.note(message.to, tick);
    }
    if (change?.kind === 'fault' && change.code === 'start') this.late.add(node);
  }

  /** Nodes that are started for the first time during the trace. */
  get latecomers(): readonly Endpoint[] {
    return [...this.late];
  }

  /** The lanes: clients that are active in a window, then all nodes. */
  lanes({ from, to }: DiagramWindow): readonly Endpoint[] {
    const clients: Endpoint[] = [];
    let nodes = 0;
    for (const [endpoint, { first, last }] of this.seen) {
      if (!isClient(endpoint)) nodes = Math.max(nodes, endpoint + 1);
      else if (last >= from && first <= to) clients.push(endpoint);
    }
    const ids = Array.from({ length: nodes }, (_, id) => id);
    return [...clients, ...ids].sort(compareLanes);
  }

  private note(endpoint: Endpoint, tick: number): void {
    const known = this.seen.get(endpoint);
    if (known === undefined) this.seen.set(endpoint, { first: tick, last: tick });
    else known.last = tick;
  }
}

/** Compares lanes from left to right: operators and probes, then other clients, then nodes. */
export function compareLanes(one: Endpoint, other: Endpoint): number {
  const rank = (endpoint: Endpoint): number => {
    if (!isClient(endpoint)) return 2;
    return clientName(clientNumber(endpoint)).startsWith('c') ? 1 : 0;
  };
  return rank(one) - rank(other) || one - other;
}
