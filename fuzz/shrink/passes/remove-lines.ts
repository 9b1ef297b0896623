// Removes lines: those after the failure, then all of a kind, then large chunks, then single lines.

import { type Line, spliced, verbOf, withLines } from '../../scenario/index.ts';
import type { Pass, Search } from '../search.ts';
import { isWait, withJoinedWaits } from '../waits.ts';

/** Fewer lines of one kind are left to `removeChunks`. */
const KIND_LINES_MIN = 3;
/** So few lines after a cluster got stuck are left to `removeChunks` too. */
const AFTERMATH_MIN = 2;

/** Removes the lines after the line that failed. */
export function* removeTail({ reproducer, current }: Search): Pass {
  const end = (reproducer.hit(current)?.at ?? Infinity) + 1;
  yield end < current.lines.length ? withLines(current, current.lines.slice(0, end)) : null;
}

/**
 * A cluster that does not recover may have been stuck long before the last line, and only the end of the test shows the stall. This pass
 * looks for the shortest beginning by halving.
 */
export function* removeAftermath(search: Search): Pass {
  const { current: draft, reproducer } = search;
  const { lines } = draft;
  if (!search.isLong || !reproducer.isStall) return;
  const at = reproducer.hit(draft)?.at ?? lines.length;
  const before = lines.slice(0, at);
  const last = lines.slice(at);
  for (let [low, high] = [0, before.length]; high - low > AFTERMATH_MIN;) {
    const middle = (low + high) >> 1;
    if (yield withLines(draft, [...before.slice(0, middle), ...last])) high = middle;
    else low = middle;
  }
}

/**
 * Removes all requests of clients, all crashes, and so on. A random run has many kinds of lines, a bug needs few of them,
 * and the others keep their times.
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

/** Tries once without each chunk of a size. Returns whether a chunk could go. */
export function* removeEach(search: Search, size: number): Pass<boolean> {
  let isShorter = false;
  // Backwards, because late lines often depend on early ones, but hardly ever the other way round.
  for (let end = search.current.lines.length; end > 0; end -= size) {
    const start = Math.max(0, end - size);
    if (yield spliced(search.current, start, end - start)) isShorter = true;
  }
  return isShorter;
}
