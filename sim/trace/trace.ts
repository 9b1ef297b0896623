// The trace: one append-only list of small events, each with the event that caused it, the scenario
// line that was running and the client's request it belongs to. Everything for people (tables,
// event lists, diagrams) is computed from it; nothing in a run depends on whether it is kept.

import type { RequestId } from '../../core/index.ts';
import type { Endpoint } from '../common/endpoint.ts';
import type { Packet } from '../common/packet.ts';
import type { WorldView } from '../listener.ts';
import type { MessageFate } from './fates.ts';
import type { TraceChange } from './trace-change.ts';

/**
 * What happened. `fault` is anything the scenario does to the world; `note` explains a decision; a
 * `phase` begins where something else is checked.
 */
export type TraceKind =
  | 'send'
  | 'deliver'
  | 'lose'
  | 'duplicate'
  | 'hold'
  | 'timer'
  | 'role'
  | 'term'
  | 'vote'
  | 'append'
  | 'truncate'
  | 'commit'
  | 'apply'
  | 'write'
  | 'sync'
  | 'refuse'
  | 'note'
  | 'fault'
  | 'client'
  | 'phase'
  | 'violation';

/** One event. Positions in the list are its `i`; the list never shrinks or reorders. */
export interface TraceEvent {
  /** Position in the trace, from 0. */
  readonly i: number;
  /** World tick in which it happened, from 0. */
  readonly tick: number;
  /** Endpoint it happened at; `WORLD` for none. See `endpointName`. */
  readonly node: number;
  readonly kind: TraceKind;
  /** `i` of the event that triggered this one; -1 when nothing did. */
  readonly cause: number;
  /** Scenario line (from 1) that was running; 0 when none. */
  readonly line: number;
  /** The client request this belongs to, if any. */
  readonly request: RequestId | null;
  /** The message, for `send`, `deliver`, `lose`, `duplicate` and `hold`. */
  readonly message: Packet | null;
  /** The client requests that it carries, when it carries several entries; `request` is null then. */
  readonly requests?: readonly RequestId[];
  /** What changed, as data; absent when nothing did. */
  readonly change?: TraceChange;
  /** What becomes of the message, for `lose`, `duplicate` and `hold`. */
  readonly fate?: MessageFate;
  /** Set on a `note` whose text is the library's own: a line of its log, its view of its state, or `NAME is VALUE`. */
  readonly said?: 'log' | 'view' | 'own';
  /** The event in words, without node and tick, such as `votes for n1 in term 3`. */
  readonly text: string;
}

/** The parts of an event that depend on what is recorded. */
export interface Recorded {
  readonly kind: TraceKind;
  readonly node: Endpoint;
  readonly text: string;
  readonly message?: Packet;
  readonly request?: RequestId | null;
  /** The requests of several entries: one becomes the event's `request`. */
  readonly requests?: readonly RequestId[];
  readonly change?: TraceChange | undefined;
  readonly fate?: MessageFate | undefined;
  readonly said?: 'log' | 'view' | 'own';
}

/** A growing trace. */
export class TraceLog {
  /** The events that are kept, in order: all, unless some were forgotten; `i` goes on counting. */
  events: TraceEvent[] = [];
  /** Events so far, forgotten ones too: the `i` of the next. */
  count = 0;
  /** The scenario line that is running; 0 for none. */
  line = 0;
  protected readonly world: WorldView;

  constructor(world: WorldView) {
    this.world = world;
  }

  /** Appends an event. Returns its `i`. */
  record(recorded: Recorded): number {
    const i = this.count;
    this.count += 1;
    const { now, cause } = this.world;
    const { kind, node, text, message = null, requests = [], change, fate, said } = recorded;
    const request = recorded.request ?? (requests.length === 1 ? requests[0] : null);
    this.events.push({
      i,
      tick: now,
      node,
      kind,
      cause,
      line: this.line,
      request: request !== null && request.sequence > 0 ? request : null,
      message,
      text,
      ...(requests.length > 1 ? { requests } : {}),
      ...(change === undefined ? {} : { change }),
      ...(fate && { fate }),
      ...(said && { said }),
    });
    return i;
  }

  /** Appends an event that is only a text and what changed. */
  note(node: Endpoint, kind: TraceKind, text: string, change?: TraceChange): void {
    this.record({ node, kind, text, change });
  }

  /** The event of a number, unless it was forgotten or there is none. */
  at(i: number): TraceEvent | undefined {
    return this.events[i - this.count + this.events.length];
  }

  /** The message that caused what happens now, if one did. */
  get arrived(): Packet | undefined {
    return this.at(this.world.cause)?.message ?? undefined;
  }

  /** The events from number `i` on. */
  since(i: number): readonly TraceEvent[] {
    return this.events.slice(Math.max(0, i - this.count + this.events.length));
  }

  /** Forgets all events so far. */
  forget(): void {
    this.events = [];
  }
}
