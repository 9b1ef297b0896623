// What a crash can leave of a write, if the implementation lets its host store the parts one after
// the other. A write with a snapshot or a compaction has no parts.

import { NOBODY } from '../../core/index.ts';
import type { WriteOrder } from '../common/declared/design.ts';
import type { Disk, PendingWrite } from './disk.ts';

/** The parts of a write that are stored. `entries`: how many of its first ones. */
export interface WriteParts {
  readonly term: boolean;
  readonly vote: boolean;
  readonly commit: boolean;
  readonly entries: number;
}

/** What the oldest write under way changes. Undefined if there is none that has parts. */
export function partsOf(disk: Disk): WriteParts | undefined {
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

/** Whether a crash can leave these parts of a write that has `all`. Others make no difference. */
export function canLeave(order: WriteOrder, all: WriteParts, kept: WriteParts): boolean {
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

/** Splits the oldest write in two, of which the first has these parts. */
export function splitWrite(disk: Disk, kept: WriteParts): void {
  const [write, ...later] = disk.pending;
  const entries = write.entries.slice(0, kept.entries);
  const isWhole = entries.length === write.entries.length;
  const last = entries.at(-1);
  // Entries that are there already are not written again, so those after them stay.
  const changesLog =
    last === undefined ? isWhole : isWhole || disk.writtenAt(last.index)?.term !== last.term;
  const term = kept.term ? write.term : disk.term;
  const hasVote = kept.vote && term === write.term;
  const agreed = isWhole ? write.lastIndex : (last?.index ?? write.fromIndex - 1);
  const first: PendingWrite = {
    ...write,
    term,
    votedFor: hasVote ? write.votedFor : term === disk.term ? disk.votedFor : NOBODY,
    state: hasVote ? write.state : disk.state,
    commitIndex: Math.max(disk.commitIndex, kept.commit ? Math.min(write.commitIndex, agreed) : 0),
    ...(changesLog ? { entries } : { fromIndex: 0, entries: [] }),
    lastIndex: changesLog ? agreed : disk.lastIndex,
    waiting: [],
  };
  const rest = { ...write, entries: write.entries.slice(kept.entries) };
  // Files that are stored whole cannot be torn any more.
  disk.pending = [first, hasVote ? { ...rest, partialState: undefined } : rest, ...later];
}
