// Searches for an order of the operations. It removes them from the history one by one, each before
// the first remaining return. If it reaches a return whose operation did not fit, it goes back and
// tries another order. Source: J. Wing and C. Gong, "Testing and verifying concurrent objects"; G.
// Lowe, "Testing for linearizability".
//
// An operation is settled if its outcome is known. An unknown operation, like Jepsen's `:info`, may take effect
// at any time after its call, or never.
//
// Five rules skip choices that cannot change the result, because every order that breaks a rule can
// be turned into one that follows it:
//   1. An operation that only reads and keeps the state is taken at once and never put back.
//   2. An unknown operation is taken only if it changes the state.
//   3. Of several unknown operations with the same effect, the one called first is taken first.
//   4. The operation after an unknown one must depend on the state. Otherwise, the unknown one
//      could be left out.
//   5. Unknown operations lead up to a settled one, so they never take the version past all those
//      that can come next. If no delete is left, they never take it past the next one to return.

import { VisitedLinearizations, type LinearizedSet } from './configuration-set.ts';
import { CallReturnList, HEAD } from './entry-list.ts';
import { type PreparedModel, REJECTED, OPERATION_ROLE } from './model.ts';
import type { HistoryOperation } from './operation.ts';

/** The result of a linearizability search. `unknown`: the budget of steps ran out. */
export type Verdict = 'linearizable' | 'violated' | 'unknown';

/**
 * The remaining steps. A step is one operation tried at one place, or one comparison with a visited
 * configuration.
 */
export interface StepBudget {
  left: number;
}

/** What the search found. */
export interface SearchResult {
  readonly verdict: Verdict;
  /**
   * The position of the operation whose return none of the orders tried explains. -1 if there is an order. The
   * history is linearizable up to just before this return.
   */
  readonly stuckAt: number;
  /** Whether unlikely choices were skipped, so that `violated` proves nothing. */
  readonly hasSkipped: boolean;
}

/** Searches for an order of the operations that the model accepts from one of the given states. */
export function search(
  operations: readonly HistoryOperation[],
  model: PreparedModel,
  starts: readonly number[],
  budget: StepBudget,
): SearchResult {
  return new Search(operations, model, budget).run(starts);
}

/**
 * Like `search`, but skips the choices that the model finds unlikely. When the search has been stuck at one
 * return for a while, it calls `givesUp`, and stops if that has proved the return impossible.
 */
export function searchLikelyOrders(
  operations: readonly HistoryOperation[],
  model: PreparedModel,
  starts: readonly number[],
  budget: StepBudget,
  givesUp: StuckReturnTest,
): SearchResult {
  return new Search(operations, model, budget, givesUp).run(starts);
}

type StuckReturnTest = (stuckAt: number) => boolean;

/** The cursor at the start of a new level of the search, where read-only operations are tried first. */
const LEVEL_START = -1;

/**
 * The backtracking search, with an explicit stack. For each level below `depth`, `taken` and the `…Before`
 * arrays hold what is needed to undo that level. An ordered settled operation is both removed from `list` and
 * marked in `linearized`; an ordered unknown operation is only marked.
 */
class Search {
  private readonly operations: readonly HistoryOperation[];
  /** The deletes with an unknown outcome, as indexes into `list.unknown`. */
  private readonly unknownDeletes: readonly number[];
  private readonly model: PreparedModel;
  private readonly budget: StepBudget;
  /** Set only in the heuristic search: see `searchLikelyOrders`. */
  private readonly givesUp: StuckReturnTest | undefined;
  private readonly list: CallReturnList;
  private readonly seen = new VisitedLinearizations();
  private readonly linearized: LinearizedSet;
  /**
   * For each unknown operation, the offset of the one that must be taken before it. -1 for none.
   */
  private readonly equalBefore: Int32Array;
  /** The number of settled operations that are not ordered yet. */
  private remaining: number;
  private hasSkipped = false;
  private state = 0;
  /** 1 if the last operation taken was unknown. */
  private afterUnknown = 0;
  private firstReturn = 0;
  private furthestReturn = 0;
  /** When the remaining budget falls below this value, the search asks `givesUp` about the furthest return. */
  private askAt = Number.NEGATIVE_INFINITY;

  /**
   * The operation taken at each level: its call's entry, or a number above all entries for an
   * unknown one.
   */
  private readonly taken: Int32Array;
  private readonly stateBefore: Int32Array;
  private readonly lastWordBefore: Int32Array;
  private readonly flagsBefore: Uint8Array;
  private depth = 0;

  constructor(
    operations: readonly HistoryOperation[],
    model: PreparedModel,
    budget: StepBudget,
    givesUp?: StuckReturnTest,
  ) {
    this.givesUp = givesUp;
    this.model = model;
    this.budget = budget;
    this.list = new CallReturnList(operations);
    const { settled, unknown } = this.list;
    this.operations = operations;
    this.unknownDeletes = [...unknown.keys()].filter(
      (offset) => operations[unknown[offset]].call.kind === 'delete',
    );
    this.remaining = settled.length;
    this.linearized = {
      bits: new Int32Array((settled.length >> 5) + 1),
      unknownBits: new Int32Array((unknown.length + 31) >> 5),
      firstOpen: 0,
      lastWord: -1,
      hash: 0,
    };
    this.equalBefore = previousWithSameEffect(unknown, model.effects);
    this.taken = new Int32Array(operations.length);
    this.stateBefore = new Int32Array(operations.length);
    this.lastWordBefore = new Int32Array(operations.length);
    this.flagsBefore = new Uint8Array(operations.length);
  }

