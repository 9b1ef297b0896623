// Describes the goroutine pauses of a failed run: where a goroutine waited, what changed meanwhile,
// and what its server did next.

import { endpointName, type TraceEvent } from '../../../sim/index.ts';
import type { StudentWording } from './wording.ts';

/** One pause of a server's goroutines, which all wait at the same line of the student's code. */
interface GoroutinePause {
  readonly first: TraceEvent;
  readonly place: string;
  readonly where: string;
  count: number;
  /** The event that ends the pause. Absent if the goroutines still wait when the run ends. */
  end?: TraceEvent;
  /** Whether the server crashed during the pause. */
  isCut?: boolean;
}

const MAX_PAUSES_DESCRIBED = 2;

/** The kinds of change to a server's state, in the order in which one usually leads to the next. */
const STATE_CHANGE_KINDS = [
  'term',
  'vote',
  'truncate',
  'append',
  'commit',
  'apply',
  'snapshot',
] as const;
type StateChangeKind = (typeof STATE_CHANGE_KINDS)[number];

export const LOCKING_BUG_EXPLANATION =
  'Without the pause, this scenario passes. A real machine can pause a goroutine there too: state can change whenever ' +
  'the lock is free, and goroutines can overtake each other. That is no data race, so `go test -race` cannot report it.';

/** Describes each of a run's last `MAX_PAUSES_DESCRIBED` goroutine pauses in one paragraph. */
export function pauseDescriptions(
  events: readonly TraceEvent[],
  wording: StudentWording,
): string[] {
  return pausesToDescribe(events).map((pause) => describePause(pause, events, wording));
}

/** Returns the trace events that begin and end the goroutine pauses that the report describes. */
export function pauseStartAndEndEvents(events: readonly TraceEvent[]): TraceEvent[] {
  return pausesToDescribe(events).flatMap(({ first, end }) => (end ? [first, end] : [first]));
}

/**
 * The timeline text for the start or end of a pause, after the server's name. Undefined for any
 * other event.
 */
export function pauseTimelineText({ change }: TraceEvent): string | undefined {
  if (change?.kind === 'goroutine' && change.waits) return `pauses a goroutine at ${change.where}`;
  const isEnd =
    change?.kind === 'goroutine' ||
    (change?.kind === 'fault' && change.code.startsWith('goroutines none'));
  return isEnd ? 'ends the pause' : undefined;
}

function pausesToDescribe(events: readonly TraceEvent[]): GoroutinePause[] {
  const all = goroutinePausesIn(events).filter(({ isCut }) => isCut !== true);
  const telling = all.filter((pause) => changesDuringPause(pause, events).length > 0);
  return (telling.length > 0 ? telling : all)
    .sort((one, other) => (one.end?.i ?? events.length) - (other.end?.i ?? events.length))
    .slice(-MAX_PAUSES_DESCRIBED);
}

function goroutinePausesIn(events: readonly TraceEvent[]): GoroutinePause[] {
  const pauses: GoroutinePause[] = [];
  for (const event of events) {
    const { change, node } = event;
    if (change?.kind !== 'goroutine' && change?.kind !== 'fault') continue;
    const own = pauses.filter(({ first, isCut }) => first.node === node && isCut !== true);
    const open = own.filter(({ end }) => end === undefined);
    if (change.kind === 'goroutine') {
      const { place, where, waits } = change;
      const same = open.find((pause) => pause.place === place);
      if (same === undefined && waits) pauses.push({ first: event, place, where, count: 1 });
      else if (same !== undefined && waits) same.count += 1;
      else if (same !== undefined) same.end = event;
    } else if (change.code === 'crash') for (const pause of open) pause.isCut = true;
    else {
      // The fault event `goroutines none PLACE` releases the goroutines paused at PLACE. If a
      // released goroutine panics, the adapter's answer is lost, and only this event shows that the
      // pause ended.
      const same = open.find(({ place }) => change.code === `goroutines none ${place}`);
      if (same !== undefined) same.end = event;
    }
  }
  return pauses;
}

function describePause(
  pause: GoroutinePause,
  events: readonly TraceEvent[],
  wording: StudentWording,
): string {
  const { first, end, where, count } = pause;
  const server = endpointName(first.node);
  const [who, it] = count === 1 ? ['A goroutine', 'it'] : [`${count} goroutines`, 'they'];
  const time =
    end && end.tick > first.tick
      ? `, for ${count === 1 ? '' : 'up to '}${wording.ms(end.tick - first.tick)}`
      : '';
  const changes = changesDuringPause(pause, events);
  const deeds = end === undefined ? [] : describeActionsAfterPause(end, events, wording);
  return [
    `${who} of ${server} waited at ${where}${time}.`,
    changes.length > 0 && `Meanwhile ${server} ${joinPhrasesWithAnd(changes)}.`,
    end === undefined
      ? `At the failure, ${it} had not gone on yet.`
      : `Then ${it} went on${deeds.length > 0 ? `, and ${server} ${joinPhrasesWithAnd(deeds)}` : ''}.`,
  ]
    .filter(Boolean)
    .join(' ');
}

