// How a conformance check compares what it gets, and how it ends if that is not what is required.

import type { Members } from '../messages.ts';

/** What a field of the answer to `hello` should be. Undefined if it should be left out. */
export interface Correction {
  readonly part: 'fixed' | 'contract';
  readonly field: string;
  readonly value: unknown;
  /** The bug that this value would hide. */
  readonly lookalike: string;
}

/** Ends a conformance check that does not go as required. The message says what was answered. */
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

/** Ends a check at a step that many checks begin with. Only the first of them fails by it. */
export class StepNotReached extends Mismatch {
  /** Continues "they need …". */
  readonly step: string;

  constructor(step: string, answered: string, advice?: string) {
    super(answered, advice);
    this.step = step;
  }
}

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

/** Compares members in any order. A list that is left out is empty. */
export function sameMembers(one: Members, other: Members): boolean {
  const lists = ({ voters, outgoing = [], learners = [] }: Members): number[][] =>
    [voters, outgoing, learners].map((ids) => ids.toSorted((a, b) => a - b));
  return same(lists(one), lists(other));
}

export function same(one: unknown, other: unknown): boolean {
  return shown(one) === shown(other);
}

/** As JSON with sorted keys, because their order means nothing. */
export function shown(value: unknown): string {
  return JSON.stringify(value, (_, part: unknown) => sorted(part)) ?? 'nothing';
}

function sorted(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}
