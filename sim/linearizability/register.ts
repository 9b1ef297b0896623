// A register with read, write, delete and compare-and-set, which starts as nil. Its values become
// small integers once, before the search. Source: Herlihy and Wing, "Linearizability", section 2.1.

import { type PreparedModel, REJECTED, OPERATION_ROLE } from './model.ts';
import {
  type HistoryOperation,
  type HistoryValue,
  valueWritten,
  valuesObserved,
} from './operation.ts';

const READ = 0;
const WRITE = 1;
const CAS = 2;
const MISMATCH = 3;

/** Numbers the values in the order in which they appear. 0 is nil. */
class ValueCodes {
  private readonly codes = new Map<HistoryValue, number>([[null, 0]]);

  of(value: HistoryValue): number {
    return this.codes.getOrInsert(value, this.codes.size);
  }

  get count(): number {
    return this.codes.size;
  }
}

/** Prepares the model for a list of operations without appends or versions. */
export function registerModel(operations: readonly HistoryOperation[]): PreparedModel {
  const codes = new ValueCodes();
  const kinds = new Uint8Array(operations.length);
  const wanted = new Int32Array(operations.length);
  const written = new Int32Array(operations.length);
  operations.forEach(({ call, outcome, result }, position) => {
    if (call.kind === 'read') {
      kinds[position] = READ;
      wanted[position] = codes.of(result);
    } else if (call.kind !== 'cas') {
      kinds[position] = WRITE;
      written[position] = codes.of(call.kind === 'write' ? call.value : null);
    } else {
      kinds[position] = outcome === 'mismatch' ? MISMATCH : CAS;
      wanted[position] = codes.of(call.from);
      written[position] = codes.of(call.to);
    }
  });
  const anyStart = (): readonly number[] => {
    const finds = wanted.map((code, position) => (requiresExactValue(kinds[position]) ? code : -1));
    return distinctStarts(operations, finds, codes.count);
  };
  return {
    initial: 0,
    learns: false,
    roles: kinds.map((kind, position) => roleOf(kind, wanted[position] === written[position])),
    hides: (_, position) => kinds[position] === WRITE,
    spoils: () => false,
    strays: () => false,
    isPast: () => false,
    anyStart,
    everyStart: anyStart,
    effects: effectIdsOf(kinds, wanted, written),
    step: (state, position) => {
      switch (kinds[position]) {
        case READ:
          return state === wanted[position] ? state : REJECTED;
        case WRITE:
          return written[position];
        case CAS:
          return state === wanted[position] ? written[position] : REJECTED;
        default:
          return state === wanted[position] ? REJECTED : state;
      }
    },
  };
}

function requiresExactValue(kind: number): boolean {
  return kind === READ || kind === CAS;
}

function roleOf(kind: number, changesNothing: boolean): number {
  if (kind === WRITE) return OPERATION_ROLE.blind;
  return kind === CAS && !changesNothing ? OPERATION_ROLE.conditional : OPERATION_ROLE.observer;
}

function effectIdsOf(kinds: Uint8Array, wanted: Int32Array, written: Int32Array): Int32Array {
  const numbers = new Map<string, number>();
  return new Int32Array(kinds.length).map((_, position) => {
    const name = `${kinds[position]} ${wanted[position]} ${written[position]}`;
    const number = numbers.get(name) ?? numbers.size;
    numbers.set(name, number);
    return number;
  });
}

/**
 * Removes unknown operations whose value no other operation looks for: if one took effect, the next
 * write hid it. A cas that found another value may have found any, so if there is one, all
 * operations stay.
 */
export function withoutUnobservedUnknowns(
  operations: readonly HistoryOperation[],
): readonly HistoryOperation[] {
  if (operations.some(({ outcome }) => outcome === 'mismatch')) return operations;
  let kept = operations;
  for (;;) {
    const lookedFor: Set<HistoryValue | undefined> = valuesObserved(kept);
    const rest = kept.filter(
      (operation) => operation.outcome !== 'unknown' || lookedFor.has(valueWritten(operation)),
    );
    if (rest.length === kept.length) return kept;
    // A removed cas no longer looks for its first value, so more operations may become removable.
    kept = rest;
  }
}

/**
 * The start states that stand for any initial value: each value that a possible first operation needs, and one
 * value that no operation mentions. All other values behave like that last one.
 */
function distinctStarts(
  checked: readonly HistoryOperation[],
  finds: Int32Array,
  unnamed: number,
): readonly number[] {
  let firstReturn = Number.POSITIVE_INFINITY;
  for (const { outcome, returnedAt } of checked) {
    // A cas that found another value may be the first operation, and leave the state to the next
    // one.
    if (outcome === 'ok') firstReturn = Math.min(firstReturn, returnedAt);
  }
  const starts = new Set<number>([unnamed]);
  checked.forEach(({ invokedAt }, position) => {
    if (invokedAt <= firstReturn && finds[position] >= 0) starts.add(finds[position]);
  });
  return [...starts];
}
