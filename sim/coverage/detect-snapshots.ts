// Detects the coverage points of snapshots and of read-only peers. Source: paper section 7.

import type { AppendRequest, Snapshot, SnapshotRequest } from '../../core/index.ts';
import { internalStateOf, type NodeView } from '../common/node-view.ts';
import { haveSameMembers, isJoint } from '../common/majority.ts';
import type { ObservedCall, DetectorContext } from './call.ts';

/** Compares a snapshot chunk with the receiver's term, log and partial snapshot, before the node handles it. */
export function coverSnapshotChunk(
  { reach }: DetectorContext,
  core: NodeView,
  message: SnapshotRequest,
): void {
  const { index, indexTerm, term } = message;
  if (term < core.currentTerm) reach('old-snapshot-refused');
  else if (index <= core.commitIndex) reach('snapshot-no-news');
  else if (core.log.holds(index, indexTerm)) reach('snapshot-confirms-log');
  else coverChunkDuringTransfer(reach, core, message);
}

function coverChunkDuringTransfer(
  reach: DetectorContext['reach'],
  core: NodeView,
  message: SnapshotRequest,
): void {
  const receiving = internalStateOf(core)?.receiving ?? null;
  if (receiving === null) return;
  const { index, indexTerm, dataChecksum, offset } = message;
  const isSame =
    receiving.index === index &&
    receiving.term === indexTerm &&
    receiving.dataChecksum === dataChecksum;
  if (!isSame && offset === 0) reach('snapshot-replaces-another');
  else if (isSame && offset < receiving.received.length) reach('snapshot-piece-repeated');
}

/** Detects installed snapshots and the progress of read-only peers, after a call into a node. */
export function coverSnapshots(call: ObservedCall): void {
  const { out, message, before, core, reach } = call;
  if (out.install !== null) coverSnapshotInstall(call, out.install);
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

function coverSnapshotInstall(
  { core, before, message, reach }: ObservedCall,
  snapshot: Snapshot,
): void {
  if (before.role === 'read-only' && message?.kind === 'fetch-response') {
    reach('peer-fed-by-snapshot');
  }
  if (!haveSameMembers(before.configuration, core.configuration)) {
    reach('snapshot-brings-configuration');
  }
  if (message?.kind !== 'snapshot-request') return;
  if (message.offset > 0) reach('snapshot-in-pieces');
  if (before.lastIndex === 0) reach('snapshot-to-empty-node');
  // A snapshot is installed only if the log lacks its last entry. So a log that reaches that index conflicts.
  if (before.lastIndex >= snapshot.index) reach('snapshot-over-conflicting-log');
  if (before.lastIndex > before.commitIndex) reach('snapshot-drops-uncommitted-entries');
}

/** Detects a snapshot that is taken in a joint configuration. */
export function coverSnapshotTaken({ core, reach }: ObservedCall): void {
  if (core.snapshot !== null && isJoint(core.snapshot.configuration)) {
    reach('snapshot-of-joint-configuration');
  }
}

/** Detects a follower that compacts its log after its last AppendEntries response was lost. */
export function coverCompaction({ world, core, memory, reach }: ObservedCall): void {
  if (core.role.kind !== 'follower' || core.leaderId < 0) return;
  const loss = world.network.lastLoss(core.id, core.leaderId);
  if (loss?.kind === 'append-response' && loss.tick > (memory.answeredAt[core.id] ?? -1)) {
    reach('compaction-unacknowledged');
  }
}

/** Detects an AppendEntries that starts in the compacted part of the receiver's log. */
export function coverCompactedEntries(
  { reach }: DetectorContext,
  core: NodeView,
  request: AppendRequest,
): void {
  if (request.term !== core.currentTerm || request.entries.length === 0) return;
  if (request.prevLogIndex < core.log.baseIndex) reach('compacted-entries-repeated');
}
