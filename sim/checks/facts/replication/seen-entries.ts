// Every entry that a log has had, by index and term, with the chained hashes before and up to it.

import type { Entry, LogIndex, NodeId, Term } from '../../../../core/index.ts';
import { positionName } from '../../../common/endpoint.ts';
import { foldNumber, foldText } from '../../../common/determinism/hash.ts';

/** An entry in the first log that had its position. */
export interface Seen {
  readonly entry: Entry;
  readonly previous: number;
  readonly chain: number;
  /** Whose log that was. */
  readonly by: NodeId;
}

export class SeenEntries {
  /** By index, for the first term there. They are columns, to spare the garbage collector. */
  private entry: (Entry | undefined)[] = [];
  private previous: number[] = [];
  private chain: number[] = [];
  private by: NodeId[] = [];
  /** By position: entries at an index that had one of another term before. */
  private others = new Map<string, Seen>();

  /** The chained hash of a log that ends with `entry`. Nodes share entries and hashes. */
  chainOf(previous: number, entry: Entry): number {
    return this.sharedChain(previous, entry) ?? chainAfter(previous, entry);
  }

  /** The same, if the first log with an entry at this index had this very entry and the same start. */
  sharedChain(previous: number, entry: Entry): number | undefined {
    const { index } = entry;
    const isShared = this.entry[index] === entry && this.previous[index] === previous;
    return isShared ? this.chain[index] : undefined;
  }

  /** The hash of the first log that had an entry at this position; undefined when this is it. */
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

  at(index: LogIndex, term: Term): Seen | undefined {
    const entry = this.entry[index];
    if (entry?.term !== term) return this.others.get(positionName(index, term));
    return { entry, previous: this.previous[index], chain: this.chain[index], by: this.by[index] };
  }

  /** The last entry of the log that has the hash `chain` at `index`. Slow, and only for reports. */
  withChain(index: LogIndex, chain: number): Seen | undefined {
    const first = this.at(index, this.entry[index]?.term ?? -1);
    if (first?.chain === chain) return first;
    return [...this.others.values()].find(
      (one) => one.entry.index === index && one.chain === chain,
    );
  }

  /** Whether a log has had an entry at `index` whose term fits. Slow. */
  hasTermAt(index: LogIndex, fits: (term: Term) => boolean): boolean {
    const others = [...this.others.values()].map(({ entry }) => entry);
    return [this.entry[index], ...others].some((one) => one?.index === index && fits(one.term));
  }

  /** Frees a position for another entry. */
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

/** The chained hash of a log that ends with `entry`; the core's own checksums are under test. */
export function chainAfter(previous: number, entry: Entry): number {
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