/**
 * Describes how a server's state changed while one of its goroutines was paused. Events of the
 * adapter call in which the pause began are left out, because they may have happened before it.
 */
function changesDuringPause(
  { first, end }: GoroutinePause,
  events: readonly TraceEvent[],
): string[] {
  const from = endOfAdapterCall(first, events);
  return describeLastStateChanges(
    events,
    first.node,
    ({ i }) => i >= from && i < (end?.i ?? Infinity),
  );
}

/**
 * Returns the index of the trace event that starts the next adapter call on the same server as
 * `event`, such as a delivery, timer or fault. Returns Infinity if there is none.
 */
function endOfAdapterCall(event: TraceEvent, events: readonly TraceEvent[]): number {
  const next = events.find((one) => one.i > event.i && beginsNextAdapterCall(one, event));
  return next?.i ?? Infinity;
}

/** The message, timer or fault that the server was handling when `event` happened. */
export function beginningOfAdapterCall(
  event: TraceEvent,
  events: readonly TraceEvent[],
): TraceEvent | undefined {
  const last = events.findLast((one) => one.i < event.i && beginsNextAdapterCall(one, event));
  return last?.tick === event.tick ? last : undefined;
}

function beginsNextAdapterCall(
  { node, kind, change, tick }: TraceEvent,
  event: TraceEvent,
): boolean {
  const isInput = kind === 'deliver' || kind === 'timer' || change?.kind === 'fault';
  return node === event.node && (isInput || tick !== event.tick);
}

function describeActionsAfterPause(
  end: TraceEvent,
  events: readonly TraceEvent[],
  wording: StudentWording,
): string[] {
  const to = endOfAdapterCall(end, events);
  const isInside = ({ i }: TraceEvent): boolean => i > end.i && i < to;
  const sent = events
    .filter((event) => isInside(event) && event.node === end.node && event.kind === 'send')
    .flatMap(({ message }) =>
      message !== null && 'term' in message && message.kind !== 'other'
        ? `sent ${wording.sentence(message.kind)} with term ${message.term}`
        : [],
    );
  return [...describeLastStateChanges(events, end.node, isInside), ...sent.slice(0, 1)];
}

/** Describes a server's last change of each kind, among the events that `isInside` accepts. */
function describeLastStateChanges(
  events: readonly TraceEvent[],
  server: number,
  isInside: (event: TraceEvent) => boolean,
): string[] {
  const last = new Map<StateChangeKind, string>();
  let role = 'follower';
  for (const event of events) {
    if (event.node !== server) continue;
    const { change } = event;
    if (change?.kind === 'start') role = change.role;
    if (change?.kind === 'role') role = change.to;
    const told = isInside(event) ? describeStateChange(event, role) : undefined;
    if (told !== undefined) last.set(...told);
  }
  return STATE_CHANGE_KINDS.flatMap((sort) => last.get(sort) ?? []);
}

function describeStateChange(
  { change }: TraceEvent,
  role: string,
): readonly [StateChangeKind, string] | undefined {
  switch (change?.kind) {
    case 'term':
      return [
        'term',
        role === 'leader' ? `moved to term ${change.to}` : `became a ${role} of term ${change.to}`,
      ];
    case 'role':
      return ['term', `became ${role === 'leader' ? 'the' : 'a'} ${role} of term ${change.term}`];
    case 'vote':
      return ['vote', `voted for ${endpointName(change.candidate)} in term ${change.term}`];
    case 'truncate':
      return ['truncate', `deleted its entries from index ${change.from} on`];
    case 'append':
      return ['append', `appended entry ${change.index} (term ${change.term})`];
    case 'commit':
      return ['commit', `committed up to index ${change.to}`];
    case 'apply':
      return ['apply', `sent index ${change.index} on applyCh`];
    case 'install':
      return ['snapshot', `installed a snapshot up to index ${change.index}`];
    case 'core':
      return change.event.kind === 'snapshot-taken'
        ? ['snapshot', `saved a snapshot up to index ${change.event.index}`]
        : undefined;
    default:
      return undefined;
  }
}

function joinPhrasesWithAnd(items: readonly string[]): string {
  return items.length < 2
    ? items.join('')
    : `${items.slice(0, -1).join(', ')} and ${items[items.length - 1]}`;
}
