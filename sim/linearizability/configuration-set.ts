// The visited set of the linearizability search. A configuration here is Lowe's, not Raft's: the set of
// operations that are already ordered, and the resulting state. The search visits no configuration twice. It
// also skips one that differs from a visited one only by having used up more unknown operations.
// Source: G. Lowe, "Testing for linearizability", section 4 (memoization). Differs: the comparison of unknowns.

/**
 * The capacity of the set in 32-bit words (128 MB). A full set stores nothing new, which only slows the search.
 */
const WORDS_MAX = 1 << 25;

/** The size of a group's header: hash, state, `firstOpen`, `lastWord`, and the offset of its first member. */
const GROUP_WORDS = 5;
/** The size of a group member's header, which is only the offset of the next member. */
const MEMBER_WORDS = 1;

/**
 * The set of operations that the search has already ordered. `firstOpen`, `lastWord` and `hash` summarize
 * `bits`, and must be updated with it: the visited set compares only the words from `firstOpen` to `lastWord`.
 */
export interface LinearizedSet {
  /** One bit for each settled operation, that is, each one whose outcome is known. */
  readonly bits: Int32Array;
  /** One bit for each operation whose outcome is unknown. */
  readonly unknownBits: Int32Array;
  /** The first settled operation that is not ordered yet. */
  firstOpen: number;
  /** The last word of `bits` that is not 0. -1 for none. */
  lastWord: number;
  /** A hash of the ordered settled operations that does not depend on their order. */
  hash: number;
}

/**
 * The visited configurations, as a hash table of groups. The members of a group differ only in the unknown
 * operations that they have used. Groups are compared in full, so a hash collision cannot change a verdict.
 */
export class VisitedLinearizations {
  /** How many group members have been compared so far. The search charges each comparison to its budget. */
  compared = 0;
  private slots = new Int32Array(64);
  private words = new Int32Array(512);
  private end = 1;
  private groups = 0;

  /**
   * Adds a configuration. Returns false if a visited configuration subsumes it: that one has the same settled
   * operations and the same state, and has at least the same unknown operations still available.
   *
   * The visited configuration may directly follow an unknown operation, and then could not continue with a
   * blind write (rule 4 in search.ts). No order is lost by that, because the search already tried the blind
   * write before the unknown operation, when it had more to choose from.
   */
  add(linearized: LinearizedSet, state: number): boolean {
    const hash = mixHashWithState(linearized.hash, state);
    const mask = this.slots.length - 1;
    let slot = hash & mask;
    let group = this.slots[slot];
    while (group !== 0 && !this.isGroup(group, hash, linearized, state)) {
      slot = (slot + 1) & mask;
      group = this.slots[slot];
    }
    if (group !== 0 && this.isCovered(group, linearized.unknownBits)) return false;
    this.keep(group, slot, hash, linearized, state);
    return true;
  }

  /**
   * Whether a configuration belongs to a group. Skips the leading words of `bits`, in which every bit is set.
   */
  private isGroup(group: number, hash: number, linearized: LinearizedSet, state: number): boolean {
    const { words } = this;
    const { bits, firstOpen, lastWord } = linearized;
    if (words[group] !== hash || words[group + 1] !== state) return false;
    if (words[group + 2] !== firstOpen || words[group + 3] !== lastWord) return false;
    let place = group + GROUP_WORDS;
    for (let word = firstOpen >> 5; word <= lastWord; word++) {
      if (words[place++] !== bits[word]) return false;
    }
    return true;
  }

  /** Whether some member of the group has used a subset of the unknown operations in `unknownBits`. */
  private isCovered(group: number, unknownBits: Int32Array): boolean {
    const { words } = this;
    for (let member = words[group + 4]; member !== 0; member = words[member]) {
      this.compared += 1;
      let word = 0;
      while (
        word < unknownBits.length &&
        (words[member + MEMBER_WORDS + word] & ~unknownBits[word]) === 0
      ) {
        word += 1;
      }
      if (word === unknownBits.length) return true;
    }
    return false;
  }

  private keep(
    known: number,
    slot: number,
    hash: number,
    { bits, unknownBits, firstOpen, lastWord }: LinearizedSet,
    state: number,
  ): void {
    const wordsOfGroup = Math.max(0, lastWord - (firstOpen >> 5) + 1);
    const needed = this.end + GROUP_WORDS + wordsOfGroup + MEMBER_WORDS + unknownBits.length;
    if (needed > WORDS_MAX) return;
    if (needed > this.words.length) this.words = grownCopy(this.words, needed);
    const { words } = this;
    let group = known;
    if (group === 0) {
      group = this.end;
      words.set([hash, state, firstOpen, lastWord, 0], group);
      words.set(
        bits.subarray(firstOpen >> 5, (firstOpen >> 5) + wordsOfGroup),
        group + GROUP_WORDS,
      );
      this.end += GROUP_WORDS + wordsOfGroup;
      this.slots[slot] = group;
      this.groups += 1;
    }
    const member = this.end;
    words[member] = words[group + 4];
    words.set(unknownBits, member + MEMBER_WORDS);
    words[group + 4] = member;
    this.end += MEMBER_WORDS + unknownBits.length;
    if (this.groups * 2 > this.slots.length) this.grow();
  }

  /** Doubles the size of the table. */
  private grow(): void {
    const old = this.slots;
    this.slots = new Int32Array(old.length * 2);
    const mask = this.slots.length - 1;
    for (const group of old) {
      if (group === 0) continue;
      let slot = this.words[group] & mask;
      while (this.slots[slot] !== 0) slot = (slot + 1) & mask;
      this.slots[slot] = group;
    }
  }
}

function grownCopy(words: Int32Array, needed: number): Int32Array<ArrayBuffer> {
  const copy = new Int32Array(Math.min(WORDS_MAX, Math.max(needed, words.length * 2)));
  copy.set(words);
  return copy;
}

function mixHashWithState(hash: number, state: number): number {
  let h = Math.imul(hash ^ Math.imul(state + 1, 0x2c1b3c6d), 0x297a2d39);
  h = Math.imul(h ^ (h >>> 15), 0x1b56c4e9);
  return h ^ (h >>> 13);
}
