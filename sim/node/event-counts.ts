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
  /** The same on every node. */
  readonly key: string;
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
  /** The events that have a peer or a reason once more. A node has few, so a search is faster than building a key. */
  details: DetailedCount[] = [];

  count(kind: NodeEventKind): void {
    this.counts.set(kind, (this.counts.get(kind) ?? 0) + 1);
  }

  countDerived(kind: NodeEventKind): void {
    this.derivedCounts = { ...this.derivedCounts, [kind]: (this.derivedCounts[kind] ?? 0) + 1 };
  }

  countDetails(kind: NodeEventKind, peer: NodeId, reasons: readonly string[]): void {
    const { details } = this;
    const at = details.findIndex(
      (one) =>
        one.peer === peer &&
        one.kind === kind &&
        one.reasons.length === reasons.length &&
        one.reasons.every((reason, offset) => reason === reasons[offset]),
    );
    if (at < 0)
      details.push({ key: `${kind} ${peer} ${reasons.join()}`, kind, peer, reasons, count: 1 });
    else details[at] = { key: details[at].key, kind, peer, reasons, count: details[at].count + 1 };
  }

  copy(): EventCounts {
    const copy = Object.assign(new WritableEventCounts(), this);
    copy.counts = new Map(this.counts);
    copy.details = this.details.slice();
    return copy;
  }
}

export type EventCounts = Sealed<WritableEventCounts>;
export const EventCounts: new () => EventCounts = WritableEventCounts;
