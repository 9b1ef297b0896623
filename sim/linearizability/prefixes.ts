// Numbers the values of a key that is appended to. Concurrent appends can produce exponentially many
// values, but only the prefixes of values that some operation looks for need to be told apart.

import { type AppendCall, type HistoryValue, itemsOf } from './operation.ts';

/** The id of the value nil. */
export const NIL_VALUE_ID = 0;
/** The id shared by all values that no operation reads or compares with, even after further appends. */
export const UNOBSERVED_VALUE_ID = 1;

/** A value without its closing bracket or quote, so that an append only adds characters. */
export function stemOf(value: HistoryValue): string {
  if (value === null) return '';
  if (value.startsWith('[')) return `[ ${value.slice(1, -1)} `;
  return value.startsWith('"') ? value.slice(0, -1) : value;
}

/** The characters that an append adds to a stem. */
function suffixOf({ value, to }: AppendCall): string {
  return to === 'list' ? `${value} ` : value.slice(1, -1);
}

/** Whether a value's stem may contain what an append added. False means that it certainly does not. */
export function mayContain(stem: string, call: AppendCall): boolean {
  return stem.includes(call.to === 'list' ? ` ${suffixOf(call)}` : suffixOf(call));
}

/** The first `length` characters of the sorted stems from `first` up to, but not including, `end`. */
interface Prefix {
  readonly first: number;
  readonly end: number;
  readonly length: number;
}

/**
 * Gives an integer id to each prefix of the values that operations read or compare with. If reads return only
 * `[1 2 3]`, then nil, `[1]`, `[1 2]` and `[1 2 3]` have their own ids, while `[2]` and `[1 3]` are both
 * `UNOBSERVED_VALUE_ID`. The cost of an append does not depend on the length of the value.
 */
export class ValuePrefixIds {
  /** The stems of the observed values, sorted. None is a prefix of another. */
  private readonly stems: readonly string[];
  private readonly items: ReadonlySet<string>;
  private readonly prefixes: Prefix[];
  private readonly numbers = new Map<number, number>();

  constructor(lookedFor: Iterable<HistoryValue>) {
    const sorted = Array.from(lookedFor, stemOf).sort();
    this.stems = sorted.filter((stem, at) => sorted.at(at + 1)?.slice(0, stem.length) !== stem);
    this.items = new Set(this.stems.flatMap(itemsOf));
    this.prefixes = [
      { first: 0, end: this.stems.length, length: 0 },
      { first: 0, end: 0, length: 0 },
    ];
  }

  /** The id of a value. */
  of(value: HistoryValue): number {
    return this.extended(NIL_VALUE_ID, stemOf(value));
  }

  /** The ids of a value and of all its prefixes, longest first. */
  leadingTo(value: HistoryValue): number[] {
    const isText = value?.startsWith('"') === true;
    const parts = isText ? value.slice(1, -1).match(/\\u.{4}|\\?./gs) : itemsOf(value);
    const numbers = [NIL_VALUE_ID];
    for (const part of parts ?? []) {
      const added = isText ? ({ value: `"${part}"`, to: 'text' } as const) : { value: part };
      numbers.push(
        this.after(numbers.at(-1) ?? NIL_VALUE_ID, { kind: 'append', to: 'list', ...added }),
      );
    }
    return [this.of(value), ...numbers.reverse()];
  }

  /** The id of the value that results from appending to the value with the id `number`. */
  after(number: number, call: AppendCall): number {
    const suffix = suffixOf(call);
    if (number !== NIL_VALUE_ID || suffix === '') return this.extended(number, suffix);
    return this.extended(NIL_VALUE_ID, `${call.to === 'list' ? '[ ' : '"'}${suffix}`);
  }

  /** Whether any observed value may contain what this append adds. */
  mayShow(call: AppendCall): boolean {
    if (call.to === 'list') return this.items.has(call.value);
    return this.stems.some((stem) => mayContain(stem, call));
  }

  /** Whether the value with this id is a proper prefix of an observed value. */
  canGrow(number: number): boolean {
    const { first, end, length } = this.prefixes[number];
    return first < end && this.stems[first].length > length;
  }

  private extended(number: number, suffix: string): number {
    if (suffix === '') return number;
    const prefix = this.prefixes[number];
    const length = prefix.length + suffix.length;
    const first = this.firstWhere(prefix, length, (part) => part >= suffix);
    const end = this.firstWhere(prefix, length, (part) => part > suffix);
    if (first === end) return UNOBSERVED_VALUE_ID;
    const name = length * this.stems.length + first;
    const extended = this.numbers.get(name) ?? this.prefixes.push({ first, end, length }) - 1;
    this.numbers.set(name, extended);
    return extended;
  }

  /** A binary search among the stems with a prefix, by their next characters up to `length`. */
  private firstWhere(prefix: Prefix, length: number, holds: (part: string) => boolean): number {
    let { first, end } = prefix;
    while (first < end) {
      const middle = (first + end) >> 1;
      if (holds(this.stems[middle].slice(prefix.length, length))) end = middle;
      else first = middle + 1;
    }
    return first;
  }
}
