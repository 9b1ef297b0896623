// How a node takes a snapshot of its own state, and removes the entries it covers. The server
// decides when, because it knows how large the state is. Source: paper section 7, thesis section
// 5.1.

import { assert } from './assert.ts';
import { endCall } from './end-call.ts';
import { configurationAt, forgetConfigurations } from './configuration-history.ts';
import type { Node } from './node.ts';
import type { Output } from './output.ts';
import { dataChecksumOf, sealed, type Snapshot } from './snapshot.ts';
import type { LogIndex } from './types.ts';

/**
 * Stores `data`, the state machine's state up to `lastApplied`, as the node's snapshot. The log
 * stays the same. Returns null if the current snapshot covers as much, or if the node does not know
 * any configuration, or not yet that `lastApplied` is committed.
 */
export function takeSnapshot(node: Node, data: string, out: Output): Snapshot | null {
  // The log may have other entries than those that a durable state machine has applied.
  if (node.lastApplied > node.commitIndex) return null;
  const snapshot = recordSnapshot(node, data, out);
  if (snapshot !== null) endCall(node, out);
  return snapshot;
}

/** The state as it was after the entry at `index`. */
type State = Pick<Snapshot, 'index' | 'data'> & { readonly dataChecksum?: number };

/** Like `takeSnapshot`, for a server that has gone on applying since it copied its state. */
export function takeSnapshotAt(node: Node, state: State, out: Output): void {
  if (state.index <= node.commitIndex && record(node, state, out) !== null) endCall(node, out);
}

/**
 * The bookkeeping of `takeSnapshot`, without this Raft's invariants. The simulator also
 * uses it on a `Node` that describes another library, which need not keep those invariants.
 */
export function recordSnapshot(node: Node, data: string, out: Output): Snapshot | null {
  return record(node, { index: node.lastApplied, data }, out);
}

function record(node: Node, { index, data, dataChecksum }: State, out: Output): Snapshot | null {
  if (index <= (node.snapshot?.index ?? 0)) return null;
  const term = node.log.termAt(index);
  const checksum = node.log.checksumAt(index);
  assert(term !== undefined && checksum !== undefined, 'applied entries are in the log', index);
  const { configuration, index: configurationIndex } = configurationAt(node, index);
  // Without a configuration, another node could not learn the members from the snapshot.
  if (configuration.voters.length === 0) return null;
  const snapshot = sealed({
    index,
    term: term ?? 0,
    checksum: checksum ?? 0,
    configuration,
    configurationIndex,
    data,
    dataChecksum: dataChecksum ?? dataChecksumOf(data),
  });
  node.snapshot = snapshot;
  forgetConfigurations(node, index);
  out.snapshotChanged(snapshot);
  out.events.push({ kind: 'snapshot-taken', index });
  return snapshot;
}

/** Removes the entries up to `upTo` that the snapshot covers. */
export function compactLog(node: Node, upTo: LogIndex, out: Output): void {
  const { log } = node;
  const index = Math.min(upTo, node.snapshot?.index ?? 0);
  if (index <= log.baseIndex) return;
  log.compactTo(index);
  out.baseMoved();
  out.events.push({ kind: 'log-compacted', index });
  endCall(node, out);
}
