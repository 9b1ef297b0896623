// Removes lines: those after the failure, then all of a kind, then large chunks, then single lines.

import { type Line, spliced, verbOf, withLines } from '../../scenario/index.ts';
import type { Pass, Search } from '../search.ts';
import { isWait, withJoinedWaits } from '../waits.ts';

/** `removeKinds` tries a kind of statement only if it has at least this many lines. */
const KIND_LINES_MIN = 3;
/** The binary search of `removeAftermath` stops at this many lines, and leaves them to `removeChunks`. */
const AFTERMATH_MIN = 2;

/** Removes the lines after the line that failed. */
export function* removeTail({ reproducer, current }: Search): Pass {
  const end = (reproducer.hit(current)?.at ?? Infinity) + 1;
  yield end < current.lines.length ? withLines(current, current.lines.slice(0, end)) : null;
}

/**
 * Finds the shortest prefix that still stalls, by binary search. A stall is detected only at the end of the
 * test, but the cluster may have been stuck long before.
 */
export function* removeAftermath(search: Search): Pass {
  const { current: draft, reproducer } = search;
  const { lines } = draft;
  if (!search.isLong || !reproducer.isStall) return;
  const at = reproducer.hit(draft)?.at ?? lines.length;
  const before = lines.slice(0, at);
  const last = lines.slice(at);
  let low = 0;
  let high = before.length;
  while (high - low > AFTERMATH_MIN) {
    const middle = (low + high) >> 1;
    if (yield withLines(draft, [...before.slice(0, middle), ...last])) high = middle;
    else low = middle;
  }
}

/**
 * Tries to remove all lines of one kind at once, such as all crashes. A bug needs few of a random run's kinds.
 * Waits stay, so the remaining lines keep their timing.
 */
export function* removeKinds(search: Search): Pass {
  yield withJoinedWaits(search.current);
  for (const kindOf of [verbOf, ({ action }: Line) => action.kind]) {
    const counts = new Map<string, number>();
    for (const line of search.current.lines)
      if (!isWait(line)) counts.set(kindOf(line), (counts.get(kindOf(line)) ?? 0) + 1);
    for (const [kind, count] of [...counts].sort(([, one], [, other]) => other - one)) {
      if (count < KIND_LINES_MIN || !search.isLong) break;
      const { current } = search;
      const others = current.lines.filter((line) => isWait(line) || kindOf(line) !== kind);
      yield withJoinedWaits(withLines(current, others));
    }
  }
}

/** Delta debugging: removes half of the lines, a quarter, and so on, down to single lines. */
export function* removeChunks(search: Search): Pass {
  yield* removeLargeChunks(search);
  while (yield* removeEach(search, 1)) continue;
}

/** Delta debugging down to pairs of lines. */
export function* removeLargeChunks(search: Search): Pass {
  for (let size = search.current.lines.length >> 1; size > 1; size >>= 1)
    yield* removeEach(search, size);
}

/** Tries once to remove each chunk of `size` lines. Returns whether any was removed. */
export function* removeEach(search: Search, size: number): Pass<boolean> {
  let isShorter = false;
  // Backwards, because late lines often depend on early ones, but hardly ever the other way round.
  for (let end = search.current.lines.length; end > 0; end -= size) {
    const start = Math.max(0, end - size);
    if (yield spliced(search.current, start, end - start)) isShorter = true;
  }
  return isShorter;
}
