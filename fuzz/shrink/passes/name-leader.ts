// Replaces a node's number by `leader`. A test that elects n2 only to crash it gets shorter, and independent
// of the seed, if it waits for any leader and crashes that.

import { tokensIn } from '../../../dsl/index.ts';
import { actionOf, type ScenarioLine, spliceLines } from '../../scenario/index.ts';
import type { ShrinkPass, ShrinkSearch } from '../search.ts';

/** Longer drafts are left alone, because the pass tries every combination of three lines. */
const LINES_MAX = 10;

/** Waits for a leader and calls it `leader`, where that saves a line. */
export function* nameLeader({ current }: ShrinkSearch): ShrinkPass {
  const { lines, language } = current;
  if (lines.length > LINES_MAX) return;
  for (const at of lines.keys()) {
    if (actionOf(lines[at], 'tick', 'tickUntil') === undefined) continue;
    for (const [place, line] of lines.entries()) {
      const named = place > at ? language(withLeaderNamed(line)) : null;
      if (named === null || named.text === line.text) continue;
      const renamed = spliceLines(
        spliceLines(current, at, 1, 'tick until one leader'),
        place,
        1,
        named,
      );
      for (const removed of lines.keys())
        if (removed !== at && removed !== place && (yield spliceLines(renamed, removed, 1))) return;
    }
  }
}

/** Turns `crash 2` into `crash leader`. A line stays unchanged unless a number follows its verb. */
function withLeaderNamed({ text }: ScenarioLine): string {
  const subject = tokensIn(text).at(1)?.image ?? 'leader';
  return Number(subject) >= 0 ? text.replace(subject, 'leader') : text;
}
