// The part of a run that the explanation of its failure is about.

import type { Explanation } from './explanation.ts';
import { momentOf } from './queries.ts';
import type { Span, Timeline } from './timeline.ts';

export interface Focus extends Span {
  /** The events of the explanation, and those in the span that led to them. */
  readonly rows: ReadonlySet<number>;
}

/** The beats before the first event within which a fault always belongs to the focus. */
const NEAR = 4;

/**
 * A fault can be set long before it matters, as a `delay` in tick 0 is. It would fill the picture
 * with idle ticks, so it counts only if it at most doubles the span, or if no other step exists.
 */
export function focusOf(timeline: Timeline, explanation: Explanation): Focus {
  const { events, requests, end } = timeline;
  const { steps, row, outcomeRow, accused } = explanation;
  const xOf = (each: number): number => momentOf(timeline, each).x;
  const told = steps.flatMap((step) => (step.row < 0 ? [] : step.row));
  const faults = told.filter((each) => events.kind[each] === 'fault');
  const others = told.filter((each) => events.kind[each] !== 'fault');
  // An earlier request matters from its answer on, and the last one from its start.
  const operations = requests.filter(({ name }) => accused.requests.includes(name));
  const moments = operations.map((each, at) =>
    at === operations.length - 1 || each.endRow === Infinity ? each.row : each.endRow,
  );
  const core = [...others, ...moments, row, outcomeRow].filter((each) => each >= 0);
  const places = [...core.map(xOf), ...(row < 0 ? [end.x] : [])];
  const [first, last] = [Math.min(...places), Math.max(...places)];
  const reach = others.length === 0 ? Infinity : Math.max(NEAR, last - first);
  const x0 = Math.min(first, ...faults.map(xOf).filter((x) => x >= first - reach));

  const rows = new Set<number>();
  for (const start of core)
    for (let at = start; at >= 0 && !rows.has(at) && xOf(at) >= x0 - 1; at = events.cause[at])
      rows.add(at);
  return { x0, x1: last, rows };
}
