// The counts that say what `run random` did.

import { grouped } from '../../sim/index.ts';
import type { RandomActivity } from './result.ts';

export type ActivityCounts = Omit<RandomActivity, 'ticks'>;

const NOUNS = [
  ['faults', 'fault'],
  ['elections', 'election'],
  ['membershipChanges', 'membership change'],
  ['acknowledgedWrites', 'acknowledged write'],
] as const;

/** The counts of two runs together. A count that an adapter cannot give stays absent. */
export function sumActivity(one: ActivityCounts, other?: ActivityCounts): ActivityCounts {
  const sums = NOUNS.filter(([field]) => (one[field] ?? other?.[field]) !== undefined).map(
    ([field]) => [field, (one[field] ?? 0) + (other?.[field] ?? 0)],
  );
  return Object.fromEntries(sums) as ActivityCounts;
}

/** With `earlier`, the line counts only what has happened since those totals. */
export function randomActivityLine(activity: RandomActivity, earlier?: RandomActivity): string {
  return `random: ${activityText(activity, earlier)}`;
}

/** Such as `3 faults, 1 election, 0 membership changes, 12 acknowledged writes`. */
export function activityText(activity: ActivityCounts, earlier?: ActivityCounts): string {
  const parts = NOUNS.flatMap(([field, noun]) => {
    const total = activity[field];
    if (total === undefined) return [];
    const count = total - (earlier?.[field] ?? 0);
    return `${grouped(count)} ${noun}${count === 1 ? '' : 's'}`;
  });
  return parts.join(', ');
}
