// Finds the trace event that an explanation refers to. Most runs keep no trace, so an explanation cannot know
// an event's number, and describes the event instead.

import type { LogIndex, Term } from '../../core/index.ts';
import type { Endpoint } from '../common/endpoint.ts';
import type { TraceEvent, TraceKind } from './trace.ts';

/** Identifies a trace event by description: the last event that matches all the given fields. */
export interface EventPointer {
  readonly kind: TraceKind;
  readonly node?: Endpoint;
  readonly tick?: number | undefined;
  /** The index of a log entry that the event concerns. */
  readonly index?: LogIndex;
  /** The sender and the receiver of the event's message. */
  readonly link?: readonly [from: Endpoint, to: Endpoint];
  /** The event must be a fault whose code begins with one of these words. */
  readonly verbs?: readonly string[];
}

export function findEvent(
  events: readonly TraceEvent[],
  pointer: EventPointer,
): TraceEvent | undefined {
  const { kind, node, tick, index, link, verbs } = pointer;
  return events.findLast(
    (event) =>
      event.kind === kind &&
      event.node === (node ?? event.node) &&
      event.tick === (tick ?? event.tick) &&
      (index === undefined || concernsEntry(event, index)) &&
      (link === undefined || (event.message?.from === link[0] && event.message.to === link[1])) &&
      (verbs?.includes(faultVerb(event)) ?? true),
  );
}

/** The first word of a fault's code, such as `crash`. Empty for other events. */
export function faultVerb({ change }: TraceEvent): string {
  return change?.kind === 'fault' ? change.code.split(' ', 1)[0] : '';
}

/** Whether an event appends, removes, commits or applies the entry at an index, or adopts its configuration. */
export function concernsEntry({ change }: TraceEvent, index: LogIndex): boolean {
  if (change?.kind === 'commit') return change.from < index && index <= change.to;
  if (change?.kind === 'truncate') return change.from <= index && index <= change.to;
  const data = change?.kind === 'core' ? change.event : change;
  return data !== undefined && 'index' in data && data.index === index;
}

/** Whether an event is about the election or the leader of a term. */
export function concernsTerm({ change }: TraceEvent, term: Term): boolean {
  if (change?.kind === 'core') return 'term' in change.event && change.event.term === term;
  return (
    (change?.kind === 'role' || change?.kind === 'vote' || change?.kind === 'start') &&
    change.term === term
  );
}

/** The endpoints that take part in an event. */
export function participantsOf({ node, message, change }: TraceEvent): readonly Endpoint[] {
  if (message !== null) return [message.from, message.to];
  const data = change?.kind === 'core' ? change.event : change;
  const roles: {
    kind?: string;
    candidate?: number;
    leader?: number;
    learner?: number;
    target?: number;
  } = data ?? {};
  return [
    ...new Set([node, roles.candidate ?? roles.leader ?? roles.learner ?? roles.target ?? node]),
  ];
}
