// A library may store a snapshot in one write, and drop the log that conflicts with it in the next, or at its next start.
// Until then its log has entries that do not follow the snapshot. What they would break waits until they are found to stay.

import type { NodeId } from '../../../../core/index.ts';
import type { LogWrite } from '../../../common/library.ts';
import type { Server } from '../../../server/server.ts';
import type { Ledger } from '../ledger.ts';
import type { Divergence } from './logs.ts';

/** The entries from `next` on, which a node has kept behind a snapshot. */
export interface KeptEntries extends Extract<LogWrite, { kind: 'rest-kept' }> {
  readonly id: NodeId;
  /** The life of the node in which it stored the snapshot. */
  readonly incarnation: number;
  /** How its log differs from the others because of them. */
  readonly divergence?: Divergence;
}

export function isInMemory({ snapshot, next }: KeptEntries, { core }: Server): boolean {
  if (core === null) return false;
  return core.log.baseIndex >= snapshot.index && core.log.entryAt(next.index)?.term === next.term;
}

export function isOnDisk({ snapshot, next }: KeptEntries, { disk }: Server): boolean {
  return disk.base.index >= snapshot.index && disk.writtenAt(next.index)?.term === next.term;
}

/** Holds a divergence back if kept entries cause it. Returns whether they do. */
export function deferDivergence(ledger: Ledger, server: Server, divergence: Divergence): boolean {
  const { index } = divergence.entry;
  const kept = ledger.keptEntries.find(
    (one) => one.id === server.id && one.next.index <= index && isInMemory(one, server),
  );
  if (kept === undefined) return false;
  ledger.keptEntries = ledger.keptEntries.map((one) =>
    one === kept ? { ...one, divergence } : one,
  );
  return true;
}
