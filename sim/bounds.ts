// Bounds on the work of a run, so that a broken implementation cannot stall it or fill the memory.
// They count events and messages, not time, so a run reaches one at the same step on every machine.

import { endpointName, isClient, WORLD } from './common/endpoint.ts';
import { grouped } from './common/grouped.ts';
import type { Packet } from './common/packet.ts';
import type { Words } from './common/violation.ts';
import type { World } from './world.ts';

const IN_FLIGHT_MAX = 1_000_000;
/** Events that every tick may have for each link. A busy link has about one. */
const EVENTS_PER_LINK = 10;
/** Events that a node may need to catch up, for each entry and each character of a snapshot. */
const EVENTS_PER_PIECE = 10;

/** Entries that each tick, election and request may add to a log. A request may arrive several times. */
const ENTRIES_PER_CAUSE = 10;
/** How many messages a report reads, and how far ahead it looks for a sample of more. */
const LISTED_MAX = 100_000;
const SAMPLE_TICKS = 60;
/** Ticks between two looks at the logs of a quiet cluster. */
const LOG_INTERVAL = 16;

/** Leaves a call or a tick in the middle, from wherever it goes in circles. */
export class BoundReached extends Error {
  /** Reports what grew. */
  readonly report: (world: World) => void;

  constructor(report: BoundReached['report']) {
    super('a run has reached a bound');
    this.report = report;
  }
}

/** Called for each packet. Errors: throws long after a flood has begun that only the end of its tick would show. */
export function checkInFlight({ network }: World): void {
  if (network.wheel.count > 2 * IN_FLIGHT_MAX) throw new BoundReached(reportFlood);
}

/** Called when the output of one call is long. Errors: throws if nothing explains its length. */
export function checkOutput(world: World, count: number): void {
  // A node may answer every request so far, and send each peer all that it has, piece by piece.
  if (count > world.lastMessageId + catchUpEvents(world)) throw new BoundReached(reportEndlessCall);
}

/** The number of the last event that the next tick may have. */
export function eventsAllowed(world: World): number {
  return Math.min(world.eventsPerTick, usualEvents(world) + world.edition.spareEvents);
}

/** Called when a tick has had the events that it was allowed. Errors: throws unless it can have more. */
export function extendTick(world: World): void {
  const most = Math.min(world.eventsPerTick, eventsAllowed(world) + catchUpEvents(world));
  if (most <= world.eventsMax) throw new BoundReached(reportEndlessTick);
  world.eventsMax = most;
}

/** At the end of a tick. Quiet ticks make up for busy ones. */
export function checkTraffic(world: World): void {
  const { spareEvents } = world.edition;
  const { count } = world.network.wheel;
  world.surplusEvents = Math.max(0, world.surplusEvents + world.eventOrdinal - usualEvents(world));
  const excess = world.surplusEvents - spareEvents;
  if (count > IN_FLIGHT_MAX || (excess > 0 && excess > catchUpEvents(world))) reportFlood(world);
  else if (world.surplusEvents > 0 || world.now % LOG_INTERVAL === 0) checkLogs(world);
}

/** Entries explain events, so something must explain the entries. */
function checkLogs(world: World): void {
  const { now, nodes, checker, entriesAsked, edition } = world;
  const most = edition.spareEvents + ENTRIES_PER_CAUSE * (now + checker.elections + entriesAsked);
  for (const { id, name, core } of nodes) {
    if (core === null || core.log.lastIndex <= most) continue;
    const count = grouped(core.log.lastIndex);
    return world.reportViolation({
      property: 'assertion',
      rule: 'endless-log',
      node: id,
      message: `a log grows without end: ${name} has ${count} entries after tick ${now}`,
      expected: `at most ${grouped(most)} entries, which the requests and elections so far can explain`,
      observed: `${count} entries`,
    });
  }
}

function usualEvents({ nodes, clients }: World): number {
  return EVENTS_PER_LINK * nodes.length * (nodes.length + clients.size);
}

function catchUpEvents({ nodes }: World): number {
  const pieces = nodes.map(
    ({ core }) => (core?.log.lastIndex ?? 0) + (core?.snapshot?.data.length ?? 0),
  );
  return EVENTS_PER_PIECE * nodes.length * (1 + Math.max(...pieces));
}

function reportEndlessCall(world: World): void {
  const { messages, messagesAfterWrite, committed, reads, events } = world.out;
  const sent = [...messages, ...messagesAfterWrite];
  const [[what, count]] = Object.entries({
    messages: sent.length,
    'committed entries': committed.count,
    'answers to reads': reads.count,
    events: events.count,
  }).sort(([, one], [, other]) => other - one);
  report(world, what === 'messages' ? sent : [], {
    rule: 'endless-call',
    message: `a call of a node does not end: its list of ${what} has grown to ${grouped(count)}`,
    expected: 'no more output than the logs and the requests can explain',
    observed: `${grouped(count)} ${what} from one call`,
  });
}

function reportEndlessTick(world: World): void {
  const most = grouped(world.eventsMax);
  report(world, inFlight(world), {
    rule: 'endless-tick',
    message: `a tick does not end: tick ${world.now} has more than ${most} events`,
    expected: `at most ${most} events in one tick`,
    observed: `${most} events; messages still in flight: ${grouped(world.network.wheel.count)}`,
  });
}

/** Nodes still answer each other after so many deliveries without any time passing. */
export function reportEndlessExchange(world: World, deliveries: number): void {
  const most = grouped(deliveries);
  report(world, inFlight(world), {
    rule: 'endless-exchange',
    message: `messages go in circles: after ${most} deliveries in tick ${world.now}, the cluster has not settled`,
    expected: `no messages in flight after at most ${most} deliveries`,
    observed: `messages still in flight: ${grouped(world.network.wheel.count)}`,
  });
}

function reportFlood(world: World): void {
  const count = grouped(world.network.wheel.count);
  report(world, inFlight(world), {
    rule: 'flood',
    message: `messages multiply without end: ${count} are in flight in tick ${world.now}`,
    expected: 'no message that causes more than one other again and again',
    observed: `${count} messages in flight`,
  });
}

/** Of very many packets, those that are due next are enough to name the most frequent one. */
function inFlight({ network: { wheel }, now }: World): readonly Packet[] {
  if (wheel.count > LISTED_MAX) return wheel.dueNext(now, now + SAMPLE_TICKS);
  return wheel.list(now).map(({ travelling }) => travelling.packet);
}

function report(world: World, packets: readonly Packet[], words: Words): void {
  world.out.clear();
  const typical = mostFrequent(packets);
  world.reportViolation({
    property: 'assertion',
    node: WORLD,
    ...words,
    ...(typical && {
      // It is chance whether a request or its response is on the way.
      facts: [`${typical.kind.replace(/-(request|response)$/, '')}-messages`],
      about: { nodes: [typical.from, typical.to].filter((end) => !isClient(end)) },
      why: [`the most frequent message is ${routeOf(typical)}`],
    }),
  });
}

function routeOf({ kind, from, to }: Packet): string {
  return `${kind} from ${endpointName(from)} to ${endpointName(to)}`;
}

function mostFrequent(packets: readonly Packet[]): Packet | undefined {
  const counts = new Map<string, number>();
  let [typical, most] = [packets.at(0), 0];
  for (const packet of packets) {
    const route = routeOf(packet);
    const count = (counts.get(route) ?? 0) + 1;
    counts.set(route, count);
    if (count > most) [typical, most] = [packet, count];
  }
  return typical;
}
