// Finds the few operations that show why a history is not linearizable. It removes only operations
// that could not have made the history linearizable, so no order explains the remaining ones,
// whatever the others did.

import { type Contradiction, findContradiction } from './contradictions.ts';
import { type InitialValueKind, startStatesOf } from './model.ts';
import {
  type HistoryOperation,
  type HistoryValue,
  affectsLinearizability,
  isUpdate,
  valueFound,
  valueWritten,
} from './operation.ts';
import { isRegister, prepareModel } from './prepare.ts';
import { type StepBudget, search } from './search.ts';

/** A counterexample to linearizability: a few operations that no order explains. */
export interface ViolationWindow {
  readonly key: string | null;
  /** The operations of the counterexample, in the order of their calls. */
  readonly operations: readonly HistoryOperation[];
  /**
   * The operation whose return no order can explain. For a register, it is the first such return.
   */
  readonly culprit: HistoryOperation;
  /**
   * The value of the register before these operations: nil at the start of the history, or any
   * value.
   */
  readonly start: 'nil' | 'any';
  /**
   * Values whose writes are omitted from the counterexample, because the violation remains even if these values
   * could have been written at any time.
   */
  readonly free: readonly HistoryValue[];
  /**
   * All other operations on the key that could have written the value that the culprit found. Empty if the
   * counterexample has a `rule`.
   */
  readonly sources: readonly HistoryOperation[];
  /** False if the steps ran out before the search had tried to remove every operation. */
  readonly minimal: boolean;
  /** The rule of lists, versions or revisions that these operations break, as a clause. */
  readonly rule?: string;
}

/**
 * An operation in the counterexample. `shown` is the original. `checked` is what the search gets: if the
 * operation crosses the window's edge, it may have taken effect outside, so its outcome is changed to unknown.
 */
interface WindowOperation {
  readonly shown: HistoryOperation;
  readonly checked: HistoryOperation;
}

/** A candidate counterexample during minimization. */
interface CandidateWindow {
  readonly pieces: readonly WindowOperation[];
  readonly start: InitialValueKind | 'any';
  readonly free: readonly HistoryValue[];
}

/**
 * Finds a small counterexample for a violated key. `all` has the operations on that key, and `culprit` is the
 * one at which the search was stuck.
 */
export function findWindow(
  all: readonly HistoryOperation[],
  culprit: HistoryOperation,
  first: InitialValueKind,
  budget: StepBudget,
): ViolationWindow {
  const plain = findWindowWithoutSearch(all, culprit, first);
  if (plain !== undefined) return plain;
  const { pieces, start } = shortestViolatingSuffix(
    operationsUpToReturn(culprit, all),
    first,
    budget,
  );
  const cut = { pieces, start, free: [] };
  if (isRegister(all)) {
    const small = minimizeWindow(cut, culprit, removableOperations, budget);
    const kept = minimizeWindow(
      withFreeValues(small, culprit, budget),
      culprit,
      removableOperations,
      budget,
    );
    return { ...windowOf(kept, all, culprit), minimal: budget.left > 0 };
  }
  const small = withoutUnobservedOperations(
    minimizeWindow(cut, culprit, readOnlyOperations, budget),
  );
  const { length } = small.pieces;
  const from = start === 'nil' ? ', starting from nil,' : '';
  const rule =
    length === 1
      ? `that is impossible${start === 'nil' ? ' as the first operation on a missing key' : ''}`
      : `no order of these ${length} operations${from} leads to that`;
  return { ...windowOf(small, all, culprit), minimal: budget.left > 0, rule };
}

/** As `findWindow`, but without a search. Undefined if that is not enough to prove a violation. */
export function findWindowWithoutSearch(
  all: readonly HistoryOperation[],
  culprit: HistoryOperation,
  first: InitialValueKind,
): ViolationWindow | undefined {
  const prefix = operationsUpToReturn(culprit, all);
  if (!isRegister(all)) {
    const contradiction = findContradiction(
      prefix.map(({ checked }) => checked),
      culprit,
      first,
    );
    if (contradiction !== undefined) return contradictionWindow(contradiction);
    if (prefix.some(({ shown }) => shown.call.kind === 'append')) return undefined;
  }
  const kept = unwrittenOrStaleValueWindow(prefix, culprit, first);
  return kept && windowOf(kept, all, culprit);
}

/** Whether some suffix of the history up to the culprit's return is not linearizable from any start value. */
export function isViolatedNear(
  all: readonly HistoryOperation[],
  culprit: HistoryOperation,
  budget: StepBudget,
): boolean {
  const prefix = operationsUpToReturn(culprit, all);
  for (let length = 4; length < prefix.length && budget.left > 0; length *= 2) {
    const pieces = suffixFrom(prefix, prefix.length - length);
    if (isViolated({ pieces, start: 'any', free: [] }, budget)) return true;
  }
  return false;
}

