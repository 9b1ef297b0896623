// Names the leader by its role. A test that elects a certain node only to affect it gets shorter,
// and depends on no draw, when it waits for any leader. Of 44 failed checks, 4 used this pass, and
// without it one of them kept 5 statements instead of 4.

import type { Language, Line } from '../../scenario/language.ts';
import { partsIn } from '../../scenario/parts.ts';
import { verbOf, withLines } from '../../scenario/scenario.ts';
import type { Pass, Search } from '../search.ts';

/** Longer drafts are left alone, because this tries every combination of three lines. */
const LINES_MAX = 10;

/** Waits for a leader and calls it `leader`, where that saves a line. */
export function* nameLeader(search: Search): Pass {
  const { current, language } = search;
  const { lines } = current;
  const [wait] = language.valid(['tick until one leader']);
  if (wait === undefined || lines.length > LINES_MAX) return;
  for (const [at, { statement }] of lines.entries()) {
    if (!['tick', 'tickUntil'].includes(statement.action.kind)) continue;
    for (const [place, line] of lines.entries()) {
      const named = place > at ? withLeaderNamed(line, language) : null;
      if (named === null) continue;
      const renamed = lines.with(at, wait).with(place, named);
      for (const removed of lines.keys()) {
        if (removed === at || removed === place) continue;
        if (yield withLines(current, renamed.toSpliced(removed, 1))) return;
      }
    }
  }
}

/** `crash leader` for `crash 2`. Null unless a number follows the verb. */
function withLeaderNamed(line: Line, language: Language): Line | null {
  const verb = verbOf(line);
  const number = partsIn(line.statement).find((part) => part.kind === 'number');
  if (number === undefined) return null;
  const start = `${verb} ${number.value}`;
  return line.text.startsWith(start)
    ? language.line(line.text.replace(start, `${verb} leader`))
    : null;
}
