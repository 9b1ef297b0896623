// Events as numbers, with each distinct value stored once. Plain JSON repeats every message and the names of
// all fields, which makes a long run slow to open.

import type { TraceEvent } from '../../sim/index.ts';

/** For each event, `WIDTH` cells: its five numbers, and then the positions of its other fields in `values`, or -1. */
export interface EventTable {
  readonly cells: readonly number[];
  readonly values: readonly unknown[];
}

const WIDTH = 14;

/** The table of some events. */
export function tableOf(events: readonly TraceEvent[]): EventTable {
  const values: unknown[] = [];
  const positions = new Map<string, number>();
  const positionOf = (value: unknown): number => {
    if (value === undefined) return -1;
    const key = JSON.stringify(value);
    const position = positions.get(key) ?? values.push(value) - 1;
    positions.set(key, position);
    return position;
  };
  const cells = events.flatMap(
    ({
      i,
      tick,
      node,
      cause,
      line,
      kind,
      request,
      message,
      text,
      change,
      requests,
      fate,
      said,
      service,
    }) =>
      [i, tick, node, cause, line].concat(
        [kind, request, message, text, change, requests, fate, said, service].map(positionOf),
      ),
  );
  return { cells, values };
}

/** Reverses `tableOf`. */
export function eventsOf({ cells, values }: EventTable): TraceEvent[] {
  const valueAt = (at: number): unknown => (cells[at] < 0 ? undefined : values[cells[at]]);
  const events: unknown[] = [];
  for (let at = 0; at < cells.length; at += WIDTH) {
    events.push({
      i: cells[at],
      tick: cells[at + 1],
      node: cells[at + 2],
      cause: cells[at + 3],
      line: cells[at + 4],
      kind: valueAt(at + 5),
      request: valueAt(at + 6),
      message: valueAt(at + 7),
      text: valueAt(at + 8),
      change: valueAt(at + 9),
      requests: valueAt(at + 10),
      fate: valueAt(at + 11),
      said: valueAt(at + 12),
      service: valueAt(at + 13),
    });
  }
  return events as TraceEvent[];
}