/** The window that shows a contradiction. */
export function contradictionWindow({ culprit, other, rule }: Contradiction): ViolationWindow {
  const operations = other === undefined ? [culprit] : [other, culprit];
  operations.sort((a, b) => a.invokedAt - b.invokedAt);
  const start = other === undefined ? 'nil' : 'any';
  return {
    key: culprit.key,
    operations,
    culprit,
    start,
    free: [],
    sources: [],
    minimal: true,
    rule,
  };
}

function windowOf(
  kept: CandidateWindow,
  all: readonly HistoryOperation[],
  culprit: HistoryOperation,
): ViolationWindow {
  const found = valueFound(culprit);
  return {
    key: culprit.key,
    operations: kept.pieces.map(({ shown }) => shown),
    culprit,
    start: kept.start === 'nil' ? 'nil' : 'any',
    free: kept.free,
    sources: all.filter(
      (operation) =>
        operation !== culprit && found !== undefined && valueWritten(operation) === found,
    ),
    minimal: true,
  };
}

/**
 * Recognizes the two violations that need no search:
 *
 * 1. The culprit found a value before any write of that value was called.
 * 2. The culprit found a stale value. Every write of that value returned, then another operation saw or wrote a
 *    different value and returned, and only then was the culprit called. The report shows the last such
 *    operation.
 */
function unwrittenOrStaleValueWindow(
  prefix: readonly WindowOperation[],
  culprit: HistoryOperation,
  first: InitialValueKind,
): CandidateWindow | undefined {
  const found = valueFound(culprit);
  if (found === undefined) return undefined;
  const own = prefix.filter(({ shown }) => shown === culprit);
  const sources = prefix.filter(
    ({ shown, checked }) => shown !== culprit && valueWritten(checked) === found,
  );
  if (first === 'nil' && sources.length === 0 && found !== null)
    return { pieces: own, start: 'nil', free: [] };
  let lastSourceReturn = Number.NEGATIVE_INFINITY;
  for (const { checked } of sources) {
    if (checked.outcome === 'unknown') return undefined;
    lastSourceReturn = Math.max(lastSourceReturn, checked.returnedAt);
  }
  const between = prefix.findLast(({ shown, checked }) => {
    const left = valueWritten(checked);
    const seen = left === undefined ? valueFound(checked) : left;
    if (checked.outcome !== 'ok' || seen === undefined || seen === found) return false;
    return lastSourceReturn < shown.invokedAt && shown.returnedAt < culprit.invokedAt;
  });
  return between && { pieces: [between, ...own], start: 'any', free: [] };
}

/**
 * The history up to a return, in the order of calls. Operations that had not returned by then may
 * or may not have taken effect.
 */
function operationsUpToReturn(
  culprit: HistoryOperation,
  all: readonly HistoryOperation[],
): WindowOperation[] {
  const end = culprit.returnedAt;
  const byCall = all
    .filter((shown) => affectsLinearizability(shown) && shown.invokedAt <= end)
    .sort((a, b) => a.invokedAt - b.invokedAt);
  const own = byCall.indexOf(culprit);
  return byCall.flatMap((shown, offset): WindowOperation[] => {
    // Returns at the same time are in the order of their calls, as in the search.
    const isOpen = shown.returnedAt > end || (shown.returnedAt === end && offset > own);
    const checked = isOpen ? asUnknownUpdate(shown) : shown;
    return checked === undefined ? [] : [{ shown, checked }];
  });
}

/**
 * The update with its outcome changed to unknown, as it may have taken effect outside the window. Undefined for
 * a read.
 */
function asUnknownUpdate(operation: HistoryOperation): HistoryOperation | undefined {
  if (operation.outcome === 'unknown') return operation;
  if (!isUpdate(operation)) return undefined;
  return { ...operation, outcome: 'unknown' };
}

/** The shortest suffix of `prefix` that is not linearizable from any start value, or else all of `prefix`. */
function shortestViolatingSuffix(
  prefix: readonly WindowOperation[],
  first: InitialValueKind,
  budget: StepBudget,
): Pick<CandidateWindow, 'pieces' | 'start'> {
  const cutAt = (length: number): readonly WindowOperation[] =>
    suffixFrom(prefix, prefix.length - length);
  const isLongEnough = (length: number): boolean =>
    isViolated({ pieces: cutAt(length), start: 'any', free: [] }, budget);
  let length = 1;
  while (length < prefix.length && !isLongEnough(length)) length *= 2;
  if (length >= prefix.length) {
    length = prefix.length;
    if (!isLongEnough(length)) return { pieces: prefix, start: first };
  }
  let tooShort = length >> 1;
  while (length - tooShort > 1) {
    const middle = (tooShort + length) >> 1;
    if (isLongEnough(middle)) length = middle;
    else tooShort = middle;
  }
  return { pieces: cutAt(length), start: 'any' };
}

