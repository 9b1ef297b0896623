// Removes lines: those after the failure, then large chunks, then single lines.

import { spliced, withLines } from '../draft.ts';
import type { Pass, Search } from '../search.ts';

/** Removes the lines after the one that failed. */
export function* removeTail(search: Search): Pass {
  const { reproducer, current } = search;
  const ending = reproducer.run(current, reproducer.isFailedCheck);
  const isEarly = ending.at + 1 < current.lines.length;
  yield isEarly ? withLines(current, current.lines.slice(0, ending.at + 1)) : null;
}

/** Delta debugging: removes half of the lines, a quarter, and so on, down to single lines. */
export function* removeChunks(search: Search): Pass {
  let size = Math.max(1, search.current.lines.length >> 1);
  for (;;) {
    let isShorter = false;
    // Backwards, because late lines often depend on early ones, but hardly ever the other way
    // round.
    for (let end = search.current.lines.length; end > 0; end -= size) {
      const start = Math.max(0, end - size);
      if (yield spliced(search.current, start, end - start)) isShorter = true;
    }
    if (size > 1) size >>= 1;
    else if (!isShorter) return;
  }
}
