// A known panic whose message or function is not the listed one may be another bug, so reports quote it.

import type { TestResult } from '../../../dsl/index.ts';
import { crashFacts, type Finding, isPanic } from '../../../sim/index.ts';

/** The actual message of a panic, and the index of the entry that has accepted it. */
export interface Inexact {
  readonly entry: number;
  readonly message: string;
}

/** Messages for each entry, because one with a random word is new in every run. */
const QUOTED_MAX = 5;
const LENGTH_MAX = 500;

/** The message of an accepted failure; undefined if one of the cases that accept it has that, apart from numbers. */
export function inexactMessage(
  { failure }: TestResult,
  cases: readonly Finding[],
): string | undefined {
  if (failure?.finding === undefined || !isPanic(failure.finding)) return undefined;
  const { facts, site } = failure.finding;
  const same = cases.filter((one) => one.facts.includes(facts[0]));
  if (same.some((one) => site === undefined || (one.site ?? site) === site)) return undefined;
  const [line] = failure.message.slice(0, LENGTH_MAX).split('\n', 1);
  return same.length === 0 ? line : `${line}, in ${site ?? ''}`;
}

/** The first messages of each entry that differ in more than numbers. `index` is that of a random run. */
export function joinedInexact<One extends Inexact & { readonly index?: number }>(
  all: readonly One[],
): One[] {
  const kept: One[] = [];
  const wordsOf = ({ message }: One): string => crashFacts(message).join();
  for (const one of all.toSorted((a, b) => a.entry - b.entry || (a.index ?? 0) - (b.index ?? 0))) {
    const earlier = kept.filter(({ entry }) => entry === one.entry).map(wordsOf);
    if (earlier.length < QUOTED_MAX && !earlier.includes(wordsOf(one))) kept.push(one);
  }
  return kept;
}