  run(starts: readonly number[]): SearchResult {
    let verdict: Verdict = 'violated';
    for (const start of starts) {
      this.state = start;
      verdict = this.runFromHere();
      if (verdict === 'linearizable') return { verdict, stuckAt: -1, hasSkipped: this.hasSkipped };
      if (verdict === 'unknown') break;
    }
    const { owner, settled } = this.list;
    return { verdict, stuckAt: settled[owner[this.furthestReturn]], hasSkipped: this.hasSkipped };
  }

  private runFromHere(): Verdict {
    const { owner, settled } = this.list;
    let cursor = LEVEL_START;
    for (;;) {
      if (this.remaining === 0) return 'linearizable';
      if (this.budget.left <= 0) return 'unknown';
      if (this.advance(cursor)) {
        cursor = LEVEL_START;
        continue;
      }
      if (this.budget.left < this.askAt) {
        this.askAt = Number.NEGATIVE_INFINITY;
        if (this.givesUp?.(settled[owner[this.furthestReturn]]) === true) return 'violated';
      }
      cursor = this.goBack();
      if (cursor === LEVEL_START) return 'violated';
    }
  }

  /** Takes the next operation that fits. Returns false if there is none. */
  private advance(cursor: number): boolean {
    const { list } = this;
    const unknownsFrom = list.next.length;
    if (cursor === LEVEL_START && this.takeObserver()) return true;
    let entry = cursor === LEVEL_START ? list.next[HEAD] : cursor;
    if (entry < unknownsFrom) {
      for (; list.returnOf[entry] !== 0; entry = list.next[entry]) {
        if (this.takeSettled(entry)) return true;
      }
      this.firstReturn = entry;
      if (entry > this.furthestReturn) {
        this.furthestReturn = entry;
        // Calling `givesUp` costs about one step per operation, so first search on for that many steps.
        this.askAt = this.budget.left - this.taken.length;
      }
      entry = unknownsFrom;
    }
    for (let offset = entry - unknownsFrom; offset < list.unknown.length; offset++) {
      if (list.calledAfter[offset] >= this.firstReturn) return false;
      if (this.takeUnknown(offset)) return true;
    }
    return false;
  }

  /**
   * Orders a read-only operation that fits the current state, without leaving a choice to come back to (rule
   * 1).
   */
  private takeObserver(): boolean {
    const { list, model } = this;
    for (let entry = list.next[HEAD]; list.returnOf[entry] !== 0; entry = list.next[entry]) {
      const position = list.settled[list.owner[entry]];
      if (model.roles[position] !== OPERATION_ROLE.observer) continue;
      this.budget.left -= 1;
      if (model.step(this.state, position) !== this.state) continue;
      this.remember(entry, FORCED_STEP_FLAG);
      this.mark(list.owner[entry]);
      list.lift(entry);
      this.remaining -= 1;
      this.afterUnknown = 0;
      return true;
    }
    return false;
  }

  private takeSettled(entry: number): boolean {
    const { list, model } = this;
    const offset = list.owner[entry];
    const position = list.settled[offset];
    // Skip reads that `takeObserver` handles (rule 1), and writes that would hide an unknown operation (rule
    // 4).
    if (model.roles[position] === OPERATION_ROLE.observer && !model.learns) return false;
    if (this.afterUnknown === 1 && model.hides(this.state, position)) return false;
    this.budget.left -= 1;
    const state = model.step(this.state, position);
    if (state === REJECTED || this.isUnlikely(state, position)) return false;
    this.remember(entry, 0);
    this.mark(offset);
    if (!this.isNew(state)) {
      this.depth -= 1;
      this.unmark(offset, this.lastWordBefore[this.depth]);
      return false;
    }
    list.lift(entry);
    this.remaining -= 1;
    this.state = state;
    this.afterUnknown = 0;
    return true;
  }

  private takeUnknown(offset: number): boolean {
    const { list, model, linearized } = this;
    this.budget.left -= 1;
    if (isBitSet(linearized.unknownBits, offset)) return false;
    // An unknown operation must follow earlier ones with the same effect (rule 3), must not hide the previous
    // unknown one (rule 4), and must change the state (rule 2).
    const equal = this.equalBefore[offset];
    if (equal >= 0 && !isBitSet(linearized.unknownBits, equal)) return false;
    const position = list.unknown[offset];
    if (this.afterUnknown === 1 && model.hides(this.state, position)) return false;
    const state = model.step(this.state, position);
    if (state === REJECTED || state === this.state) return false;
    if (this.overshoots(state) || this.isUnlikely(state, position)) return false;
    this.flipUnknown(offset);
    if (!this.isNew(state)) {
      this.flipUnknown(offset);
      return false;
    }
    this.remember(list.next.length + offset, 0);
    this.state = state;
    this.afterUnknown = 1;
    return true;
  }

