// Formats bugs as one line each: for the similar bugs that are listed under a bug's report, and for
// the list of all bugs in the summary.

import { isTimeout } from '../../../../../sim/index.ts';
import { counted, indented, printable, type Style } from '../../../../../sim/view/index.ts';
import { shellQuoted } from '../../../../command-line/index.ts';
import { bySeverity } from '../../../../bugs/failures/ranking.ts';
import { headlineWithFacts } from './bug-text.ts';
import type { BugReport, FuzzSessionStartInfo } from './report.ts';

const SIMILAR_BUGS_MAX = 8;
const LISTED_BUGS_MAX = 25;

/** The `also` lines at the end of a bug's report, which list similar bugs of the same rule. */
export function similarBugLines(
  others: readonly BugReport[],
  head: FuzzSessionStartInfo,
  style: Style,
): string[] {
  const label = style.faint('also'.padEnd(8));
  return indented(
    oneLinePerBug(others, SIMILAR_BUGS_MAX, head, style).map((line) => `${label}${line}`),
  );
}

export function bugListLines(
  blocks: readonly (readonly BugReport[])[],
  head: FuzzSessionStartInfo,
  style: Style,
): string[] {
  const bugs = blocks
    .flat()
    .filter(({ smallest }) => !isTimeout(smallest))
    .sort((one, other) => bySeverity(one.smallest, other.smallest));
  return ['Bugs, worst first:', ...indented(oneLinePerBug(bugs, LISTED_BUGS_MAX, head, style))];
}

function oneLinePerBug(
  bugs: readonly BugReport[],
  most: number,
  { out }: FuzzSessionStartInfo,
  style: Style,
): string[] {
  const shown = bugs.slice(0, most);
  const counts = shown.map(({ runs }) => counted(runs, 'run'));
  const width = Math.max(...counts.map(({ length }) => length));
  const lines = shown.map(({ smallest, known, shrunk, plan }, at) => {
    const file = known ?? shrunk ?? plan;
    const place = file === null ? smallest.ticket : printable(shellQuoted(file));
    return `${counts[at].padEnd(width)}  ${headlineWithFacts(smallest)}  ${style.faint(place)}`;
  });
  const more = bugs.length - shown.length;
  return more === 0 ? lines : [...lines, `… ${counted(more, 'more bug')} in ${printable(out)}`];
}
