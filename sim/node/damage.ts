// Records that a disk returns in place of those that were written. They are kept apart from the
// disk's image, because checks must still know what a node made durable. Source: A. Ganesan et al.,
// "Redundancy Does Not Imply Fault Tolerance", FAST 2017; L. Bairavasundaram et al., "An Analysis of
// Data Corruption in the Storage Stack", FAST 2008 (lost and misdirected writes).

import {
  type DurableState,
  type Entry,
  type LogIndex,
  NO_CONFIGURATION,
  NOBODY,
  type Snapshot,
} from '../../core/index.ts';
import type { Sealed } from './sealed.ts';

/**
 * `changed`: the content differs. `zeroed`: everything is zero, including the checksum. `stale`: an
 * older record is there, which was valid when it was written.
 */
export type DamageKind = 'changed' | 'zeroed' | 'stale';

type TermAndVote = Pick<DurableState, 'term' | 'votedFor'>;

const ZEROED_TERM_AND_VOTE: TermAndVote = { term: 0, votedFor: NOBODY };

const ZEROED_ENTRY: Entry = {
  index: 0,
  term: 0,
  kind: 'no-op',
  command: '',
  configuration: null,
  request: { client: 0, sequence: 0 },
  checksum: 0,
};

const ZEROED_SNAPSHOT: Snapshot = {
  index: 0,
  term: 0,
  checksum: 0,
  configuration: NO_CONFIGURATION,
  configurationIndex: 0,
  data: '',
  dataChecksum: 0,
};

/** The damage on one disk. It lasts until the record is written again. Copied with the disk. */
class WritableDamage {
  /** What a read returns in place of the term and vote; null if they are intact. `snapshot` works alike. */
  termAndVote: TermAndVote | null = null;
  snapshot: Snapshot | null = null;
  /** The damaged entries that a read returns, each with the index of the entry that it replaces. */
  entries: readonly (readonly [LogIndex, Entry])[] = [];

  /** What the latest writes replaced. Stale records come from here. */
  private formerTerm = ZEROED_TERM_AND_VOTE;
  private formerVote = NOBODY;
  private formerSnapshot: Snapshot | null = null;
  private formerEntries: readonly Entry[] = [];

  /** Records a write of the term and vote. If they differ from `old`, the write repairs any damage to them. */
  overwriteTermAndVote(old: TermAndVote, term: number, votedFor: number): void {
    if (term === old.term && votedFor === old.votedFor) return;
    if (term !== old.term) this.formerTerm = { term: old.term, votedFor: old.votedFor };
    if (votedFor !== old.votedFor) this.formerVote = old.votedFor;
    this.termAndVote = null;
  }

  /** Records that a write replaces the snapshot `old`, which repairs any damage to it. */
  overwriteSnapshot(old: Snapshot | null): void {
    this.formerSnapshot = old;
    this.snapshot = null;
  }

  /** Records that a write replaces these entries. */
  overwriteEntries(old: readonly Entry[]): void {
    this.formerEntries = old;
  }

  /** Makes a read of the entry at `index` return `read`. */
  misreadEntry(index: LogIndex, read: Entry): void {
    this.entries = [...this.entries, [index, read]];
  }

  misreadSnapshot(read: Snapshot): void {
    this.snapshot = read;
  }

  /** Forgets the damage to entries that the log no longer has: it keeps those after `base` and up to `last`. */
  keepEntries(base: LogIndex, last: LogIndex): void {
    this.entries = this.entries.filter(([index]) => index > base && index <= last);
  }

  /** Damages the term. `zeroed` and `stale` also replace the vote. Returns false if the term would not change. */
  damageTerm({ term, votedFor }: TermAndVote, kind: DamageKind): boolean {
    const changed = { term: term ^ 1, votedFor };
    const read = { changed, zeroed: ZEROED_TERM_AND_VOTE, stale: this.formerTerm }[kind];
    if (read.term === term) return false;
    this.termAndVote = read;
    return true;
  }

  /** Returns false if nothing would change. */
  damageVote({ term, votedFor }: TermAndVote, kind: DamageKind): boolean {
    const read = { changed: votedFor === 0 ? 1 : 0, zeroed: NOBODY, stale: this.formerVote }[kind];
    if (read === votedFor) return false;
    this.termAndVote = { term: this.termAndVote?.term ?? term, votedFor: read };
    return true;
  }

  /** Returns false if a stale snapshot is wanted, but there is no older one. */
  damageSnapshot(written: Snapshot, kind: DamageKind): boolean {
    const changed = { ...written, data: `${written.data}\u0000` };
    const read = { changed, zeroed: ZEROED_SNAPSHOT, stale: this.formerSnapshot }[kind];
    if (read === null || (kind === 'stale' && read.index >= written.index)) return false;
    this.snapshot = read;
    return true;
  }

  /**
   * A stale entry is the one that `written` replaced, or else the one before it in the log. Returns
   * false if there is neither.
   */
  damageEntry(written: Entry, previous: Entry | undefined, kind: 'zeroed' | 'stale'): boolean {
    const { index, term } = written;
    const former = this.formerEntries.find((entry) => entry.index === index && entry.term !== term);
    const read = kind === 'zeroed' ? ZEROED_ENTRY : (former ?? previous);
    if (read === undefined) return false;
    this.misreadEntry(index, read);
    return true;
  }

  /** Returns the state that a read finds: `written`, with the damaged records swapped in. */
  applyTo(written: DurableState): DurableState {
    const damaged = new Map(this.entries);
    return {
      ...written,
      ...this.termAndVote,
      snapshot: this.snapshot ?? written.snapshot,
      entries: written.entries.map((entry) => damaged.get(entry.index) ?? entry),
    };
  }

  copy(): Damage {
    return Object.assign(new WritableDamage(), this);
  }
}

export type Damage = Sealed<WritableDamage>;
export const Damage: new () => Damage = WritableDamage;