  private isUnlikely(state: number, position: number): boolean {
    if (this.givesUp === undefined) return false;
    const { list, model } = this;
    let isUnlikely = model.strays(state, position);
    for (let entry = list.next[HEAD]; list.returnOf[entry] !== 0; entry = list.next[entry]) {
      const pending = list.settled[list.owner[entry]];
      isUnlikely ||= pending !== position && model.spoils(this.state, state, pending);
    }
    this.hasSkipped ||= isUnlikely;
    return isUnlikely;
  }

  /**
   * Whether an unknown operation that leads to `state` raises the version too far for the pending operations
   * (rule 5).
   */
  private overshoots(state: number): boolean {
    const { list, model, linearized } = this;
    if (!model.isPast(state, list.settled[list.owner[this.firstReturn]])) return false;
    let canContinue = false;
    for (let entry = list.next[HEAD]; list.returnOf[entry] !== 0; entry = list.next[entry]) {
      const position = list.settled[list.owner[entry]];
      if (this.operations[position].call.kind === 'delete') return false;
      canContinue ||= !model.isPast(state, position);
    }
    return !this.unknownDeletes.some(
      (offset) =>
        list.calledAfter[offset] < this.firstReturn &&
        !isBitSet(linearized.unknownBits, offset) &&
        (canContinue || !model.hides(state, list.unknown[offset])),
    );
  }

  /** Adds the current configuration to the visited set, and returns whether it is new. */
  private isNew(state: number): boolean {
    const { seen } = this;
    const before = seen.compared;
    const isNew = seen.add(this.linearized, state);
    this.budget.left -= seen.compared - before;
    return isNew;
  }

  private remember(taken: number, flags: number): void {
    this.taken[this.depth] = taken;
    this.stateBefore[this.depth] = this.state;
    this.lastWordBefore[this.depth] = this.linearized.lastWord;
    this.flagsBefore[this.depth] = flags | this.afterUnknown;
    this.depth += 1;
  }

  /**
   * Undoes everything up to the last choice. Returns the next option there, or `LEVEL_START` if no choice
   * is left.
   */
  private goBack(): number {
    const { list } = this;
    while (this.depth > 0) {
      this.depth -= 1;
      const { depth } = this;
      const taken = this.taken[depth];
      const flags = this.flagsBefore[depth];
      this.state = this.stateBefore[depth];
      this.afterUnknown = flags & 1;
      if (taken >= list.next.length) {
        this.flipUnknown(taken - list.next.length);
        this.firstReturn = this.findFirstReturn();
        return taken + 1;
      }
      list.unlift(taken);
      this.remaining += 1;
      this.unmark(list.owner[taken], this.lastWordBefore[depth]);
      if ((flags & FORCED_STEP_FLAG) === 0) return list.next[taken];
    }
    return LEVEL_START;
  }

  private findFirstReturn(): number {
    const { list } = this;
    let entry = list.next[HEAD];
    while (list.returnOf[entry] !== 0) entry = list.next[entry];
    return entry;
  }

  private mark(offset: number): void {
    const { linearized } = this;
    const { bits } = linearized;
    const word = offset >> 5;
    bits[word] |= 1 << (offset & 31);
    linearized.hash ^= hashOf(offset);
    if (word > linearized.lastWord) linearized.lastWord = word;
    while (isBitSet(bits, linearized.firstOpen)) linearized.firstOpen += 1;
  }

  private unmark(offset: number, lastWord: number): void {
    const { linearized } = this;
    linearized.bits[offset >> 5] &= ~(1 << (offset & 31));
    linearized.hash ^= hashOf(offset);
    linearized.lastWord = lastWord;
    if (offset < linearized.firstOpen) linearized.firstOpen = offset;
  }

  private flipUnknown(offset: number): void {
    this.linearized.unknownBits[offset >> 5] ^= 1 << (offset & 31);
  }
}

/** Marks a level without a choice in `flagsBefore`. The lowest bit is `afterUnknown`. */
const FORCED_STEP_FLAG = 2;

/**
 * Spreads the number of an operation over 32 bits, so that different sets of operations rarely have
 * the same hash.
 */
function hashOf(offset: number): number {
  let hash = Math.imul(offset ^ 0x5bd1e995, 0x2c1b3c6d);
  hash = Math.imul(hash ^ (hash >>> 12), 0x297a2d39);
  return hash ^ (hash >>> 15);
}

function isBitSet(bits: Int32Array, offset: number): boolean {
  return ((bits[offset >> 5] >>> (offset & 31)) & 1) === 1;
}

/** For each unknown operation, the last one before it that has the same effect. -1 for none. */
function previousWithSameEffect(unknown: Int32Array, effects: Int32Array): Int32Array {
  const last = new Map<number, number>();
  return unknown.map((position, offset) => {
    const before = last.get(effects[position]) ?? -1;
    last.set(effects[position], offset);
    return before;
  });
}
