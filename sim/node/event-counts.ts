// How often each kind of event has happened on a node. Tests wait for these events.

import type { CoreEvent, NodeId } from '../../core/index.ts';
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

/** How often an event has happened with one peer, and the same possible reasons. */
interface DetailedCount {
  readonly kind: NodeEventKind;
  /** `NOBODY` if the event has none. */
  readonly peer: NodeId;
  /** The reason is known if there is exactly one. */
  readonly reasons: readonly string[];
  readonly count: number;
}

class WritableEventCounts {
  /** The events that the node has reported, or that its host has seen. */
  counts = new Map<NodeEventKind, number>();
  /** The events that only the node's state shows. Replaced, never changed. */
  derivedCounts: Readonly<Partial<Record<string, number>>> = {};
  /** The events that have a peer or a reason once more, by a key that is the same on every node. */
  details = new Map<string, DetailedCount>();

  count(kind: NodeEventKind): void {
    this.counts.set(kind, (this.counts.get(kind) ?? 0) + 1);
  }

  countDerived(kind: NodeEventKind): void {
    this.derivedCounts = { ...this.derivedCounts, [kind]: (this.derivedCounts[kind] ?? 0) + 1 };
  }

  countDetails(kind: NodeEventKind, peer: NodeId, reasons: readonly string[]): void {
    const key = `${kind} ${peer} ${reasons.join()}`;
    const count = (this.details.get(key)?.count ?? 0) + 1;
    this.details.set(key, { kind, peer, reasons, count });
  }

  copy(): EventCounts {
    const copy = Object.assign(new WritableEventCounts(), this);
    copy.counts = new Map(this.counts);
    copy.details = new Map(this.details);
    return copy;
  }
}

export type EventCounts = Sealed<WritableEventCounts>;
export const EventCounts: new () => EventCounts = WritableEventCounts;
