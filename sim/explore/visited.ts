// The states that a search has reached, in the order in which it did. Only the way to each is kept.

/** How much of each limit of a scope is used. Equal ones are the same object. */
export class Usage {
  readonly id: number;
  readonly counts: readonly number[];
  /** By id, all those of a search. */
  readonly all: Usage[];
  private readonly next: Usage[] = [];

  constructor(counts: readonly number[], all: Usage[] = []) {
    this.counts = counts;
    this.all = all;
    this.id = all.push(this) - 1;
  }

  /** With one more of the limit at a place. */
  plus(limit: number): Usage {
    if (this.next[limit] !== undefined) return this.next[limit];
    const counts = this.counts.with(limit, this.counts[limit] + 1);
    const known = this.all.find((other) => other.counts.join() === counts.join());
    return (this.next[limit] = known ?? new Usage(counts, this.all));
  }

  isAtMost(other: Usage): boolean {
    return this === other || this.counts.every((count, at) => count <= other.counts[at]);
  }
}

/** Bytes that a state takes at most, which is while the table grows. Otherwise it is 24 to 48. */
export const STATE_BYTES = 72;

/** Fingerprints in a hash table with open addressing, and a tree of the moves between them. */
export class Visited {
  count = 0;
  /** The same without the states that were added again, with more of the scope left. */
  distinct = 0;
  private slots = 1024;
  /** By slot: both halves of a fingerprint, and the id of a usage plus one, or 0 if it is free. */
  private table = new Int32Array(3 * this.slots);
  /** By state: its parent, and the choice that leads from there. Full at three in four slots. */
  private ways = new Int32Array((2 * this.slots * 3) / 4);

  get bytes(): number {
    return this.table.byteLength + this.ways.byteLength;
  }

  parentOf(state: number): number {
    return this.ways[2 * state];
  }

  choiceOf(state: number): number {
    return this.ways[2 * state + 1];
  }

  /** Adds a state, unless it was reached before with at least as much of the scope left. */
  add(
    { low, high }: { low: number; high: number },
    usage: Usage,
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
    this.ways[2 * this.count] = parent;
    this.ways[2 * this.count + 1] = choice;
    this.count += 1;
    if (2 * this.count === this.ways.length) this.grow();
  }

  private grow(): void {
    const { table, ways } = this;
    this.slots *= 2;
    this.ways = new Int32Array(2 * ways.length);
    this.ways.set(ways);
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
