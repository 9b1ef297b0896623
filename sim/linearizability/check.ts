// Checks a history. Keys share only the store's revision, so everything else is checked key by key.
// Source: Herlihy and Wing, "Linearizability", section 3.3 (locality); A. Horn and D. Kroening,
// "Faster linearizability checking via P-compositionality".

import { findRevisionContradiction } from './contradictions.ts';
import { firstUnexplained } from './log-order.ts';
import { type InitialValueKind, OPERATION_ROLE, REJECTED, startStatesOf } from './model.ts';
import { affectsLinearizability, type HistoryOperation } from './operation.ts';
import { isRegister, prepareModel } from './prepare.ts';
import { type StepBudget, search, searchLikelyOrders, type Verdict } from './search.ts';
import {
  contradictionWindow,
  findWindowWithoutSearch,
  findWindow,
  isViolatedNear,
  type ViolationWindow,
} from './window.ts';

/** The default budget of search steps for checking a history. */
export const HISTORY_STEPS_MAX = 10_000_000;

/** The result of checking a history. */
export interface HistoryCheck {
  /** `unknown` if the steps ran out before a violation was found. */
  readonly verdict: Verdict;
  /** The number of operations in the history, including those that are not checked. */
  readonly operations: number;
  /** The number of keys. A history without keys counts as one. */
  readonly keys: number;
  /** The search steps used, not counting those for minimizing the counterexample. */
  readonly steps: number;
  /** The operations that show the violation. Undefined if there is none. */
  readonly window: ViolationWindow | undefined;
}

/**
 * Checks whether some order of the operations explains every response, with each operation taking effect
 * between its call and its return. Failed operations and stale reads are left out. An operation with an unknown
 * outcome may have taken effect at any time after its call, or never.
 *
 * Keys with few operations are checked first, and the check stops at the first violated key. `budget` is the
 * number of search steps for all keys together. Minimizing the counterexample gets the same number again.
 *
 * Source: J. Wing and C. Gong; G. Lowe, "Testing for linearizability". Differs: see search.ts.
 */
export function checkHistory(
  operations: readonly HistoryOperation[],
  budget: number = HISTORY_STEPS_MAX,
): HistoryCheck {
  return checkHistoryFrom('nil', operations, budget);
}

/** Like `checkHistory`, but `first` says whether keys start as nil or with an unknown value. */
export function checkHistoryFrom(
  first: InitialValueKind,
  operations: readonly HistoryOperation[],
  budget: number,
): HistoryCheck {
  return checkKeys(operations, budget, (group, remaining) =>
    checkKey(group, first, remaining, budget),
  );
}

/**
 * Like `checkHistory`, but first tries the order of the updates in `log`, which takes one pass. That order is
 * only a guess: it is verified, and a key that it does not explain is searched.
 */
export function checkHistoryAlongLog(
  operations: readonly HistoryOperation[],
  log: readonly HistoryOperation[],
  budget: number,
): HistoryCheck {
  return checkKeys(operations, budget, (group, remaining) => {
    const suspect = firstUnexplainedByLog(group, log);
    if (suspect === undefined) return 'linearizable';
    const plain = suspect.outcome === 'ok' && findWindowWithoutSearch(group, suspect, 'nil');
    return plain || checkKey(group, 'nil', remaining, budget);
  });
}

/** The first operation on one key that has no place among the updates of a log. */
function firstUnexplainedByLog(
  all: readonly HistoryOperation[],
  log: readonly HistoryOperation[],
): HistoryOperation | undefined {
  const { checked, model } = prepareModel(all.filter(affectsLinearizability));
  const positions = new Map(checked.map((operation, position) => [operation, position]));
  const isObserver = (position: number): boolean =>
    model.roles[position] === OPERATION_ROLE.observer;
  const updates = [...new Set(log)]
    .flatMap((operation) => positions.get(operation) ?? [])
    .filter((position) => !isObserver(position));
  let state = model.initial;
  let next = 0;
  return firstUnexplained(
    checked.filter(({ outcome }) => outcome !== 'unknown'),
    {
      nextInvokedAt: () => (next < updates.length ? checked[updates[next]].invokedAt : undefined),
      advance() {
        const position = updates[next++];
        const after = model.step(state, position);
        if (after === REJECTED) return [];
        state = after;
        return [checked[position]];
      },
      explains(operation) {
        const position = positions.get(operation) ?? -1;
        return isObserver(position) && model.step(state, position) === state;
      },
    },
  );
}

