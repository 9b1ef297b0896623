// The replicated log of one node: the entries after a base. The base is 0, or an index that a
// snapshot covers.
//
// The other files rely on these guarantees:
//   1. Indexes are contiguous: entryAt(i).index === i for baseIndex < i <= lastIndex.
//   2. Terms never decrease along the log.
//   3. Each entry's checksum follows from the one before it.
//   4. Entries are shared and never changed. Only the list of them changes.

import { assert } from './assert.ts';
import { checksumAfter, entrySize, type Entry } from './entry.ts';
import type { LogIndex, Term } from './types.ts';

/** The position directly before a log's first entry. */
export interface LogBase {
  readonly index: LogIndex;
  readonly term: Term;
  /** Cumulative checksum at `index`. */
  readonly checksum: number;
}

/** The base of a log that has never been compacted. */
export const LOG_START: LogBase = { index: 0, term: 0, checksum: 0 };

export class Log {
  /** The last index that was removed because a snapshot covers it. 0 if none was. */
  baseIndex: LogIndex;
  /** Term of the entry at `baseIndex`; 0 at 0. */
  baseTerm: Term;
  /** Cumulative checksum at `baseIndex`; 0 at 0. */
  baseChecksum: number;
  /** Index of the last entry. `baseIndex` if there is none. */
  lastIndex: LogIndex;
  /** Term of the last entry. `baseTerm` if there is none. */
  lastTerm: Term;
  /** Cumulative checksum of the whole log. */
  lastChecksum: number;
  private entries: Entry[];
  /** The last batch. Peers at the same index get the same list. */
  private lastBatch: readonly Entry[] = [];

  constructor(entries: readonly Entry[] = [], { index, term, checksum }: LogBase = LOG_START) {
    this.entries = entries.slice();
    this.baseIndex = index;
    this.baseTerm = term;
    this.baseChecksum = checksum;
    this.lastIndex = index;
    this.lastTerm = term;
    this.lastChecksum = checksum;
    this.noteEnd();
  }

  /** The position directly before the first entry. */
  get base(): LogBase {
    return { index: this.baseIndex, term: this.baseTerm, checksum: this.baseChecksum };
  }

  /** Caches what is known about the last entry, which is read far more often than it changes. */
  private noteEnd(): void {
    const last = this.entries.at(-1);
    this.lastIndex = this.baseIndex + this.entries.length;
    this.lastTerm = last === undefined ? this.baseTerm : last.term;
    this.lastChecksum = last === undefined ? this.baseChecksum : last.checksum;
  }

  /** The entry at `index`. Undefined if the log does not have it. */
  entryAt(index: LogIndex): Entry | undefined {
    return this.entries[index - this.baseIndex - 1];
  }

  /** Term of the entry at `index`, which may be the base. Undefined if the log does not know it. */
  termAt(index: LogIndex): Term | undefined {
    return index === this.baseIndex ? this.baseTerm : this.entryAt(index)?.term;
  }

  /** The cumulative checksum up to `index`, which may be the base. Undefined if unknown. */
  checksumAt(index: LogIndex): number | undefined {
    return index === this.baseIndex ? this.baseChecksum : this.entryAt(index)?.checksum;
  }

  /**
   * Whether the entry at `index` has `term`. By Log Matching the logs are then the same up to there
   * (5.3).
   */
  holds(index: LogIndex, term: Term): boolean {
    return this.termAt(index) === term;
  }

  /** Adds an entry at the end. It must have the next index, and at least the last term. */
  append(entry: Entry): void {
    assert(
      entry.index === this.lastIndex + 1,
      'an entry is appended directly after the last one',
      entry.index,
    );
    assert(entry.term >= this.lastTerm, 'terms never decrease along the log', entry.term);
    this.entries.push(entry);
    this.lastIndex += 1;
    this.lastTerm = entry.term;
    this.lastChecksum = entry.checksum;
  }

  /** Removes the entry at `from` and all later ones. `from` is in (baseIndex, lastIndex + 1]. */
  truncateFrom(from: LogIndex): void {
    assert(from > this.baseIndex, 'entries that a snapshot covers are never truncated', from);
    assert(from <= this.lastIndex + 1, 'only entries in the log are truncated', from);
    // A new list, because a message may still hold a batch of the old one.
    this.entries = this.entries.slice(0, from - this.baseIndex - 1);
    this.noteEnd();
  }

