// Which known cases accept the findings of a run. One defect can break several rules in a row, and such a chain stays
// within its entry.

import { levelOf } from './checks/catalogue.ts';
import { type Finding, type FindingPattern, matchesFinding, ruleName } from './common/finding.ts';
import type { PropertyId } from './common/properties.ts';

/** Once one of these is violated, nodes disagree about their leader or their log, and Raft promises no timing. */
const CORRUPTING: readonly string[] = [
  'election-safety',
  'elected-by-quorum',
  'leader-completeness',
  'log-matching',
  'committed-never-changes',
] satisfies PropertyId[];

/** Their expectations are bounds on time. */
const TIMED: readonly PropertyId[] = [
  'commit-progress',
  'responsiveness',
  'convergence',
  'no-disruption',
];

/** For each finding of a run, in their order, the patterns that accept it. */
export function acceptorsOf<Pattern extends FindingPattern>(
  patterns: readonly Pattern[],
  findings: readonly Finding[],
): Pattern[][] {
  const acceptors: Pattern[][] = [];
  const hasAccepted = (entry: number | undefined, name: string): boolean =>
    acceptors.some(
      (earlier, at) =>
        earlier.some((one) => one.entry === entry) && ruleName(findings[at]) === name,
    );
  for (const finding of findings) {
    const own = patterns.filter(
      (one) =>
        matchesFinding(one, finding) &&
        (one.version === undefined || one.after.every((name) => hasAccepted(one.entry, name))),
    );
    if (own.length > 0 || !isTimingBound(finding)) acceptors.push(own);
    else acceptors.push([...new Set(acceptors.flat())].filter(isCorrupting));
  }
  return acceptors;
}

function isTimingBound({ property, rule }: Finding): boolean {
  const id = TIMED.find((one) => one === property);
  return id !== undefined && levelOf(id, rule) === 'expectation';
}

/** Whether a case stands for a violation after which the nodes disagree about their leader or their log. */
export function isCorrupting({ version, property }: FindingPattern): boolean {
  return version !== undefined && CORRUPTING.includes(property);
}
