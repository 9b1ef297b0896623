// What a pause has done in a failed run: where a goroutine waited, what changed meanwhile, and what its server did next.

import { endpointName, type TraceEvent } from '../../../sim/index.ts';
import type { Wording } from './wording.ts';

/** The goroutines of one server that wait at one place together. */
interface Pause {
  readonly first: TraceEvent;
  readonly place: string;
  readonly where: string;
  count: number;
  /** Absent if they still wait at the end. */
  end?: TraceEvent;
  /** Whether the server crashed instead. */
  isCut?: boolean;
}

const PAUSES_MAX = 2;

/** Of changes, in the order in which one usually leads to the next. */
const SORTS = ['term', 'vote', 'truncate', 'append', 'commit', 'apply', 'snapshot'] as const;
type Sort = (typeof SORTS)[number];

export const LOCKING_RULE =
  'Without the pause, this scenario passes. A real machine can pause a goroutine there too: state can change whenever ' +
  'the lock is free, and goroutines can overtake each other. That is no data race, so `go test -race` cannot report it.';

/** One paragraph for each of the last pauses. */
export function pauseStories(events: readonly TraceEvent[], wording: Wording): string[] {
  return lastPauses(events).map((pause) => storyOf(pause, events, wording));
}

/** The events with which those begin and end. */
export function pauseEvents(events: readonly TraceEvent[]): TraceEvent[] {
  return lastPauses(events).flatMap(({ first, end }) => (end ? [first, end] : [first]));
}

/** What such an event says after the name of its server. Undefined for any other event. */
export function pauseText({ change }: TraceEvent): string | undefined {
  if (change?.kind === 'goroutine' && change.waits) return `pauses a goroutine at ${change.where}`;
  const isEnd =
    change?.kind === 'goroutine' ||
    (change?.kind === 'fault' && change.code.startsWith('goroutines none'));
  return isEnd ? 'ends the pause' : undefined;
}

function lastPauses(events: readonly TraceEvent[]): Pause[] {
  const all = pausesIn(events).filter(({ isCut }) => isCut !== true);
  const telling = all.filter((pause) => changesDuring(pause, events).length > 0);
  return (telling.length > 0 ? telling : all)
    .sort((one, other) => (one.end?.i ?? events.length) - (other.end?.i ?? events.length))
    .slice(-PAUSES_MAX);
}

function pausesIn(events: readonly TraceEvent[]): Pause[] {
  const pauses: Pause[] = [];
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
      // If the goroutine then panics, its answer is lost, and this is the only event.
      const same = open.find(({ place }) => change.code === `goroutines none ${place}`);
      if (same !== undefined) same.end = event;
    }
  }
  return pauses;
}

function storyOf(pause: Pause, events: readonly TraceEvent[], wording: Wording): string {
  const { first, end, where, count } = pause;
  const server = endpointName(first.node);
  const [who, it] = count === 1 ? ['A goroutine', 'it'] : [`${count} goroutines`, 'they'];
  const time =
    end && end.tick > first.tick
      ? `, for ${count === 1 ? '' : 'up to '}${wording.ms(end.tick - first.tick)}`
      : '';
  const changes = changesDuring(pause, events);
  const deeds = end === undefined ? [] : deedsAfter(end, events, wording);
  return [
    `${who} of ${server} waited at ${where}${time}.`,
    changes.length > 0 && `Meanwhile ${server} ${listed(changes)}.`,
    end === undefined
      ? `At the failure, ${it} had not gone on yet.`
      : `Then ${it} went on${deeds.length > 0 ? `, and ${server} ${listed(deeds)}` : ''}.`,
  ]
    .filter(Boolean)
    .join(' ');
}

/** What the trace has in the call in which the pause began may have come before it. */
function changesDuring({ first, end }: Pause, events: readonly TraceEvent[]): string[] {
  const from = endOfCall(first, events);
  return changesIn(events, first.node, ({ i }) => i >= from && i < (end?.i ?? Infinity));
}

/** The number of the server's next message, timer or fault. */
function endOfCall(event: TraceEvent, events: readonly TraceEvent[]): number {
  const next = events.find((one) => one.i > event.i && isOtherCall(one, event));
  return next?.i ?? Infinity;
}

/** The message, timer or fault that the server was handling. */
export function beginningOfCall(
  event: TraceEvent,
  events: readonly TraceEvent[],
): TraceEvent | undefined {
  const last = events.findLast((one) => one.i < event.i && isOtherCall(one, event));
  return last?.tick === event.tick ? last : undefined;
}

function isOtherCall({ node, kind, change, tick }: TraceEvent, event: TraceEvent): boolean {
  const isInput = kind === 'deliver' || kind === 'timer' || change?.kind === 'fault';
  return node === event.node && (isInput || tick !== event.tick);
}

function deedsAfter(end: TraceEvent, events: readonly TraceEvent[], wording: Wording): string[] {
  const to = endOfCall(end, events);
  const isInside = ({ i }: TraceEvent): boolean => i > end.i && i < to;
  const sent = events
    .filter((event) => isInside(event) && event.node === end.node && event.kind === 'send')
    .flatMap(({ message }) =>
      message !== null && 'term' in message && message.kind !== 'other'
        ? `sent ${wording.sentence(message.kind)} with term ${message.term}`
        : [],
    );
  return [...changesIn(events, end.node, isInside), ...sent.slice(0, 1)];
}

/** The last change of each sort at a server. */
function changesIn(
  events: readonly TraceEvent[],
  server: number,
  isInside: (event: TraceEvent) => boolean,
): string[] {
  const last = new Map<Sort, string>();
  let role = 'follower';
  for (const event of events) {
    if (event.node !== server) continue;
    const { change } = event;
    if (change?.kind === 'start') role = change.role;
    if (change?.kind === 'role') role = change.to;
    const told = isInside(event) ? changeOf(event, role) : undefined;
    if (told !== undefined) last.set(...told);
  }
  return SORTS.flatMap((sort) => last.get(sort) ?? []);
}

function changeOf({ change }: TraceEvent, role: string): readonly [Sort, string] | undefined {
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

function listed(items: readonly string[]): string {
  return items.length < 2
    ? items.join('')
    : `${items.slice(0, -1).join(', ')} and ${items[items.length - 1]}`;
}
