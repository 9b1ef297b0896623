// The visited states of a search, in the order of discovery. Each is stored as a fingerprint, a parent and a
// choice.

/**
 * How much of each limit of a scope a path has used. Interned, so that a visited state needs to store only the
 * `id`.
 */
export class ScopeUsage {
  readonly id: number;
  readonly counts: readonly number[];
  /** All usages of this search, indexed by `id`. */
  readonly all: ScopeUsage[];
  private readonly next: ScopeUsage[] = [];

  constructor(counts: readonly number[], all: ScopeUsage[] = []) {
    this.counts = counts;
    this.all = all;
    this.id = all.push(this) - 1;
  }

  /** The usage that has one more of the limit at index `limit`. */
  plus(limit: number): ScopeUsage {
    if (this.next[limit] !== undefined) return this.next[limit];
    const counts = this.counts.with(limit, this.counts[limit] + 1);
    const known = this.all.find((other) => other.counts.join() === counts.join());
    return (this.next[limit] = known ?? new ScopeUsage(counts, this.all));
  }

  isAtMost(other: ScopeUsage): boolean {
    return this === other || this.counts.every((count, at) => count <= other.counts[at]);
  }
}

/** The peak memory per visited state, reached while the table grows. At other times it is 24 to 48 bytes. */
export const STATE_BYTES = 72;

/** Fingerprints in a hash table with open addressing, and a tree of the moves between them. */
export class VisitedStates {
  count = 0;
  /** `count` without the states that were added again because they were reached with more of the scope left. */
  distinct = 0;
  private slots = 1024;
  /**
   * Three integers per slot: both halves of a fingerprint, and the usage's id plus one, which is 0 in a free
   * slot.
   */
  private table = new Int32Array(3 * this.slots);
  /**
   * Two integers per state: its parent, and the choice that led to it. Sized so that `table` grows at a load of
   * 3/4.
   */
  private parentLinks = new Int32Array((2 * this.slots * 3) / 4);

  get bytes(): number {
    return this.table.byteLength + this.parentLinks.byteLength;
  }

  parentOf(state: number): number {
    return this.parentLinks[2 * state];
  }

  choiceOf(state: number): number {
    return this.parentLinks[2 * state + 1];
  }

  /** Adds a state, unless it was reached before with at least as much of the scope left. */
  add(
    { low, high }: { low: number; high: number },
    usage: ScopeUsage,
    parent: number,
    choice: number,
  ): void {
    const { table } = this;
    let isNew = true;
    for (let at = this.firstOf(high); table[at + 2] !== 0; at = this.after(at)) {
      if (table[at] !== low || table[at + 1] !== high) continue;
      if (usage.all[table[at + 2] - 1].isAtMost(usage)) return;
      isNew = false;
    }
    if (isNew) this.distinct += 1;
    this.insert(low, high, usage.id + 1);
    this.parentLinks[2 * this.count] = parent;
    this.parentLinks[2 * this.count + 1] = choice;
    this.count += 1;
    if (2 * this.count === this.parentLinks.length) this.grow();
  }

  private grow(): void {
    const { table, parentLinks } = this;
    this.slots *= 2;
    this.parentLinks = new Int32Array(2 * parentLinks.length);
    this.parentLinks.set(parentLinks);
    this.table = new Int32Array(2 * table.length);
    for (let at = 0; at < table.length; at += 3)
      if (table[at + 2] !== 0) this.insert(table[at], table[at + 1], table[at + 2]);
  }

  private insert(low: number, high: number, usage: number): void {
    let at = this.firstOf(high);
    while (this.table[at + 2] !== 0) at = this.after(at);
    this.table[at] = low;
    this.table[at + 1] = high;
    this.table[at + 2] = usage;
  }

  private firstOf(high: number): number {
    return 3 * (high & (this.slots - 1));
  }

  private after(at: number): number {
    return at + 3 === this.table.length ? 0 : at + 3;
  }
}
