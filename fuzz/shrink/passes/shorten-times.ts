// Makes waits shorter. Absolute times become durations first, so that a wait disappears with the
// lines around it.

import type { Language, Line } from '../../scenario/language.ts';
import { spliced, ticksOf, withLines } from '../../scenario/scenario.ts';
import type { Finished } from '../reproducer.ts';
import type { Pass, Search } from '../search.ts';
import { waitOf, withJoinedWaits } from '../waits.ts';

/** Durations to try before any others. */
const DURATIONS = [1, 2, 3, 4, 5, 6, 8, 10, 12, 15, 20, 25, 30, 40, 60, 100];
const ROUND_DURATIONS = [1, 5, 20, 100];

/** Replaces `tick to T` by `tick N`. */
export function* makeTimesRelative(search: Search): Pass {
  const { lines } = search.current;
  if (lines.every(({ statement }) => statement.action.kind !== 'tickTo')) return;
  const { starts } = search.reproducer.run(search.current);
  yield { larger: withLines(search.current, relativeLines(lines, starts, search.language).flat()) };
}

/** For each line, the lines that say the same without an absolute time. */
export function relativeLines(
  lines: readonly Line[],
  starts: Finished['starts'],
  language: Language,
): (readonly Line[])[] {
  return lines.map((line, at) => {
    const { action } = line.statement;
    const start = starts[at];
    if (action.kind !== 'tickTo' || action.time.kind !== 'number' || !start) return [line];
    return language.valid(waitOf(action.time.value - start.tick));
  });
}

/** Replaces every wait by a shorter one or by `settle`, then joins waits that follow each other. */
export function* shortenTimes(search: Search): Pass {
  for (let at = search.current.lines.length - 1; at >= 0; at -= 1) yield* shortenWait(search, at);
  yield withJoinedWaits(search.current, search.language);
}

function* shortenWait(search: Search, at: number): Pass {
  const ticks = ticksAt(search, at);
  if (ticks === undefined) return;
  const { isFrugal } = search.reproducer;
  const durations = isFrugal ? ROUND_DURATIONS : DURATIONS;
  const shorter = durations.filter((duration) => duration < ticks).flatMap(waitOf);
  for (const wait of search.language.valid(['settle', ...shorter])) {
    if (yield spliced(search.current, at, 1, wait)) return;
  }
  // The very shortest wait is the likeliest to need a lucky seed.
  if (isFrugal) return;
  // A binary search for the shortest duration between those.
  for (let step = ticks >> 1; step > 0;) {
    const left = (ticksAt(search, at) ?? 0) - step;
    const [wait] = left > 0 ? search.language.valid([`tick ${left}`]) : [];
    const isShorter = wait !== undefined && (yield spliced(search.current, at, 1, wait));
    if (!isShorter) step >>= 1;
  }
}

function ticksAt(search: Search, at: number): number | undefined {
  const line = search.current.lines[at];
  return line === undefined ? undefined : ticksOf(line);
}
