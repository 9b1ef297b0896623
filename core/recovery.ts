// What a server does with a disk before it starts a node: it checks the data. An operator can also
// turn survivors into a new cluster.

import { configurationOf } from './configuration.ts';
import { configurationContent, makeEntry } from './entry.ts';
import { Log } from './log.ts';
import { mix } from './mix.ts';
import type { DurableState } from './node.ts';
import { isIntact } from './snapshot.ts';
import { type LogIndex, NO_REQUEST, type NodeId, type Term } from './types.ts';

/** The result of checking a disk. */
export type DiskVerdict =
  | { readonly ok: true; readonly state: DurableState; readonly tornEntries: number }
  /**
   * Data that was durable is damaged or missing. Other nodes rely on it, so this node must not run.
   */
  | { readonly ok: false; readonly reason: 'snapshot-corrupt' }
  | { readonly ok: false; readonly reason: 'term-or-vote-corrupt' }
  | { readonly ok: false; readonly reason: 'entry-corrupt'; readonly index: LogIndex }
  | { readonly ok: false; readonly reason: 'entries-missing'; readonly index: LogIndex };

/**
 * Checksums of what was last reported as durable. They are stored apart from the data, because an
 * old record that a lost write leaves behind still matches its own checksum.
 */
export interface SyncedChecksums {
  /** The log's cumulative checksum at the last durable index. */
  readonly log: number;
  /** From `termAndVoteChecksum`. */
  readonly termAndVote: number;
}

/** The 32-bit checksum of a term and the vote in it. */
export function termAndVoteChecksum(term: Term, votedFor: NodeId): number {
  return mix(mix(1, term), votedFor);
}

/**
 * Checks what was read from a disk. `syncedIndex` is the last index that was reported as durable,
 * and is stored apart from the log. Invalid entries after it come from a torn write. No node relies
 * on them, so they are removed. At or before it, they mean corruption. Without `checksums`, a
 * stale last entry and a damaged term or vote are not detected. Source: R. Alagappan et al.,
 * "Protocol-Aware Recovery for Consensus-Based Storage", FAST 2018.
 */
export function inspectDisk(
  read: DurableState,
  syncedIndex: LogIndex,
  checksums?: SyncedChecksums,
): DiskVerdict {
  const termAndVote = termAndVoteChecksum(read.term, read.votedFor);
  if (checksums !== undefined && termAndVote !== checksums.termAndVote) {
    return { ok: false, reason: 'term-or-vote-corrupt' };
  }
  const { snapshot, base, entries } = read;
  if (snapshot !== null && !isIntact(snapshot)) return { ok: false, reason: 'snapshot-corrupt' };
  if ((snapshot?.index ?? 0) < base.index) {
    return { ok: false, reason: 'entries-missing', index: (snapshot?.index ?? 0) + 1 };
  }
  const log = new Log(entries, base);
  const corruptIndex = log.firstCorruptIndex();
  let lastIntact = corruptIndex === 0 ? log.lastIndex : corruptIndex - 1;
  // If the term of an entry never became durable, both were part of the same torn write.
  while (lastIntact > syncedIndex && (log.termAt(lastIntact) ?? 0) > read.term) lastIntact--;
  if (lastIntact < syncedIndex) {
    return corruptIndex === 0
      ? { ok: false, reason: 'entries-missing', index: lastIntact + 1 }
      : { ok: false, reason: 'entry-corrupt', index: corruptIndex };
  }
  // A stale entry breaks the checksum of the next one, but the last entry has no next one.
  if (checksums !== undefined && log.checksumAt(syncedIndex) !== checksums.log) {
    return { ok: false, reason: 'entry-corrupt', index: syncedIndex };
  }
  const tornEntries = log.lastIndex - lastIntact;
  const intact = tornEntries === 0 ? entries : entries.slice(0, lastIntact - base.index);
  return { ok: true, state: { ...read, entries: intact }, tornEntries };
}

/**
 * The state with which all of `voters` start a new cluster, made from the state of one of them. All
 * entries in its log are kept, and a configuration of these voters follows in a new term. Other
 * entries are lost, and the new cluster must never exchange messages with the old members.
 * Source: the operators' procedures of consul (peers.json) and etcd (force-new-cluster).
 */
export function recoveredState(voters: readonly NodeId[], durable: DurableState): DurableState {
  const { base, entries } = withLogUpToSnapshot(durable);
  const log = new Log(entries, base);
  const term = durable.term + 1;
  const content = configurationContent(configurationOf(voters), NO_REQUEST);
  const entry = makeEntry(log.lastChecksum, log.lastIndex + 1, term, content);
  return { ...durable, term, votedFor: voters[0], base, entries: [...entries, entry] };
}

/**
 * If the log lost its end and stops before the snapshot does, it starts again after the snapshot.
 */
function withLogUpToSnapshot(durable: DurableState): DurableState {
  const { snapshot, base, entries } = durable;
  if (snapshot === null || base.index + entries.length >= snapshot.index) return durable;
  const { index, term, checksum } = snapshot;
  return { ...durable, base: { index, term, checksum }, entries: [] };
}
