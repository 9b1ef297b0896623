// The line that says what `run random` did.

import { grouped } from '../../../sim/index.ts';
import type { RandomActivity } from '../results/result.ts';

const NOUNS = [
  ['faults', 'fault'],
  ['elections', 'election'],
  ['membershipChanges', 'membership change'],
  ['acknowledgedWrites', 'acknowledged write'],
] as const;

/** With `earlier`, the line counts only what has happened since those totals. */
export function randomActivityLine(activity: RandomActivity, earlier?: RandomActivity): string {
  const parts = NOUNS.flatMap(([field, noun]) => {
    const total = activity[field];
    if (total === undefined) return [];
    const count = total - (earlier?.[field] ?? 0);
    return `${grouped(count)} ${noun}${count === 1 ? '' : 's'}`;
  });
  return `random: ${parts.join(', ')}`;
}
