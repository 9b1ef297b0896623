// The order in which bugs are reported, and which of them share a block.

import {
  EVIDENCE_KINDS,
  followsInvalidRequest,
  type Level,
  ruleName,
  type Symptom,
} from '../../../sim/index.ts';

const LEVELS: readonly (Level | undefined)[] = ['harm', 'rule', 'expectation', undefined];
/** Among user-visible failures, wrong data comes first, then a crash, and then a stall. */
const MILDER_PROPERTIES = ['assertion', 'convergence'];

/** Fewer failures are no pattern. */
const COMMON_MIN = 3;

/** Whether so many of `total` runs make a cause lead the report. A library has several causes at first, so a fifth is enough. */
export function isCommon(count: number, total: number, raft: 'built-in' | 'library'): boolean {
  return count >= COMMON_MIN && (raft === 'built-in' ? count * 2 > total : count * 5 >= total);
}

/** The bugs that have one name. The families come in the order of their worst bugs, and each begins with that bug. */
export function familiesOf<Bug>(
  bugs: readonly Bug[],
  symptomOf: (bug: Bug) => Symptom,
  nameOf: (bug: Bug) => string,
): Bug[][] {
  const worstFirst = bugs.toSorted((one, other) => bySeverity(symptomOf(one), symptomOf(other)));
  return partitioned(worstFirst, nameOf);
}

/** Sorts the worst first. */
export function bySeverity(one: Symptom, other: Symptom): number {
  const [ours, theirs] = [one, other].map(ranksOf);
  return ours.map((rank, at) => rank - theirs[at]).find((difference) => difference !== 0) ?? 0;
}

function ranksOf(symptom: Symptom): readonly number[] {
  const { level, evidence = 'outcome', finding } = symptom;
  const property = finding?.property ?? 'convergence';
  return [
    Number(isAvoidable(symptom)),
    LEVELS.indexOf(level),
    EVIDENCE_KINDS.indexOf(evidence),
    MILDER_PROPERTIES.indexOf(property),
  ];
}

/** A host that validates its requests never meets such a bug, so the bug comes last, and shares no block with others. */
export function isAvoidable({ finding }: Symptom): boolean {
  return finding !== undefined && followsInvalidRequest(finding);
}

/** Options of `cluster of`, such as `leaseReads on`. */
export interface Settings {
  /** The test passes without any one of these. */
  readonly needed: readonly string[];
  /** All that shrinking left. Without one of them, the test may fail in another way. */
  readonly kept: readonly string[];
}

/**
 * Bugs share a block if they have the same rule, and the same needed settings. A scenario may need further ones for its
 * timing, so it goes by the fewest that it has and that some bug of its rule needs. The blocks come worst first, and the
 * bugs of each keep their order.
 */
export function blocksOf<Bug>(
  bugs: readonly Bug[],
  symptomOf: (bug: Bug) => Symptom,
  settingsOf: (bug: Bug) => Settings,
): Bug[][] {
  const ruleOf = (bug: Bug): string => {
    const symptom = symptomOf(bug);
    const rule = symptom.finding ? ruleName(symptom.finding) : symptom.signature;
    return JSON.stringify([rule, isAvoidable(symptom)]);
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
  return partitioned(bugs, nameOf).sort(([one], [other]) =>
    bySeverity(symptomOf(one), symptomOf(other)),
  );
}

/** The items with each name, in the order in which the names first occur. */
export function partitioned<Item>(
  items: readonly Item[],
  nameOf: (item: Item) => string,
): Item[][] {
  const parts = new Map<string, Item[]>();
  for (const item of items) {
    const part = parts.get(nameOf(item)) ?? [];
    parts.set(nameOf(item), part);
    part.push(item);
  }
  return [...parts.values()];
}
