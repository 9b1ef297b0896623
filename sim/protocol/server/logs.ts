// Reconstructs a node's full log from a view, and expresses the difference between two logs as a write.

import type { AdapterOutput } from '../messages.ts';
import type { LogHistory } from './history.ts';
import type { ServerView } from './views.ts';

export type LogChange = NonNullable<AdapterOutput['write']>;

/** A node's log, in memory or on disk. `snapshot` is a prefix of `last`, with index 0 if there is no snapshot. */
export interface ReconstructedLog {
  readonly last: LogHistory;
  readonly snapshot: LogHistory;
  /** The server has removed the entries up to this index. */
  readonly compacted: number;
}

/**
 * Reconstructs a view's full log. The compacted entries come from the first of the `known` histories that fits
 * the view's snapshot. Undefined if none fits.
 */
export function reconstructLog(
  view: ServerView,
  known: readonly LogHistory[],
): ReconstructedLog | undefined {
  const { snapshotIndex, snapshotTerm, logStart, items } = view;
  const compacted = Math.max(0, logStart - 1);
  const hidden = Math.max(snapshotIndex, compacted);
  for (const history of known) {
    let last = history.upTo(hidden);
    const snapshot = last?.upTo(snapshotIndex);
    if (last === undefined || snapshot === undefined) continue;
    if (snapshotIndex > 0 && snapshot.term !== (snapshotTerm ?? snapshot.term)) continue;
    const reusable = history.after(hidden);
    for (const item of items.slice(hidden + 1 - logStart))
      last = last.extended(item, reusable.at(last.index - hidden));
    return { last, snapshot, compacted };
  }
  return undefined;
}

/** The entries or the truncation that lead from one history to another; undefined if they are the same. */
export function entriesBetween(before: LogHistory, now: LogHistory): LogChange | undefined {
  const agreed = now.agreedIndex(before);
  if (agreed < now.index) return { entries: now.after(agreed).map(({ entry }) => entry) };
  return agreed < before.index ? { truncate: agreed + 1 } : undefined;
}

/** The write that installs a log's snapshot and later entries, replacing the node's whole log. */
export function snapshotInstallWrite({ snapshot, last }: ReconstructedLog): LogChange {
  return { snapshot: snapshot.toSnapshot(), ...entriesBetween(snapshot, last) };
}

/** The write that turns one log into another. It has no fields if the logs are the same. */
export function writeBetween(before: ReconstructedLog, now: ReconstructedLog): LogChange {
  const { snapshot, compacted } = now;
  const hasOtherSnapshot = snapshot.index !== before.snapshot.index && snapshot.index > 0;
  if (
    hasOtherSnapshot &&
    (snapshot.index < before.snapshot.index || !before.last.startsWith(snapshot))
  )
    return snapshotInstallWrite(now);
  return {
    ...(hasOtherSnapshot && { snapshot: snapshot.toSnapshot(), keepsLog: true }),
    ...entriesBetween(before.last, now.last),
    ...(compacted > before.compacted && { compact: compacted }),
  };
}
