// How a node receives a snapshot: it collects the pieces in order, verifies the checksum, and
// installs the snapshot in place of its log. It skips a snapshot that it does not need. Source:
// paper section 7, Figure 13, but transfers can be resumed.

import { resetConfigurations } from './configuration-history.ts';
import { commitTo } from './commit.ts';
import type { SnapshotPiece, SnapshotRequest, SnapshotResponse } from './messages.ts';
import type { Node } from './node.ts';
import type { Output } from './output.ts';
import { isIntact, type Snapshot } from './snapshot.ts';
import { noteProgress } from './staleness.ts';
import { becomeFollower } from './transitions.ts';
import { assert } from './assert.ts';
import type { LogIndex } from './types.ts';

/**
 * Follows the term's leader and stores the piece. The response says where the next piece begins.
 */
export function handleSnapshotRequest(node: Node, request: SnapshotRequest, out: Output): void {
  assert(node.role.kind !== 'leader', 'a term has one leader', request.from);
  if (node.role.kind === 'leader') return;
  becomeFollower(node, request.term, request.from, out);
  node.electionElapsed = 0;

  const offset = takePiece(node, request, request.from, out);
  noteProgress(node);
  const hasAll = node.commitIndex >= request.index;
  // An answer that claims the whole snapshot counts towards a quorum, so it must wait until our log
  // is durable up to the snapshot's end.
  const leavesAtOnce =
    node.stableTerm === node.currentTerm && (!hasAll || node.stableIndex >= request.index);
  // A heartbeat claims nothing instead, or a node with a slow disk would seem to have failed.
  const isHeartbeat = request.piece === '' && request.size > 0;
  if (!leavesAtOnce && isHeartbeat && node.stableTerm === node.currentTerm) {
    out.messages.push(responseTo(node, request, offset, 0));
    return;
  }
  const queue = leavesAtOnce ? out.messages : out.messagesAfterWrite;
  queue.push(responseTo(node, request, offset, hasAll ? request.index : 0));
}

/** Refuses a snapshot of an older term, so that its sender learns ours (5.1). */
export function refuseStaleSnapshot(node: Node, request: SnapshotRequest, out: Output): void {
  // Round 0 confirms nothing, because rounds count within a term.
  out.messagesAfterWrite.push(responseTo(node, { ...request, round: 0 }, 0, 0));
}

function responseTo(
  node: Node,
  { from: to, id, index, offset: answeredOffset, round }: SnapshotRequest,
  offset: number,
  matchIndex: LogIndex,
): SnapshotResponse {
  const { id: from, currentTerm: term } = node;
  const kind = 'snapshot-response';
  return { kind, from, to, id, term, index, answeredOffset, offset, matchIndex, round };
}

/**
 * Stores one piece of a snapshot, and installs the snapshot if it is complete. Returns how much of
 * it has arrived. That is all of it if this node has committed what the snapshot covers, because an
 * older snapshot never undoes applied entries.
 */
export function takePiece(node: Node, piece: SnapshotPiece, from: number, out: Output): number {
  const { index, indexTerm, size } = piece;
  const { receiving, commitIndex } = node;
  if (receiving !== null && receiving.index <= commitIndex) node.receiving = null;
  if (index <= commitIndex) return size;
  if (node.log.holds(index, indexTerm)) {
    // Our log has every entry that the snapshot covers, so we only learn that they are committed.
    // Later entries stay.
    commitTo(node, index, out);
    return size;
  }
  const received = receive(node, piece);
  if (received.length < size) return received.length;
  node.receiving = null;
  const snapshot = snapshotOf(piece, received);
  if (!isIntact(snapshot)) {
    out.events.push({ kind: 'snapshot-refused', leader: from, index });
    return 0;
  }
  install(node, snapshot, out);
  return size;
}

/** Adds a piece if it is the next one. Returns what has arrived of this snapshot. */
function receive(node: Node, piece: SnapshotPiece): string {
  const { index, indexTerm: term, dataChecksum, offset } = piece;
  const { receiving } = node;
  const isSame =
    receiving !== null &&
    receiving.index === index &&
    receiving.term === term &&
    receiving.dataChecksum === dataChecksum;
  if (!isSame) {
    // A new leader may send a different snapshot, even an older one. Take it, because only this
    // leader can send the rest.
    if (offset > 0) return '';
    node.receiving = { index, term, dataChecksum, received: piece.piece };
    return piece.piece;
  }
  // Ignore late and duplicate pieces. The response asks for the right one.
  if (offset === receiving.received.length) receiving.received += piece.piece;
  return receiving.received;
}

function snapshotOf(piece: SnapshotPiece, data: string): Snapshot {
  const { index, indexTerm, checksum, configuration, configurationIndex, dataChecksum } = piece;
  return {
    index,
    term: indexTerm,
    checksum,
    configuration,
    configurationIndex,
    data,
    dataChecksum,
    ...(piece.headerChecksum !== undefined && { headerChecksum: piece.headerChecksum }),
  };
}

/** Replaces the whole log, which does not contain the entries that the snapshot covers. */
function install(node: Node, snapshot: Snapshot, out: Output): void {
  const { index, configuration, configurationIndex } = snapshot;
  // The committed entries are in the snapshot and still durable. The rest of the log conflicts with
  // it or ends before it.
  node.stableIndex = Math.min(node.stableIndex, node.commitIndex);
  node.log.resetTo(snapshot);
  node.snapshot = snapshot;
  node.commitIndex = index;
  // A durable state machine may be further already.
  if (index > node.lastApplied) {
    node.handedOutIndex = index;
    node.lastApplied = index;
    out.install = snapshot;
  }
  resetConfigurations(node, { index: configurationIndex, configuration }, out);
  out.snapshotChanged(snapshot);
  out.baseMoved();
  out.events.push({ kind: 'snapshot-installed', index });
}