type KeyResult = ViolationWindow | Exclude<Verdict, 'violated'>;

function checkKeys(
  operations: readonly HistoryOperation[],
  budget: number,
  check: (group: readonly HistoryOperation[], remaining: StepBudget) => KeyResult,
): HistoryCheck {
  const groups = groupOperationsByKey(operations);
  const remaining = { left: budget };
  let verdict: Verdict = 'linearizable';
  let window: ViolationWindow | undefined;
  for (const group of groups) {
    const result = check(group, remaining);
    if (result === 'linearizable') continue;
    verdict = result === 'unknown' ? result : 'violated';
    window = result === 'unknown' ? undefined : result;
    break;
  }
  const contradiction = window === undefined ? findRevisionContradiction(operations) : undefined;
  if (contradiction !== undefined) {
    verdict = 'violated';
    window = contradictionWindow(contradiction);
  }
  return {
    verdict,
    operations: operations.length,
    keys: groups.length,
    steps: budget - Math.max(0, remaining.left),
    window,
  };
}

/**
 * Checks the operations on one key. Lists and revisions reveal much of the true order, so for those a fast
 * search first tries only the likely orders. It usually succeeds, or gets stuck near a violation that a few
 * operations prove. Only if neither happens does the full search run.
 */
function checkKey(
  all: readonly HistoryOperation[],
  first: InitialValueKind,
  remaining: StepBudget,
  windowSteps: number,
): KeyResult {
  const { checked, model } = prepareModel(all.filter(affectsLinearizability));
  const starts = startStatesOf(model, first);
  if (!isRegister(checked)) {
    let plain: ViolationWindow | undefined;
    const result = searchLikelyOrders(checked, model, starts, remaining, (stuckAt) => {
      plain = findWindowWithoutSearch(all, checked[stuckAt], first);
      return plain !== undefined;
    });
    if (result.verdict === 'linearizable') return result.verdict;
    for (const suspect of nextReturns(checked, result.stuckAt))
      plain ??= findWindowWithoutSearch(all, suspect, first);
    if (plain !== undefined) return plain;
    const stuck = checked[result.stuckAt];
    const isProven = result.verdict === 'violated' && !result.hasSkipped;
    if (isProven || isViolatedNear(all, stuck, remaining)) {
      return findWindow(all, stuck, first, { left: windowSteps });
    }
  }
  const result = search(checked, model, starts, remaining);
  if (result.verdict !== 'violated') return result.verdict;
  return findWindow(all, checked[result.stuckAt], first, { left: windowSteps });
}

/**
 * The most returns that are tested for a simple violation after the search is stuck. Each costs a pass over the
 * history.
 */
const SUSPECT_RETURNS_MAX = 64;

/**
 * The next successful operations to return, from the one at `position` on: twice as many as are in progress
 * then.
 */
function nextReturns(all: readonly HistoryOperation[], position: number): HistoryOperation[] {
  const now = all[position].returnedAt;
  const later = all.filter(({ outcome, returnedAt }) => outcome === 'ok' && returnedAt >= now);
  const { length } = later.filter(({ invokedAt }) => invokedAt <= now);
  return later
    .sort((a, b) => a.returnedAt - b.returnedAt)
    .slice(0, Math.min(2 * length, SUSPECT_RETURNS_MAX));
}

/**
 * Groups the operations by key. Small groups come first, so that a large one cannot use up the
 * steps before them.
 */
function groupOperationsByKey(operations: readonly HistoryOperation[]): HistoryOperation[][] {
  const plain = operations.filter(({ request }) => request === undefined);
  const groups = Map.groupBy(plain, ({ key }) => key);
  return [...groups.values()].sort((a, b) => a.length - b.length);
}
