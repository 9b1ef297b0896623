// The line that says what `run random` did.

import { counted } from '../../../sim/view/index.ts';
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
    const count = activity[field];
    return count === undefined ? [] : counted(count - (earlier?.[field] ?? 0), noun);
  });
  return `random: ${parts.join(', ')}`;
}
