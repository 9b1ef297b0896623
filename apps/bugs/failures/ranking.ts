// The order in which bugs are reported, and which of them are reported together.

import {
  EVIDENCE_KINDS,
  followsInvalidRequest,
  type Level,
  ruleName,
  type Symptom,
} from '../../../sim/index.ts';

const LEVELS_WORST_FIRST: readonly (Level | undefined)[] = [
  'harm',
  'rule',
  'expectation',
  undefined,
];
/** Among user-visible failures, wrong data comes first, then a crash, and then a stall. */
const MILDER_PROPERTIES = ['assertion', 'convergence'];

/** A cause needs at least this many failures to count as common. */
const COMMON_CAUSE_FAILURES_MIN = 3;

/**
 * Whether a cause behind `count` of `total` runs should lead the report. A newly tested library
 * fails for several causes, so a fifth of its runs is enough.
 */
export function isCommonCause(count: number, total: number, raft: 'built-in' | 'library'): boolean {
  return (
    count >= COMMON_CAUSE_FAILURES_MIN &&
    (raft === 'built-in' ? count * 2 > total : count * 5 >= total)
  );
}

/**
 * Groups the bugs for which `nameOf` returns the same name. Each group is sorted worst first, and
 * the groups are sorted by their worst bugs.
 */
export function groupBugsWorstFirst<Bug>(
  bugs: readonly Bug[],
  symptomOf: (bug: Bug) => Symptom,
  nameOf: (bug: Bug) => string,
): Bug[][] {
  const worstFirst = bugs.toSorted((one, other) => bySeverity(symptomOf(one), symptomOf(other)));
  return [...Map.groupBy(worstFirst, nameOf).values()];
}

/** A comparator that sorts the most severe failure first. */
export function bySeverity(one: Symptom, other: Symptom): number {
  const [ours, theirs] = [one, other].map(severityRanksOf);
  return ours.map((rank, at) => rank - theirs[at]).find((difference) => difference !== 0) ?? 0;
}

function severityRanksOf(symptom: Symptom): readonly number[] {
  const { level, evidence = 'outcome', finding } = symptom;
  const property = finding?.property ?? 'convergence';
  return [
    Number(needsInvalidRequest(symptom)),
    LEVELS_WORST_FIRST.indexOf(level),
    EVIDENCE_KINDS.indexOf(evidence),
    MILDER_PROPERTIES.indexOf(property),
  ];
}

/**
 * Whether the bug occurs only after an invalid request, which the application around the library
 * could reject. Such a bug is reported last, and is never grouped with other bugs.
 */
export function needsInvalidRequest({ finding }: Symptom): boolean {
  return finding !== undefined && followsInvalidRequest(finding);
}

/** The options of `cluster of`, such as `leaseReads on`, that a shrunk scenario needs to fail. */
export interface NeededClusterOptions {
  /** The test passes if any one of these options is removed. */
  readonly needed: readonly string[];
  /** All options that shrinking kept. Without one of them, the test may fail in another way. */
  readonly kept: readonly string[];
}

/**
 * Groups bugs into the blocks of a report. Bugs share a block if they have the same rule and need
 * the same settings. A scenario may need extra settings only for its timing, so a bug is grouped by
 * the smallest subset of its settings that some bug of the same rule needs. The blocks come worst
 * first, and the bugs of each block keep their order.
 */
export function groupBugsIntoReportBlocks<Bug>(
  bugs: readonly Bug[],
  symptomOf: (bug: Bug) => Symptom,
  settingsOf: (bug: Bug) => NeededClusterOptions,
): Bug[][] {
  const ruleOf = (bug: Bug): string => {
    const symptom = symptomOf(bug);
    const rule = symptom.finding ? ruleName(symptom.finding) : symptom.signature;
    return JSON.stringify([rule, needsInvalidRequest(symptom)]);
  };
  const needs = bugs
    .map((bug) => ({ rule: ruleOf(bug), settings: settingsOf(bug).needed.toSorted() }))
    .filter(({ settings }) => settings.length > 0)
    .sort((one, other) => one.settings.length - other.settings.length);
  const nameOf = (bug: Bug): string => {
    const { needed, kept } = settingsOf(bug);
    const [own, has] = [ruleOf(bug), [...needed, ...kept]];
    const shared = needs.find(
      ({ rule, settings }) => rule === own && settings.every((each) => has.includes(each)),
    );
    return JSON.stringify([own, shared?.settings]);
  };
  return [...Map.groupBy(bugs, nameOf).values()].sort(([one], [other]) =>
    bySeverity(symptomOf(one), symptomOf(other)),
  );
}
