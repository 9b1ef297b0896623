// A panic can be accepted as a known bug although its message or function differs from the listed
// panic's. It may then be another bug, so reports quote its message.

import { crashFacts, type InexactPanicMatch } from '../../../sim/index.ts';

/**
 * The most panic messages that a report quotes for one known bug. A message that contains a random
 * word would be new in every run.
 */
const QUOTED_PANIC_MESSAGES_MAX = 5;

/**
 * Of the panics that match a known bug only inexactly, keeps each bug's first few whose messages
 * differ in more than numbers. `index` is the number of the random run that panicked.
 */
export function distinctInexactPanics<One extends InexactPanicMatch & { readonly index?: number }>(
  all: readonly One[],
): One[] {
  const kept: One[] = [];
  const wordsOf = ({ message }: One): string => crashFacts(message).join();
  for (const one of all.toSorted((a, b) => a.entry - b.entry || (a.index ?? 0) - (b.index ?? 0))) {
    const earlier = kept.filter(({ entry }) => entry === one.entry).map(wordsOf);
    if (earlier.length < QUOTED_PANIC_MESSAGES_MAX && !earlier.includes(wordsOf(one)))
      kept.push(one);
  }
  return kept;
}
