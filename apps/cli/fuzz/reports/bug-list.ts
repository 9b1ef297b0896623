// Bugs in one line each: those that share the block of a smaller one, and all of them in the summary.

import {
  counted,
  indented,
  printable,
  shellQuoted,
  type Style,
} from '../../../../sim/view/index.ts';
import { bySeverity } from '../../../system/failures/ranking.ts';
import { labelOf } from './bug-text.ts';
import type { BugReport, FuzzSessionHead } from './report.ts';

const ALSO_MAX = 8;
const LISTED_MAX = 25;

/** For the end of a block. */
export function alsoLines(
  others: readonly BugReport[],
  head: FuzzSessionHead,
  style: Style,
): string[] {
  const label = style.faint('also'.padEnd(8));
  return indented(linesOf(others, ALSO_MAX, head, style).map((line) => `${label}${line}`));
}

export function bugListLines(
  blocks: readonly (readonly BugReport[])[],
  head: FuzzSessionHead,
  style: Style,
): string[] {
  const bugs = blocks.flat().sort((one, other) => bySeverity(one.smallest, other.smallest));
  return ['Bugs, worst first:', ...indented(linesOf(bugs, LISTED_MAX, head, style))];
}

function linesOf(
  bugs: readonly BugReport[],
  most: number,
  { out }: FuzzSessionHead,
  style: Style,
): string[] {
  const shown = bugs.slice(0, most);
  const counts = shown.map(({ runs }) => counted(runs, 'run'));
  const width = Math.max(...counts.map(({ length }) => length));
  const lines = shown.map(({ smallest, known, shrunk, plan }, at) => {
    const file = known ?? shrunk ?? plan;
    const place = file === null ? smallest.ticket : printable(shellQuoted(file));
    return `${counts[at].padEnd(width)}  ${labelOf(smallest)}  ${style.faint(place)}`;
  });
  const more = bugs.length - shown.length;
  return more === 0 ? lines : [...lines, `… ${counted(more, 'more bug')} in ${printable(out)}`];
}
