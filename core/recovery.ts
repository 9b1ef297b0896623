// What a server does with a disk before it starts a node: it checks the data. An operator can also
// turn survivors into a new cluster.

import { assert } from './assert.ts';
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
 *
 * They form one record with `syncedIndex`. This order survives a crash at any point:
 *   1. Unless a write only appends, first sync the record with `nextTermAndVote`. Lower its
 *      `syncedIndex` and `log` to the last entry that the write keeps: the one before `fromIndex`,
 *      or the old base if a snapshot replaces the log.
 *   2. Sync the write.
 *   3. Sync the record of the new state, without `nextTermAndVote`. Only then is the write durable.
 * After a restart, do step 3 before the node runs.
 */
export interface SyncedChecksums {
  /** The log's cumulative checksum at the last durable index. */
  readonly log: number;
  /** From `termAndVoteChecksum`. */
  readonly termAndVote: number;
  /** The same after a write that has begun. The disk may hold the old state or the new one. */
  readonly nextTermAndVote?: number;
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
  const isNext = termAndVote === checksums?.nextTermAndVote;
  if (checksums !== undefined && termAndVote !== checksums.termAndVote && !isNext) {
    return { ok: false, reason: 'term-or-vote-corrupt' };
  }
  const { snapshot, base, entries } = read;
  if (snapshot !== null && !isIntact(snapshot)) return { ok: false, reason: 'snapshot-corrupt' };
  if ((snapshot?.index ?? 0) < base.index) {
    return { ok: false, reason: 'entries-missing', index: (snapshot?.index ?? 0) + 1 };
  }
  if (hasWrongBaseTerm(read)) return { ok: false, reason: 'entry-corrupt', index: base.index };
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
  const isCompacted = isNext && syncedIndex < base.index;
  // A stale entry breaks the checksum of the next one, but the last entry has no next one.
  if (checksums !== undefined && log.checksumAt(syncedIndex) !== checksums.log && !isCompacted) {
    return { ok: false, reason: 'entry-corrupt', index: syncedIndex };
  }
  const tornEntries = log.lastIndex - lastIntact;
  const intact = tornEntries === 0 ? entries : entries.slice(0, lastIntact - base.index);
  return { ok: true, state: { ...read, entries: intact }, tornEntries };
}

/** No checksum covers the term of the base, but elections go by it if the log is empty. */
function hasWrongBaseTerm({ snapshot, base }: DurableState): boolean {
  if (base.index === 0) return base.term !== 0;
  const isSameEntry = snapshot?.index === base.index && snapshot.checksum === base.checksum;
  return isSameEntry && snapshot.term !== base.term;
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
  const { applied = 0, appliedTerm, snapshot } = durable;
  assert(
    applied <= (snapshot?.index ?? 0) ||
      appliedTerm === undefined ||
      log.holds(applied, appliedTerm),
    'a recovery keeps only a state machine whose entries are in the log; reset it to the snapshot, and leave out `applied`',
    applied,
  );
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
