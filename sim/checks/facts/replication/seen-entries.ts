// Remembers every entry that any log has had, for the check of Log Matching.

import type { Entry, LogIndex, NodeId, Term } from '../../../../core/index.ts';
import { positionName } from '../../../common/endpoint.ts';
import { foldNumber, foldText } from '../../../common/determinism/hash.ts';

/**
 * An entry as it was in the first log that had its index and term, with the chained hashes before and after
 * it.
 */
export interface FirstSeenEntry {
  readonly entry: Entry;
  readonly previous: number;
  readonly chain: number;
  /** The node whose log had the entry first. */
  readonly by: NodeId;
}

/**
 * The first entry seen at each index and term. A record is never overwritten, because every later log with
 * that index and term must have the same chained hash. Each record is either in the four parallel arrays, or
 * in `others`.
 */
export class SeenEntries {
  /**
   * By index: the first entry seen there. Parallel arrays cost the garbage collector less than objects would.
   */
  private entry: (Entry | undefined)[] = [];
  private previous: number[] = [];
  private chain: number[] = [];
  private by: NodeId[] = [];
  /** By `index@term`: the entries at an index where another entry was seen first. */
  private others = new Map<string, FirstSeenEntry>();

  /**
   * The chained hash of a log that ends with `entry`. Nodes share entry objects, so the hash is usually
   * cached.
   */
  chainOf(previous: number, entry: Entry): number {
    return this.sharedChain(previous, entry) ?? chainedHashAfter(previous, entry);
  }

  /**
   * The cached chained hash, if the first log with this index had the same entry object and prefix. Otherwise
   * undefined.
   */
  sharedChain(previous: number, entry: Entry): number | undefined {
    const { index } = entry;
    const isShared = this.entry[index] === entry && this.previous[index] === previous;
    return isShared ? this.chain[index] : undefined;
  }

  /**
   * Returns the chained hash of the first log that had this index and term. If there was none, records this
   * one, and returns undefined.
   */
  chainFirstSeen(
    previous: number,
    entry: Entry,
    chain: number,
    by: NodeId = 0,
  ): number | undefined {
    const { index, term } = entry;
    if (this.entry[index]?.term === term) return this.chain[index];
    if (index >= this.entry.length) {
      this.entry[index] = entry;
      this.previous[index] = previous;
      this.chain[index] = chain;
      this.by[index] = by;
      return undefined;
    }
    const position = positionName(index, term);
    const known = this.others.get(position);
    if (known === undefined) this.others.set(position, { entry, previous, chain, by });
    return known?.chain;
  }

  at(index: LogIndex, term: Term): FirstSeenEntry | undefined {
    const entry = this.entry[index];
    if (entry?.term !== term) return this.others.get(positionName(index, term));
    return { entry, previous: this.previous[index], chain: this.chain[index], by: this.by[index] };
  }

  /** The last entry of the log that has the hash `chain` at `index`. Slow, and only for reports. */
  withChain(index: LogIndex, chain: number): FirstSeenEntry | undefined {
    const first = this.at(index, this.entry[index]?.term ?? -1);
    if (first?.chain === chain) return first;
    return this.others.values().find((one) => one.entry.index === index && one.chain === chain);
  }

  /** Whether any log has had an entry at `index` whose term satisfies `fits`. Slow. */
  hasTermAt(index: LogIndex, fits: (term: Term) => boolean): boolean {
    const others = [...this.others.values()].map(({ entry }) => entry);
    return [this.entry[index], ...others].some((one) => one?.index === index && fits(one.term));
  }

  /** Forgets the entry with this index and term, so that another entry may reuse them. */
  forget(index: LogIndex, term: Term): void {
    if (this.entry[index]?.term === term) this.entry[index] = undefined;
    else this.others.delete(positionName(index, term));
  }

  copy(): SeenEntries {
    return Object.assign(new SeenEntries(), {
      entry: this.entry.slice(),
      previous: this.previous.slice(),
      chain: this.chain.slice(),
      by: this.by.slice(),
      others: new Map(this.others),
    });
  }
}

/**
 * Extends a log's chained hash by one entry. The built-in Raft's checksums are under test, so they are not
 * used.
 */
export function chainedHashAfter(previous: number, entry: Entry): number {
  let sum = foldNumber(previous, entry.term);
  sum = foldNumber(sum, entry.kind === 'command' ? 1 : entry.kind === 'no-op' ? 2 : 3);
  sum = foldText(sum, entry.command);
  if (entry.configuration === null) return sum;
  const { voters, outgoing, learners } = entry.configuration;
  for (const members of [voters, outgoing, learners]) {
    sum = foldNumber(sum, members.length);
    for (const member of members) sum = foldNumber(sum, member);
  }
  return sum;
}
