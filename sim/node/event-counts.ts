// How often each kind of event has happened on a node. Tests wait for these events.

import type { CoreEvent } from '../../core/index.ts';
import type { Sealed } from './sealed.ts';

export const HOST_EVENT_KINDS = [
  'vote-granted',
  'vote-requested',
  'term-raised',
  'elected',
  'log-truncated',
  'snapshot-sent',
  'timeout-now-sent',
  'read-requested',
  'node-crashed',
  'node-started',
] as const;

export type NodeEventKind = CoreEvent['kind'] | (typeof HOST_EVENT_KINDS)[number];

class WritableEventCounts {
  /** The events that the node has reported, or that its host has seen. */
  counts = new Map<NodeEventKind, number>();
  /** The events that only the node's state shows. Replaced, never changed. */
  derivedCounts: Readonly<Partial<Record<string, number>>> = {};

  count(kind: NodeEventKind): void {
    this.counts.set(kind, (this.counts.get(kind) ?? 0) + 1);
  }

  countDerived(kind: NodeEventKind): void {
    this.derivedCounts = { ...this.derivedCounts, [kind]: (this.derivedCounts[kind] ?? 0) + 1 };
  }

  copy(): EventCounts {
    const copy = Object.assign(new WritableEventCounts(), this);
    copy.counts = new Map(this.counts);
    return copy;
  }
}

export type EventCounts = Sealed<WritableEventCounts>;
export const EventCounts: new () => EventCounts = WritableEventCounts;
