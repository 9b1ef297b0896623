// Follows each message from the event that sends it to its end.

import type { TraceEvent, TraceKind } from '../../../sim/index.ts';
import { beatNumber, momentOf } from './queries.ts';
import type { Flight, Timeline } from './timeline.ts';

/** The messages among consecutive events, in the order in which they were sent. */
export function flightsOf(events: readonly TraceEvent[], axis: Pick<Timeline, 'beats'>): Flight[] {
  const { beats } = axis;
  const xOf = (row: number): number => momentOf(axis, row).x;
  const land = (flight: Flight, row: number, kind: TraceKind): Flight => {
    const x = xOf(row);
    // A message that is lost at once still travels for most of a beat, so that it can be seen.
    const extra = x > flight.x0 ? 0 : (beats.at(beatNumber(axis, x) + 1)?.x ?? x + 1) - x;
    flight.x1 = x + 0.9 * extra;
    flight.endRow = row;
    flight.isLost = kind === 'lose';
    return flight;
  };
  const flights: Flight[] = [];
  const sent = new Map<number, Flight>();
  const crashes: number[] = [];
  for (const [row, { i, kind, cause, message, change }] of events.entries()) {
    if (change?.kind === 'fault' && ['crash', 'drop-in-flight'].includes(change.code))
      crashes.push(row);
    if (message === null) continue;
    if (kind === 'send') {
      const entries = 'entries' in message ? message.entries : [];
      const flight: Flight = {
        row,
        endRow: Infinity,
        heldRow: Infinity,
        x0: xOf(row),
        x1: beats[beats.length - 1].x + 1,
        isLost: false,
        kind: message.kind,
        from: message.from,
        to: message.to,
        term: 'term' in message ? message.term : 0,
        isRefusal:
          ('granted' in message && !message.granted) || ('success' in message && !message.success),
        carries: entries.length === 0 ? undefined : entries.slice(0, 3).map(({ term }) => term),
      };
      flights.push(flight);
      sent.set(i, flight);
      continue;
    }
    const flight = sent.get(cause);
    if (flight === undefined || kind === 'duplicate') continue;
    if (kind === 'hold') flight.heldRow = row;
    else if (flight.endRow === Infinity) land(flight, row, kind);
    // A duplicate travels beside its original.
    else flights.push(land({ ...flight }, row, kind));
  }
  // No event reports the end of messages that are dropped in bulk, or wait at a paused node when it crashes.
  for (const flight of flights) {
    if (flight.endRow < Infinity) continue;
    const row = crashes.find(
      (at) => at > flight.row && (events[at].node < 0 || events[at].node === flight.to),
    );
    if (row !== undefined) land(flight, row, 'lose');
  }
  return flights.sort((one, other) => one.row - other.row);
}
