// The trace: one append-only list of small events, each with the event that caused it, the scenario
// line that was running and the client's request it belongs to. Everything for people (tables,
// event lists, diagrams) is computed from it; nothing in a run depends on whether it is kept.

import type { RequestId } from '../../core/index.ts';
import type { Endpoint } from '../common/endpoint.ts';
import type { Packet } from '../common/packet.ts';
import type { WorldView } from '../state/view.ts';
import type { MessageFate } from './fates.ts';
import type { TraceChange } from './trace-change.ts';

/**
 * The kind of a trace event. `fault` is anything that the scenario does to the cluster, `note` explains a
 * decision, and `phase` marks the start of a new phase of checking.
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

/**
 * One event of a trace. Events refer to each other by `i`, so they are never renumbered, and a `cause` is
 * always an earlier event. Scenarios compare `text` in `show trace`, so its wording must not change.
 */
export interface TraceEvent {
  /** Position in the trace, from 0. */
  readonly i: number;
  /** The simulator's tick at the event, from 0. */
  readonly tick: number;
  /** The node or client at which the event happened; `WORLD` for none. */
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
  /** The client requests of the event's entries, if there are several. `request` is then null. */
  readonly requests?: readonly RequestId[];
  /** What changed, as data; absent when nothing did. */
  readonly change?: TraceChange;
  /** What becomes of the message, for `lose`, `duplicate` and `hold`. */
  readonly fate?: MessageFate;
  /** Set on a `note` whose text is the library's own: a line of its log, its view of its state, or `NAME is VALUE`. */
  readonly said?: 'log' | 'view' | 'own';
  /** The snapshot of the node's service, if that has changed since the node's last event. A long one is cut. */
  readonly service?: string;
  /** The event in words, without node and tick, such as `votes for n1 in term 3`. */
  readonly text: string;
}

/** The fields of a new trace event that the caller supplies. `TraceLog` adds the index, tick, cause and line. */
export interface NewTraceEvent {
  readonly kind: TraceKind;
  readonly node: Endpoint;
  readonly text: string;
  readonly message?: Packet;
  readonly request?: RequestId | null;
  /** The requests of the event's entries. If there is exactly one, it becomes the event's `request`. */
  readonly requests?: readonly RequestId[];
  readonly change?: TraceChange | undefined;
  readonly fate?: MessageFate | undefined;
  readonly said?: 'log' | 'view' | 'own';
  readonly service?: string | undefined;
}

/**
 * An append-only trace. `events` always holds the newest of the `count` events without gaps, which `at` relies
 * on.
 */
/** Besides watching, the trace tells the world which of its events causes the next. No run depends on that. */
export interface TracedWorld extends WorldView {
  setCause(cause: number): void;
}

export class TraceLog {
  /** The events since the last `forget`, in order. */
  events: TraceEvent[] = [];
  /** The number of events so far, including forgotten ones. This is the `i` of the next event. */
  count = 0;
  /** The scenario line that is running; 0 for none. */
  line = 0;
  protected readonly world: TracedWorld;

  constructor(world: TracedWorld) {
    this.world = world;
  }

  /** Appends an event. Returns its `i`. */
  record(recorded: NewTraceEvent): number {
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
      ...(recorded.service !== undefined && { service: recorded.service }),
    });
    return i;
  }

  /** Appends an event that has no message and no request. */
  note(node: Endpoint, kind: TraceKind, text: string, change?: TraceChange): void {
    this.record({ node, kind, text, change });
  }

  /** The event with index `i`. Undefined if it was forgotten or does not exist. */
  at(i: number): TraceEvent | undefined {
    return this.events[i - this.count + this.events.length];
  }

  /** The message that is being handled right now, if any. */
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
