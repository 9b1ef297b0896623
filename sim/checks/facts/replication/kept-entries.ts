// A library may store a snapshot in one write, and drop its conflicting log in the next write, or at its next
// start. In between, its log has entries that do not follow the snapshot. The violations that these entries
// cause are deferred, and reported only if the node keeps the entries.

import type { NodeId } from '../../../../core/index.ts';
import type { LogWrite } from '../../../common/library.ts';
import type { Ledger } from '../ledger.ts';
import type { LogDivergence } from './logs.ts';
import type { HostView } from '../../../state/view.ts';

/** The conflicting entries, from `next` on, that a node still has after installing a snapshot. */
export interface EntriesKeptAfterSnapshot extends Extract<LogWrite, { kind: 'rest-kept' }> {
  readonly id: NodeId;
  /** The node's incarnation when it stored the snapshot. Each restart begins a new one. */
  readonly incarnation: number;
  /** The deferred violation of Log Matching that these entries cause. */
  readonly divergence?: LogDivergence;
}

export function isInMemory(
  { snapshot, next }: EntriesKeptAfterSnapshot,
  { core }: HostView,
): boolean {
  if (core === null) return false;
  return core.log.baseIndex >= snapshot.index && core.log.entryAt(next.index)?.term === next.term;
}

export function isOnDisk(
  { snapshot, next }: EntriesKeptAfterSnapshot,
  { disk }: HostView,
): boolean {
  return disk.base.index >= snapshot.index && disk.writtenAt(next.index)?.term === next.term;
}

/**
 * Defers a violation of Log Matching if entries kept after a snapshot cause it. Returns whether it was
 * deferred.
 */
export function deferDivergence(
  ledger: Ledger,
  host: HostView,
  divergence: LogDivergence,
): boolean {
  const { index } = divergence.entry;
  const kept = ledger.keptEntries.find(
    (one) => one.id === host.id && one.next.index <= index && isInMemory(one, host),
  );
  if (kept === undefined) return false;
  ledger.keptEntries = ledger.keptEntries.map((one) =>
    one === kept ? { ...one, divergence } : one,
  );
  return true;
}
