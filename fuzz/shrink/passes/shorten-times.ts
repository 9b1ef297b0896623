// Makes waits shorter. Absolute times become durations first, so that a wait disappears with the
// lines around it.

import { actionOf, numberIn, rewriteLines, spliceLines, ticksOf } from '../../scenario/index.ts';
import type { ShrinkDraft } from '../draft.ts';
import type { FinishedDraftRun } from '../reproducer.ts';
import type { ShrinkPass, ShrinkSearch } from '../search.ts';
import { waitOf, withJoinedWaits } from '../waits.ts';

/** Durations to try before any others. */
const DURATIONS = [1, 2, 3, 4, 5, 6, 8, 10, 12, 15, 20, 25, 30, 40, 60, 100];
const COARSE_DURATIONS = [1, 5, 20, 100];

/** Replaces `tick to T` by `tick N`. */
export function* makeTimesRelative({ current, reproducer }: ShrinkSearch): ShrinkPass {
  if (!current.lines.some((line) => actionOf(line, 'tickTo'))) return;
  yield { larger: withRelativeTimes(current, reproducer.run(current).starts) };
}

/** Replaces each `tick to T` by the equivalent `tick N`. `starts` has the tick at which each line began. */
export function withRelativeTimes(
  draft: ShrinkDraft,
  starts: FinishedDraftRun['starts'],
): ShrinkDraft {
  return rewriteLines(draft, (line, at) => {
    const time = numberIn(actionOf(line, 'tickTo')?.time);
    return time === undefined || !starts[at] ? line : waitOf(time - starts[at].tick);
  });
}

/** Replaces every wait by a shorter one or by `settle`, then joins waits that follow each other. */
export function* shortenTimes(search: ShrinkSearch): ShrinkPass {
  for (let at = search.current.lines.length - 1; at >= 0; at -= 1) yield* shortenWait(search, at);
  yield withJoinedWaits(search.current);
}

function* shortenWait(search: ShrinkSearch, at: number): ShrinkPass {
  const ticks = ticksOf(search.current.lines[at]);
  if (ticks === undefined) return;
  const { isFrugal } = search.reproducer;
  const durations = isFrugal ? COARSE_DURATIONS : DURATIONS;
  const shorter = durations.filter((duration) => duration < ticks).flatMap(waitOf);
  for (const wait of ['settle', ...shorter]) {
    if (yield spliceLines(search.current, at, 1, wait)) return;
  }
  // On a small budget, stop here. The very shortest wait is also the likeliest to fail only with a lucky seed.
  if (isFrugal) return;
  // A binary search for the shortest duration between the usual durations.
  for (let step = ticks >> 1; step > 0;) {
    const left = (ticksOf(search.current.lines[at]) ?? 0) - step;
    const isShorter = left > 0 && (yield spliceLines(search.current, at, 1, `tick ${left}`));
    if (!isShorter) step >>= 1;
  }
}
