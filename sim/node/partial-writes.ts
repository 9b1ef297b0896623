// What a crash can leave of a write, if the implementation lets its host store the parts one after
// the other. A write with a snapshot or a compaction has no parts.

import { NOBODY } from '../../core/index.ts';
import type { WriteOrder } from '../common/declared/design.ts';
import type { Disk, PendingWrite } from './disk.ts';
import type { ReadOnly } from '../common/read-only.ts';

/** The parts of a write that are stored. `entries`: how many of its first ones. */
export interface WriteParts {
  readonly term: boolean;
  readonly vote: boolean;
  readonly commit: boolean;
  readonly entries: number;
}

/** The parts that the oldest pending write changes. Undefined if there is no write, or it cannot be split. */
export function pendingWriteParts(disk: ReadOnly<Disk>): WriteParts | undefined {
  const write = disk.pending.at(0);
  if (write?.snapshot !== null || write.base !== null) return undefined;
  const term = write.term !== disk.term;
  const earlierVote = term ? NOBODY : disk.votedFor;
  return {
    term,
    vote: write.votedFor !== earlierVote || write.state !== disk.state,
    commit: write.commitIndex > disk.commitIndex,
    entries: write.entries.length,
  };
}

/**
 * Whether the write order allows a crash to leave only the parts `kept` of a write with the parts `all`.
 * Parts that the write does not change are ignored.
 */
export function canCrashLeaveParts(order: WriteOrder, all: WriteParts, kept: WriteParts): boolean {
  const names = (['term', 'vote', 'commit'] as const).filter((name) => all[name]);
  const hasVoteAndTerm = names.every((name) => name === 'commit' || kept[name]);
  const hasNoState = names.every((name) => !kept[name]);
  const isWhole = names.every((name) => kept[name]) && kept.entries === all.entries;
  if (isWhole || (hasNoState && kept.entries === 0)) return true;
  switch (order) {
    case 'atomic':
      return false;
    case 'entries-first':
      return hasNoState;
    case 'state-first':
      return hasVoteAndTerm && !(all.commit && kept.commit);
    case 'any':
      return !(all.term && all.vote && kept.vote) || kept.term;
  }
}

/** Splits the oldest pending write in two. The first has the parts `kept`. */
export function splitWrite(disk: Disk, kept: WriteParts): void {
  const [write] = disk.pending;
  const entries = write.entries.slice(0, kept.entries);
  const isWhole = entries.length === write.entries.length;
  const last = entries.at(-1);
  // If the disk already has the kept entries, they are not rewritten, so the log after them is not truncated.
  const changesLog =
    last === undefined ? isWhole : isWhole || disk.writtenAt(last.index)?.term !== last.term;
  const term = kept.term ? write.term : disk.term;
  const hasVote = kept.vote && term === write.term;
  const earlierVote = term === disk.term ? disk.votedFor : NOBODY;
  const agreed = isWhole ? write.lastIndex : (last?.index ?? write.fromIndex - 1);
  const first: PendingWrite = {
    ...write,
    term,
    votedFor: hasVote ? write.votedFor : earlierVote,
    state: hasVote ? write.state : disk.state,
    commitIndex: Math.max(disk.commitIndex, kept.commit ? Math.min(write.commitIndex, agreed) : 0),
    ...(changesLog ? { entries } : { fromIndex: 0, entries: [] }),
    lastIndex: changesLog ? agreed : disk.lastIndex,
    waiting: [],
  };
  const rest = { ...write, entries: write.entries.slice(kept.entries) };
  // If the first half stores the opaque state in full, a crash must not replace it with the torn version.
  disk.splitOldest(first, hasVote ? { ...rest, partialState: undefined } : rest);
}
