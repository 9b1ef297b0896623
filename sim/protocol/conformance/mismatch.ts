// The assertions of conformance checks, and the errors that they throw.

import type { Members } from '../messages.ts';

/**
 * A suggested value for a field of the answer to `hello`. `value` is undefined if the field should be left
 * out.
 */
export interface Correction {
  readonly part: 'fixed' | 'contract';
  readonly field: string;
  readonly value: unknown;
  /** A bug that causes the same behaviour, and that declaring this value would hide. */
  readonly lookalike: string;
}

/** Thrown when a conformance check fails. The message says what the adapter did instead of what is required. */
export class Mismatch extends Error {
  /** What to change in the answer to `hello`, or what to look for. */
  readonly advice: string | undefined;
  readonly correction: Correction | undefined;

  constructor(answered: string, advice?: string, correction?: Correction) {
    super(answered);
    this.advice = advice;
    this.correction = correction;
  }
}

/**
 * Thrown when a shared setup step fails, such as an election. Only the first such check fails; later ones are
 * skipped.
 */
export class StepNotReached extends Mismatch {
  /** The setup step as a noun phrase, such as "an election". */
  readonly step: string;

  constructor(step: string, answered: string, advice?: string) {
    super(answered, advice);
    this.step = step;
  }
}

/** The adapter's own code has failed, so the check says nothing about the library. */
export class AdapterCodeFailed extends Mismatch {}

/** The library has broken a rule. That fails a check only if it would fail a run. */
export class RuleBroken extends Mismatch {
  readonly rule: string;

  constructor(rule: string, answered: string, advice?: string) {
    super(answered, advice);
    this.rule = rule;
  }
}

export function ensureRule(rule: string, isKept: boolean, answered: string, advice?: string): void {
  if (!isKept) throw new RuleBroken(rule, answered, advice);
}

export function ensure(isSo: boolean, answered: string, advice?: string): asserts isSo {
  if (!isSo) throw new Mismatch(answered, advice);
}

/** Whether two configurations are equal, ignoring order. A missing list counts as empty. */
export function sameMembers(one: Members, other: Members): boolean {
  const lists = ({ voters, outgoing = [], learners = [] }: Members): number[][] =>
    [voters, outgoing, learners].map((ids) => ids.toSorted((a, b) => a - b));
  return isSameJson(lists(one), lists(other));
}

export function isSameJson(one: unknown, other: unknown): boolean {
  return toSortedJson(one) === toSortedJson(other);
}

/** Formats a value as JSON with sorted keys, for comparisons and error messages. */
export function toSortedJson(value: unknown): string {
  return JSON.stringify(value, (_, part: unknown) => sortObjectKeys(part)) ?? 'nothing';
}

function sortObjectKeys(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}