  /** Removes the entries up to `index`, in [baseIndex, lastIndex], which a snapshot covers. */
  compactTo(index: LogIndex): void {
    assert(index >= this.baseIndex, 'the start of a log never moves back', index);
    assert(index <= this.lastIndex, 'only entries in the log are compacted', index);
    if (index === this.baseIndex) return;
    const last = this.entries[index - this.baseIndex - 1];
    this.entries = this.entries.slice(index - this.baseIndex);
    this.baseIndex = index;
    this.baseTerm = last.term;
    this.baseChecksum = last.checksum;
    this.noteEnd();
  }

  /** Removes all entries, so that the log begins where a snapshot ends. */
  resetTo({ index, term, checksum }: LogBase): void {
    this.entries = [];
    this.baseIndex = index;
    this.baseTerm = term;
    this.baseChecksum = checksum;
    this.noteEnd();
  }

  /**
   * Replaces an entry by a damaged one with the same index, like bad memory. This breaks guarantee
   * 3, so only simulators call it.
   */
  replaceDamaged(entry: Entry): void {
    const offset = entry.index - this.baseIndex - 1;
    assert(offset in this.entries, 'only an entry in the log is damaged', entry.index);
    this.entries[offset] = entry;
    this.noteEnd();
  }

  /**
   * Up to `countMax` contiguous entries from `from` on, whose sizes add up to at most `sizeMax`.
   * The first entry is always included, so a batch is never empty if there is something to send.
   */
  batchFrom(from: LogIndex, countMax: number, sizeMax: number): readonly Entry[] {
    const first = from - this.baseIndex - 1;
    assert(first >= 0, 'entries that a snapshot covers are not sent', from);
    const end = Math.min(this.entries.length, first + countMax);
    let size = 0;
    let offset = first;
    for (; offset < end; offset++) {
      size += entrySize(this.entries[offset]);
      // Stop at the first entry that does not fit, because skipping it would leave a gap.
      if (size > sizeMax && offset > first) break;
    }
    return this.sharedSlice(first, offset);
  }

  /** A part of the entries. If it equals the last batch, that list is returned again. */
  private sharedSlice(first: number, end: number): readonly Entry[] {
    const { lastBatch } = this;
    const isSame =
      lastBatch.length === end - first &&
      lastBatch[0] === this.entries[first] &&
      lastBatch[lastBatch.length - 1] === this.entries[end - 1];
    if (isSame) return lastBatch;
    this.lastBatch = this.entries.slice(first, end);
    return this.lastBatch;
  }

  /**
   * The entries that the log has from `from` on, as a new list.
   *
   * Errors: throws `AssertionFailure` for 0, unless the log never had an entry.
   */
  entriesFrom(from: LogIndex): Entry[] {
    assert(
      from > 0 || this.lastIndex === 0,
      'indexes begin at 1; if write.fromIndex is 0, the stored log stays as it is',
      from,
    );
    return this.entries.slice(Math.max(0, from - this.baseIndex - 1));
  }

  /**
   * The highest index, at most `index`, whose term is at most `term`. A log that has `term` at
   * `index` can agree with this one only up to there. At least `baseIndex`.
   *
   * Source: the optimization at the end of paper section 5.3.
   */
  lastIndexWithTermAtMost(index: LogIndex, term: Term): LogIndex {
    let candidate = Math.min(index, this.lastIndex);
    while (candidate > this.baseIndex && this.entries[candidate - this.baseIndex - 1].term > term) {
      candidate--;
    }
    return candidate;
  }

  /** The first index whose entry does not follow from the one before it. 0 if all do. */
  firstCorruptIndex(): LogIndex {
    let previous = this.baseChecksum;
    let index = this.baseIndex;
    for (const entry of this.entries) {
      index += 1;
      // The checksum of zeros is zero, so a zeroed first entry shows only by its index.
      if (entry.index !== index || entry.checksum !== checksumAfter(previous, entry)) return index;
      previous = entry.checksum;
    }
    return 0;
  }

  /** A separate log with the same entries, which are shared. */
  copy(): Log {
    return new Log(this.entries, this.base);
  }
}
