// How a leader sends a snapshot to a peer that needs entries which the leader's log no longer has.
// It sends one piece at a time, and repeats the piece as a heartbeat until it is answered. Source:
// paper section 7, Figure 13.

import { assert } from './assert.ts';
import type { SnapshotPiece } from './messages.ts';
import type { Leader, Node, PeerProgress, SendSnapshot } from './node.ts';
import type { Output } from './output.ts';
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

/** Sends the piece at the peer's offset. */
export function sendPiece(
  node: Node,
  leader: Leader,
  peer: NodeId,
  progress: SendSnapshot,
  out: Output,
): void {
  progress.paused = true;
  progress.silentTicks = 0;
  out.messages.push({
    kind: 'snapshot-request',
    from: node.id,
    to: peer,
    id: 0,
    term: node.currentTerm,
    ...pieceOf(progress.snapshot, progress.offset, node.options.snapshotChunkSize),
    round: leader.round,
  });
}

/** The piece of a snapshot that begins at `offset`, at most `sizeMax` long. */
export function pieceOf(snapshot: Snapshot, offset: number, sizeMax: number): SnapshotPiece {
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
    piece: data.slice(offset, offset + sizeMax),
    ...(snapshot.headerChecksum !== undefined && { headerChecksum: snapshot.headerChecksum }),
  };
}
