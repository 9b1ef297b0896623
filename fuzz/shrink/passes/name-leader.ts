// Names the leader by its role. A test that elects a certain node only to affect that node gets
// shorter, and depends on no draw, if the test waits for any leader.

import { tokensIn } from '../../../dsl/index.ts';
import { actionOf, type Line, spliced } from '../../scenario/index.ts';
import type { Pass, Search } from '../search.ts';

/** Longer drafts are left alone, because the pass tries every combination of three lines. */
const LINES_MAX = 10;

/** Waits for a leader and calls it `leader`, where that saves a line. */
export function* nameLeader({ current }: Search): Pass {
  const { lines, language } = current;
  if (lines.length > LINES_MAX) return;
  for (const at of lines.keys()) {
    if (actionOf(lines[at], 'tick', 'tickUntil') === undefined) continue;
    for (const [place, line] of lines.entries()) {
      const named = place > at ? language(withLeaderNamed(line)) : null;
      if (named === null || named.text === line.text) continue;
      const renamed = spliced(spliced(current, at, 1, 'tick until one leader'), place, 1, named);
      for (const removed of lines.keys())
        if (removed !== at && removed !== place && (yield spliced(renamed, removed, 1))) return;
    }
  }
}

/** `crash leader` for `crash 2`. A line keeps its text unless a number follows the verb. */
function withLeaderNamed({ text }: Line): string {
  const subject = tokensIn(text).at(1)?.image ?? 'leader';
  return Number(subject) >= 0 ? text.replace(subject, 'leader') : text;
}
