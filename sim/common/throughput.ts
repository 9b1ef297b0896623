// The time that data takes on a link or a disk of limited bandwidth. Sizes count the characters of
// commands and snapshots. Headers cost nothing.

import type { Entry } from '../../core/index.ts';

/**
 * Where a queue ends after `size` more characters. Positions count characters from tick 0, so tick
 * t carries those from t × `rate` on. Unused capacity is lost.
 */
export function queueEndAfter(end: number, size: number, rate: number, now: number): number {
  return Math.max(end, now * rate) + size;
}

/** The ticks until a queue is empty. What fits into the current tick takes no extra time. */
export function queueTicks(end: number, rate: number, now: number): number {
  return Math.max(0, Math.ceil(end / rate) - now - 1);
}

export function sizeOfEntry({ command }: Entry): number {
  return command.length + 1;
}

export function sizeOfEntries(entries: readonly Entry[]): number {
  return entries.reduce((sum, entry) => sum + sizeOfEntry(entry), 0);
}
