// Bounds on the work of a run, so that a broken implementation cannot stall it or fill the memory.
// They count events and messages, not time, so a run reaches one at the same step on every machine.

import { SPARE_EVENTS } from '../common/spare-events.ts';
import type { ExceededBound } from '../checks/events.ts';
import type { HostWorld } from './host-world.ts';

const IN_FLIGHT_MAX = 1_000_000;
/** The budget of events per link and tick. A busy link needs about one. */
const EVENTS_PER_LINK = 10;
/** The budget of events for a node that catches up, per log entry and per character of a snapshot. */
const CATCH_UP_EVENTS_PER_ITEM = 10;

/** Ticks between two checks of the logs' growth, while traffic is normal. */
const LOG_CHECK_INTERVAL_TICKS = 16;

/** Thrown to break out of a call or a tick that is in a livelock. guard.ts turns it into a violation. */
export class BoundReached extends Error {
  readonly overrun: ExceededBound;

  constructor(overrun: ExceededBound) {
    super('a run has reached a bound');
    this.overrun = overrun;
  }
}

export function reportOverrun(world: HostWorld, overrun: ExceededBound): void {
  world.checks.rules.overran(overrun);
  world.out.clear();
}

/**
 * Called for each packet that is sent, so that a flood cannot fill the memory before `checkTraffic` sees it
 * at the end of the tick.
 * Errors: throws `BoundReached` at twice the limit on packets in flight.
 */
export function checkInFlight({ network }: HostWorld): void {
  if (network.wheel.count > 2 * IN_FLIGHT_MAX) throw new BoundReached({ of: 'traffic' });
}

/**
 * Called when one call of a node has produced `count` items, which is unusually many.
 * Errors: throws `BoundReached` if no correct node needs so many.
 */
export function checkOutputLength(world: HostWorld, count: number): void {
  // A node may answer every request so far, and send each peer all that it has, piece by piece.
  if (count > world.counts.lastMessageId + catchUpEvents(world))
    throw new BoundReached({ of: 'call' });
}

/** How many events the next tick may have before `raiseEventLimit` has to raise the limit. */
export function eventsAllowed(world: HostWorld): number {
  return Math.min(world.counts.eventsPerTick, eventBudgetPerTick(world) + SPARE_EVENTS);
}

/**
 * Raises the event limit of the current tick by what lagging nodes may need to catch up.
 * Errors: throws `BoundReached` if the limit cannot rise any further.
 */
export function raiseEventLimit(world: HostWorld): void {
  const most = Math.min(world.counts.eventsPerTick, eventsAllowed(world) + catchUpEvents(world));
  if (most <= world.counts.eventsMax) throw new BoundReached({ of: 'tick' });
  world.counts.limitEvents(most);
}

/**
 * Reports a message flood at the end of a tick. Events beyond the usual budget add up across ticks, and quiet
 * ticks reduce that sum, so a short burst passes and a sustained flood fails.
 */
export function checkTraffic(world: HostWorld): void {
  const { count } = world.network.wheel;
  world.counts.chargeTick(eventBudgetPerTick(world));
  const excess = world.counts.surplusEvents - SPARE_EVENTS;
  if (count > IN_FLIGHT_MAX || (excess > 0 && excess > catchUpEvents(world)))
    reportOverrun(world, { of: 'traffic' });
  else if (world.counts.surplusEvents > 0 || world.now % LOG_CHECK_INTERVAL_TICKS === 0)
    world.checks.rules.logsDue();
}

/**
 * The deliveries that it takes to send every node the largest snapshot twice, with a request and a response for each
 * chunk, and then the longest log, with the retries that reordering causes.
 */
export function catchUpDeliveries({ nodes }: HostWorld): number {
  const chunks = nodes.map(({ core, options }) =>
    Math.ceil((core?.snapshot?.data.length ?? 0) / options.snapshotChunkSize),
  );
  const batches = nodes.map(({ core, options }) =>
    Math.floor((core?.log.lastIndex ?? 0) / options.batchEntriesMax),
  );
  return nodes.length * (4 * Math.max(...chunks) + CATCH_UP_EVENTS_PER_ITEM * Math.max(...batches));
}

function eventBudgetPerTick({ nodes, clients, raft }: HostWorld): number {
  return (
    EVENTS_PER_LINK * nodes.length * (nodes.length + clients.size) * (raft.about.stepsPerTick ?? 1)
  );
}

function catchUpEvents({ nodes }: HostWorld): number {
  const pieces = nodes.map(
    ({ core }) => (core?.log.lastIndex ?? 0) + (core?.snapshot?.data.length ?? 0),
  );
  return CATCH_UP_EVENTS_PER_ITEM * nodes.length * (1 + Math.max(...pieces));
}
