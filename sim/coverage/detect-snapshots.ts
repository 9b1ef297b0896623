// Situations of snapshots, and of read-only peers, which are fed like that as well. Source: paper
// section 7.

import type { AppendRequest, Snapshot, SnapshotRequest } from '../../core/index.ts';
import { insideOf, type NodeView } from '../common/node-view.ts';
import { haveSameMembers, isJoint } from '../common/majority.ts';
import type { Call, Watched } from './call.ts';

/** Before a piece is taken: what it is to a node that has something already. */
export function seePiece({ reach }: Watched, core: NodeView, message: SnapshotRequest): void {
  const { index, indexTerm, term } = message;
  if (term < core.currentTerm) reach('old-snapshot-refused');
  else if (index <= core.commitIndex) reach('snapshot-no-news');
  else if (core.log.holds(index, indexTerm)) reach('snapshot-confirms-log');
  else seeArrival(reach, core, message);
}

function seeArrival(reach: Watched['reach'], core: NodeView, message: SnapshotRequest): void {
  const receiving = insideOf(core)?.receiving ?? null;
  if (receiving === null) return;
  const { index, indexTerm, dataChecksum, offset } = message;
  const isSame =
    receiving.index === index &&
    receiving.term === indexTerm &&
    receiving.dataChecksum === dataChecksum;
  if (!isSame && offset === 0) reach('snapshot-replaces-another');
  else if (isSame && offset < receiving.received.length) reach('snapshot-piece-repeated');
}

/** After a call: what a snapshot replaced, and which read-only peers got entries. */
export function seeSnapshots(call: Call): void {
  const { out, message, before, core, reach } = call;
  if (out.install !== null) seeInstall(call, out.install);
  if (message?.kind === 'fetch-response' && core.commitIndex > before.commitIndex) {
    reach('peer-fed');
    if (message.upstream.length > 0) reach('peer-fed-by-peer');
  }
  if (before.role === 'read-only' && core.role.kind === 'follower') {
    if (message?.kind === 'append-request' || message?.kind === 'snapshot-request') {
      reach('peer-becomes-member');
    }
  }
}

function seeInstall({ core, before, message, reach }: Call, snapshot: Snapshot): void {
  if (before.role === 'read-only' && message?.kind === 'fetch-response') {
    reach('peer-fed-by-snapshot');
  }
  if (!haveSameMembers(before.configuration, core.configuration)) {
    reach('snapshot-brings-configuration');
  }
  if (message?.kind !== 'snapshot-request') return;
  if (message.offset > 0) reach('snapshot-in-pieces');
  if (before.lastIndex === 0) reach('snapshot-to-empty-node');
  // It was installed because the log does not hold its end: what stands there is another entry.
  if (before.lastIndex >= snapshot.index) reach('snapshot-over-conflicting-log');
  if (before.lastIndex > before.commitIndex) reach('snapshot-drops-uncommitted-entries');
}

/** A node took a snapshot. */
export function seeSnapshotTaken({ core, reach }: Call): void {
  if (core.snapshot !== null && isJoint(core.snapshot.configuration)) {
    reach('snapshot-of-joint-configuration');
  }
}

/** A node has compacted its log: whether its last confirmation was lost. */
export function seeCompaction({ world, core, memory, reach }: Call): void {
  if (core.role.kind !== 'follower' || core.leaderId < 0) return;
  const loss = world.network.lastLoss(core.id, core.leaderId);
  if (loss?.kind === 'append-response' && loss.tick > (memory.answeredAt[core.id] ?? -1)) {
    reach('compaction-unacknowledged');
  }
}

/** Before entries are taken: whether they start before the log does. */
export function seeEntries({ reach }: Watched, core: NodeView, request: AppendRequest): void {
  if (request.term !== core.currentTerm || request.entries.length === 0) return;
  if (request.prevLogIndex < core.log.baseIndex) reach('compacted-entries-repeated');
}
