// Finds the events that tell nothing new, such as the retries of a node that gets no answer.

import type { TraceEvent, TraceKind } from '../../../sim/index.ts';

/** After one of these, what a node does is news again. */
const PROGRESS: ReadonlySet<TraceKind> = new Set([
  'role',
  'term',
  'vote',
  'append',
  'truncate',
  'commit',
  'client',
]);

/**
 * By row: how many events it stands for. An event stands for the same ones at its node, until that node makes progress or
 * a fault begins or ends. The loss of a message also stands for its sending, which it does not count. Heartbeats get 0.
 */
export function timesOf(events: readonly TraceEvent[], isHeartbeat: Uint8Array): Int32Array {
  const skipped = events.at(0)?.i ?? 0;
  const times = new Int32Array(events.length);
  const lost = new Set(
    events.flatMap(({ kind, cause }) => (kind === 'lose' ? cause - skipped : [])),
  );
  const firstRows = new Map<number, Map<string, number>>();
  for (const [row, { node, kind, text }] of events.entries()) {
    if (isHeartbeat[row] === 1 || (kind === 'send' && lost.has(row))) continue;
    if (kind === 'fault') firstRows.clear();
    else if (PROGRESS.has(kind)) firstRows.delete(node);
    times[firstRows.getOrInsertComputed(node, () => new Map()).getOrInsert(text, row)] += 1;
  }
  return times;
}