/** The operations from one call on, and earlier ones that may still take effect after that call. */
function suffixFrom(
  prefix: readonly WindowOperation[],
  offset: number,
): readonly WindowOperation[] {
  const begin = prefix[offset].shown.invokedAt;
  const reaching = prefix.slice(0, offset).flatMap(({ shown, checked }): WindowOperation[] => {
    if (checked.outcome !== 'unknown' && checked.returnedAt < begin) return [];
    const open = asUnknownUpdate(checked);
    return open === undefined ? [] : [{ shown, checked: open }];
  });
  return [...reaching, ...prefix.slice(offset)];
}

/** Whether the candidate is proved not to be linearizable. False if the budget runs out first. */
function isViolated({ pieces, start, free }: CandidateWindow, budget: StepBudget): boolean {
  const freeWrites = free.flatMap((value) => anytimeWritesOf(value, pieces));
  const { checked, model } = prepareModel([...freeWrites, ...pieces.map((piece) => piece.checked)]);
  const starts = start === 'any' ? model.anyStart() : startStatesOf(model, start);
  return search(checked, model, starts, budget).verdict === 'violated';
}

/**
 * Writes of a value that can take effect at any time: one for each operation that could read it.
 */
function anytimeWritesOf(
  value: HistoryValue,
  pieces: readonly WindowOperation[],
): HistoryOperation[] {
  const looking = pieces.filter(
    ({ checked }) => valueFound(checked) === value || checked.outcome === 'mismatch',
  );
  return looking.map(({ checked }) => ({
    ...checked,
    call: { kind: 'write', value },
    outcome: 'unknown',
    result: null,
    invokedAt: Number.MIN_SAFE_INTEGER,
    returnedAt: Number.POSITIVE_INFINITY,
  }));
}

/** Tries to remove operations, first many at once and then fewer, starting with the earliest. */
function minimizeWindow(
  all: CandidateWindow,
  culprit: HistoryOperation,
  choose: typeof removableOperations,
  budget: StepBudget,
): CandidateWindow {
  let kept = all;
  let size = all.pieces.length;
  for (;;) {
    const before = kept.pieces.length;
    for (let from = 0; from < kept.pieces.length && budget.left > 0;) {
      const chunk = kept.pieces.slice(from, from + size).filter(({ shown }) => shown !== culprit);
      const needless = choose(new Set(chunk), kept);
      const rest =
        needless.size === 0
          ? kept
          : { ...kept, pieces: kept.pieces.filter((piece) => !needless.has(piece)) };
      if (rest !== kept && isViolated(rest, budget)) kept = rest;
      else from += size;
    }
    if (budget.left <= 0 || (size === 1 && kept.pieces.length === before)) return kept;
    size = Math.max(1, size >> 1);
  }
}

/**
 * The operations of a chunk that can be removed without creating a violation: reads, and writes whose value no
 * remaining operation observes. A valid order stays valid without them, so a violation in the rest is a real
 * one.
 */
function removableOperations(
  chunk: ReadonlySet<WindowOperation>,
  { pieces, free }: CandidateWindow,
): ReadonlySet<WindowOperation> {
  const removed = new Set(chunk);
  for (;;) {
    const staying = pieces.filter((piece) => !removed.has(piece));
    const found = new Set<HistoryValue | undefined>(
      staying.map(({ checked }) => valueFound(checked)),
    );
    // A cas that found another value may have found any.
    const findsAny = staying.some(({ checked }) => checked.outcome === 'mismatch');
    const needed = [...removed].filter(({ checked }) => {
      const left = valueWritten(checked);
      return left !== undefined && !free.includes(left) && (findsAny || found.has(left));
    });
    if (needed.length === 0) return removed;
    needed.forEach((piece) => removed.delete(piece));
  }
}

/**
 * The read-only operations of a chunk. With lists or versions only these can be removed, since every update
 * shows.
 */
function readOnlyOperations(chunk: ReadonlySet<WindowOperation>): ReadonlySet<WindowOperation> {
  return new Set([...chunk].filter(({ checked }) => !isUpdate(checked)));
}

/** Removes the unknown operations whose effect no other operation can have observed. */
function withoutUnobservedOperations(rest: CandidateWindow): CandidateWindow {
  const kept = new Set(prepareModel(rest.pieces.map(({ checked }) => checked)).checked);
  return { ...rest, pieces: rest.pieces.filter(({ checked }) => kept.has(checked)) };
}

/** Drops each write for which the violation remains even if its value could have been written at any time. */
function withFreeValues(
  all: CandidateWindow,
  culprit: HistoryOperation,
  budget: StepBudget,
): CandidateWindow {
  let kept = all;
  for (const piece of all.pieces) {
    const left = valueWritten(piece.checked);
    if (left === undefined || piece.shown === culprit || budget.left <= 0) continue;
    const rest: CandidateWindow = {
      start: kept.start,
      pieces: kept.pieces.filter((other) => other !== piece),
      free: kept.free.includes(left) ? kept.free : [...kept.free, left],
    };
    if (isViolated(rest, budget)) kept = rest;
  }
  return kept;
}
