// Removes lines: those after the failure, then all of a kind, then large chunks, then single lines.

import { type ScenarioLine, spliceLines, verbOf, withLines } from '../../scenario/index.ts';
import type { ShrinkPass, ShrinkSearch } from '../search.ts';
import { isWait, withJoinedWaits } from '../waits.ts';

/** `removeLinesByKind` tries a kind of statement only if it has at least this many lines. */
const KIND_LINES_MIN = 3;
/** The binary search of `removeLinesAfterStall` stops at this many lines, and leaves them to `removeChunks`. */
const STALL_BISECTION_LINES_MIN = 2;

/** Removes the lines after the line that failed. */
export function* removeTail({ reproducer, current }: ShrinkSearch): ShrinkPass {
  const end = (reproducer.hit(current)?.at ?? Infinity) + 1;
  yield end < current.lines.length ? withLines(current, current.lines.slice(0, end)) : null;
}

/**
 * Finds the shortest prefix that still stalls, by binary search. A stall is detected only at the end of the
 * test, but the cluster may have been stuck long before.
 */
export function* removeLinesAfterStall(search: ShrinkSearch): ShrinkPass {
  const { current: draft, reproducer } = search;
  const { lines } = draft;
  if (!search.isLong || !reproducer.isStall) return;
  const at = reproducer.hit(draft)?.at ?? lines.length;
  const before = lines.slice(0, at);
  const last = lines.slice(at);
  let low = 0;
  let high = before.length;
  while (high - low > STALL_BISECTION_LINES_MIN) {
    const middle = (low + high) >> 1;
    if (yield withLines(draft, [...before.slice(0, middle), ...last])) high = middle;
    else low = middle;
  }
}

/**
 * Tries to remove all lines of one kind at once, such as all crashes. A bug needs few of a random run's kinds.
 * Waits stay, so the remaining lines keep their timing.
 */
export function* removeLinesByKind(search: ShrinkSearch): ShrinkPass {
  yield withJoinedWaits(search.current);
  for (const kindOf of [verbOf, ({ action }: ScenarioLine) => action.kind]) {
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
export function* removeChunks(search: ShrinkSearch): ShrinkPass {
  yield* removeLargeChunks(search);
  while (yield* removeChunksOfSize(search, 1)) continue;
}

/** Delta debugging down to pairs of lines. */
export function* removeLargeChunks(search: ShrinkSearch): ShrinkPass {
  for (let size = search.current.lines.length >> 1; size > 1; size >>= 1)
    yield* removeChunksOfSize(search, size);
}

/** Tries once to remove each chunk of `size` lines. Returns whether any was removed. */
export function* removeChunksOfSize(search: ShrinkSearch, size: number): ShrinkPass<boolean> {
  let isShorter = false;
  // Backwards, because late lines often depend on early ones, but hardly ever the other way round.
  for (let end = search.current.lines.length; end > 0; end -= size) {
    const start = Math.max(0, end - size);
    if (yield spliceLines(search.current, start, end - start)) isShorter = true;
  }
  return isShorter;
}
