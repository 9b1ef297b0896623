// Turns a trace event into a fact, which is one line of a diagram's note: its text, its style, and how it
// changes its lane.

import type { Configuration } from '../../../core/index.ts';
import type { Endpoint, TraceEvent } from '../../index.ts';

/** Whether a node runs. */
export type NodeRunState = 'up' | 'paused' | 'down';

/** A change of the lanes, which is drawn as bars, badges and bands. */
export type LaneChange =
  | { readonly kind: 'role'; readonly role: string; readonly term: number }
  | { readonly kind: 'term'; readonly term: number }
  | { readonly kind: 'mode'; readonly mode: NodeRunState }
  /** The node adopts this configuration. */
  | { readonly kind: 'configure'; readonly configuration: Configuration }
  /** A partition into groups. Nodes in none of them form another group. */
  | { readonly kind: 'divide'; readonly groups: readonly (readonly Endpoint[])[] }
  | { readonly kind: 'isolate' }
  /** All links work again, or those of some endpoints. */
  | { readonly kind: 'heal'; readonly endpoints: readonly Endpoint[] | null };

/** The kind of a fact, which decides how it is drawn. */
export type NoteFactKind =
  | 'role'
  | 'term'
  | 'vote'
  | 'append'
  | 'truncate'
  | 'commit'
  | 'refuse'
  | 'note'
  | 'timer'
  | 'down'
  | 'up'
  | 'paused'
  | 'cut'
  | 'heal'
  | 'fault'
  | 'client'
  | 'phase'
  | 'storage'
  | 'violation';

/** A trace event other than a message, as one line of a note in a diagram. */
export interface NoteFact {
  readonly sort: NoteFactKind;
  /** The text of the event, without its node. */
  readonly text: string;
  readonly change: LaneChange | null;
  readonly event: TraceEvent;
}

/** The fact of an event. Null for messages, which are drawn as arrows, and for a library's own text. */
export function noteFactOf(event: TraceEvent): NoteFact | null {
  const drawn = event.said === undefined ? drawingOf(event) : null;
  return drawn && { ...drawn, event };
}

type Drawing = Omit<NoteFact, 'event'>;

function drawingOf(event: TraceEvent): Drawing | null {
  const { kind, text, change } = event;
  if (change?.kind === 'start' && change.unreported !== undefined) return faultDrawingOf(event);
  const nodeEvent = change?.kind === 'core' ? change.event : undefined;
  if (
    nodeEvent?.kind === 'configuration-adopted' ||
    nodeEvent?.kind === 'configuration-rolled-back'
  )
    return {
      sort: 'note',
      text,
      change: { kind: 'configure', configuration: nodeEvent.configuration },
    };
  switch (kind) {
    case 'send':
    case 'deliver':
    case 'lose':
    case 'duplicate':
    case 'hold':
      return null;
    case 'write':
    case 'sync':
    case 'apply':
      return { sort: 'storage', text, change: null };
    case 'role':
    case 'term': {
      if (change?.kind === 'role') {
        return { sort: kind, text, change: { kind: 'role', role: change.to, term: change.term } };
      }
      const isTerm = change?.kind === 'term';
      return { sort: kind, text, change: isTerm ? { kind: 'term', term: change.to } : null };
    }
    case 'fault':
      return faultDrawingOf(event);
    case 'refuse': {
      const isOut = change?.kind === 'stop';
      return isOut
        ? { sort: 'down', text, change: LANE_GOES_DOWN }
        : { sort: kind, text, change: null };
    }
    default:
      return { sort: kind, text, change: null };
  }
}

const LANE_GOES_DOWN: LaneChange = { kind: 'mode', mode: 'down' };
const LANE_COMES_UP: LaneChange = { kind: 'mode', mode: 'up' };

/**
 * How to draw a fault or a node's start. The first word of a fault's code is its verb, and the rest its
 * arguments.
 */
function faultDrawingOf({ text, change }: TraceEvent): Drawing {
  if (change?.kind === 'start') {
    const isUnknown = change.unreported?.includes('status') === true;
    const role = isUnknown
      ? ({ kind: 'role', role: '', term: -1 } as const)
      : ({ kind: 'role', role: change.role, term: change.term } as const);
    return { sort: 'up', text, change: role };
  }
  const code = change?.kind === 'fault' ? change.code : '';
  const [verb = '', ...rest] = code.split(' ');
  const object = rest.join(' ');
  switch (verb) {
    case 'crash':
      return { sort: 'down', text, change: LANE_GOES_DOWN };
    case 'pause':
      return { sort: 'paused', text, change: { kind: 'mode', mode: 'paused' } };
    case 'resume':
      return { sort: 'up', text, change: LANE_COMES_UP };
    case 'restart':
      // The lane stays down for now: a restart may take some ticks, and the actual start has its own event.
      return { sort: 'up', text, change: null };
    case 'start':
    case 'renew':
      return { sort: 'up', text, change: LANE_COMES_UP };
    case 'heal-to':
    case 'partition': {
      const groups = object.split(' | ').map(nodesIn);
      return {
        sort: verb === 'partition' ? 'cut' : 'heal',
        text,
        change: { kind: 'divide', groups },
      };
    }
    case 'isolate':
      return { sort: 'cut', text, change: { kind: 'isolate' } };
    case 'cut':
    case 'clog':
      return { sort: 'cut', text, change: null };
    case 'heal': {
      const endpoints = object === '' ? null : nodesIn(object);
      return { sort: 'heal', text, change: { kind: 'heal', endpoints } };
    }
    case 'calm':
      return { sort: 'heal', text, change: { kind: 'heal', endpoints: null } };
    default:
      return { sort: 'fault', text, change: null };
  }
}

/** The nodes in a code such as `n0 n1`. */
function nodesIn(text: string): readonly Endpoint[] {
  return [...text.matchAll(/\bn(\d+)\b/g)].map(([, digits]) => Number(digits));
}
