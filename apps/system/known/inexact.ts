// A known panic whose message or function is not the listed one may be another bug, so reports quote it.

import { crashFacts, type InexactPanicMatch } from '../../../sim/index.ts';

/** The most messages that are quoted for an entry, because a message with a random word is new in every run. */
const QUOTED_MAX = 5;

/**
 * Keeps each entry's first few messages that differ in more than numbers. `index` is the number of
 * the random run that had the message.
 */
export function distinctInexactMatches<One extends InexactPanicMatch & { readonly index?: number }>(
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
