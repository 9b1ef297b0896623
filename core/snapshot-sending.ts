// How a leader sends a snapshot to a peer that needs entries which the leader's log no longer has.
// It sends one piece at a time. Until that is answered, a heartbeat is an empty piece, whose
// response shows whether the data was lost.
// Copies of the data would fill a slow link. Source: paper section 7, Figure 13.

import { assert } from './assert.ts';
import type { SnapshotPiece } from './messages.ts';
import type { Leader, Node, PeerProgress, SendSnapshot } from './node.ts';
import type { Options } from './options.ts';
import type { Output } from './output.ts';
import { isRejoining } from './rejoining.ts';
import type { Snapshot } from './snapshot.ts';
import type { NodeId } from './types.ts';

/** Whether the log lacks the entry before `nextIndex`, where an append-request would start. */
export function isBehindLog(node: Node, nextIndex: number): boolean {
  return nextIndex <= node.log.baseIndex;
}

/** Starts sending the newest snapshot, from its first piece. */
export function beginSnapshot(
  node: Node,
  leader: Leader,
  peer: NodeId,
  { silentTicks, catchUp }: PeerProgress,
): PeerProgress | undefined {
  const { snapshot } = node;
  assert(
    snapshot !== null,
    'a snapshot covers all entries that the log no longer has',
    node.log.baseIndex,
  );
  if (snapshot === null) return undefined;
  const begun: SendSnapshot = {
    flow: 'snapshot',
    silentTicks,
    catchUp,
    paused: false,
    snapshot,
    offset: 0,
  };
  leader.peers[peer] = begun;
  return begun;
}

/** Whether to begin again, because the peer has been away, and would need a second snapshot. */
export function isOutdated(
  node: Node,
  leader: Leader,
  peer: NodeId,
  { snapshot }: SendSnapshot,
): boolean {
  if (isRejoining(leader, peer)) return false;
  return isBehindLog(node, snapshot.index + 1);
}

/** Sends the piece at the peer's offset. */
export function sendPiece(
  node: Node,
  leader: Leader,
  peer: NodeId,
  progress: SendSnapshot,
  out: Output,
): void {
  const piece = pieceOf(progress.snapshot, progress.offset, node.options);
  const onlyAsks = progress.paused;
  progress.paused = true;
  progress.silentTicks = 0;
  out.messages.push({
    kind: 'snapshot-request',
    from: node.id,
    to: peer,
    id: 0,
    term: node.currentTerm,
    ...(onlyAsks ? { ...piece, piece: '' } : piece),
    round: leader.round,
  });
}

/** The piece of a snapshot that begins at `offset`. */
export function pieceOf(snapshot: Snapshot, offset: number, options: Options): SnapshotPiece {
  const { index, term, checksum, configuration, configurationIndex, data, dataChecksum } = snapshot;
  return {
    index,
    indexTerm: term,
    checksum,
    configuration,
    configurationIndex,
    dataChecksum,
    size: data.length,
    offset,
    piece: data.slice(offset, endOfPiece(data, offset, options)),
    ...(snapshot.headerChecksum !== undefined && { headerChecksum: snapshot.headerChecksum }),
  };
}

/** A bus that encodes text as UTF-8 would change each half of a surrogate pair. */
function endOfPiece(data: string, offset: number, options: Options): number {
  const end = offset + options.snapshotChunkSize;
  const splitsPair = (data.codePointAt(end - 1) ?? 0) > 0xffff;
  if (!splitsPair) return end;
  return end - 1 > offset ? end - 1 : end + 1;
}
