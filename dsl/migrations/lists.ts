// Older lists of known bugs. The cases of format 1 lack the circumstances of a failure and the tests in which it is
// accepted. Only runs can show those, so such a list is converted by `--update-known`, and not when it is read.

import {
  type AdapterReport,
  type Finding,
  type FindingPattern,
  findRule,
  isNewerVersion,
  matchesFinding,
  reportsNeededBy,
} from '../../sim/index.ts';

/** The parts of a list that depend on its format. */
interface StoredList {
  readonly version: number;
  readonly findings: readonly { readonly cases: readonly { readonly rule?: string }[] }[];
}

/** The version of the format that introduced each newer field. */
export const FIELD_SINCE_VERSION = { details: 2, alsoIn: 2, site: 3, reports: 3, rates: 3 };

/** Names a field of a list that its format does not have. Undefined if there is none. */
export function describeTooNewField(list: StoredList): string | undefined {
  const objects = [list, ...list.findings.flatMap(({ cases }) => cases)];
  const newer = Object.entries(FIELD_SINCE_VERSION).find(
    ([name, since]) => since > list.version && objects.some((one) => name in one),
  );
  return (
    newer &&
    `${newer[0]} is a field of version ${newer[1]}, but the list has version ${list.version}`
  );
}

/**
 * Whether a list certainly depends on any of `reports`, the optional data that an adapter gives about its
 * nodes. A list before format 3 does not record that data, so the rules of its bugs decide.
 */
export function listNeedsAdapterReports(
  list: StoredList,
  reports: readonly AdapterReport[],
): boolean {
  if (list.version >= FIELD_SINCE_VERSION.reports) return reports.length > 0;
  return list.findings
    .flatMap(({ cases }) => cases.flatMap(({ rule }) => findRule(rule) ?? []))
    .some((rule) => reportsNeededBy(rule).some((report) => reports.includes(report)));
}

/**
 * The failures that a known bug matches if it names a failed statement of a bundled scenario: the statement as
 * listed, and its later rewordings, since a list does not say which release wrote it. `reworded` has pairs of
 * old and new text. Earlier violations are ignored, because a newer release may report a rule later.
 */
export function patternsOfRewordedStatement(
  listed: FindingPattern,
  reworded: readonly (readonly [string, string])[] = [],
): FindingPattern[] {
  const isOccurrence = (fact: string): boolean => fact.startsWith('occurrence-');
  const number = listed.facts.find(isOccurrence)?.replace('occurrence-', ' #') ?? '';
  const others = listed.facts.filter((fact) => !isOccurrence(fact));
  const successors = reworded
    .filter(([former]) => former === `${listed.rule}${number}`)
    .map(([, line]) => {
      const [rule, ...occurrence] = line.split(' #');
      return { ...listed, rule, facts: [...occurrence.map((n) => `occurrence-${n}`), ...others] };
    });
  return [listed, ...successors].map((form) => ({ ...form, after: [] }));
}

/**
 * Whether the rates of one edition are compared with another's. Edition 2.0 draws from the distributions of 1.2.
 * Edition 3.0 adds the fault `client-links`, and puts busy clients out of step, so its rates may differ somewhat.
 */
export function drawsAlike(one: string, other: string): boolean {
  return one === other || [one, other].every((edition) => ['1.2', '2.0', '3.0'].includes(edition));
}

/** Whether a test's `edition` line dates it before lists named the user's tests, so that no list of its time names it. */
export function predatesNamedTests(writtenIn: string | undefined): boolean {
  return writtenIn !== undefined && isNewerVersion('1.0', writtenIn);
}

/**
 * Maps a rule to the rules that a newer release may report in its place. Since 0.7.0, if a node
 * acknowledges or applies entries and truncates them in the same step, the truncation is blamed.
 */
const SUCCESSOR_RULES: Readonly<Partial<Record<string, readonly string[]>>> = {
  'acknowledges-other-entries': ['acknowledged-entry-removed', 'entry-removed'],
  'entries-not-durable': ['acknowledged-entry-removed', 'entry-removed'],
  'uncommitted-entry-applied': ['entry-removed'],
};

/**
 * For a known bug's violation that its scenario no longer shows, the violation among `found` that
 * has taken its place. Undefined if there is none. A newer release can report a violation later or
 * not at all, or blame another rule for the same behaviour.
 */
export function findReplacementViolation(
  listed: FindingPattern,
  found: readonly Finding[],
): Finding | undefined {
  const moved =
    found.find((one) => matchesFinding({ ...listed, after: [] }, one)) ??
    found.find(({ rule }) => SUCCESSOR_RULES[listed.rule]?.includes(rule));
  if (moved === undefined) return undefined;
  const { property, rule, facts } = moved;
  // Of the earlier violations that the known bug requires (`after`), keep only those that occurred
  // in this run too.
  return {
    property,
    rule,
    facts,
    after: listed.after.filter((name) => moved.after.includes(name)),
  };
}

/** The fields of a case that its conversion changes. */
interface ConvertedCase {
  readonly property: string;
  details?: string[];
  after?: string[];
}

/** Gives the cases of a list of format 1 the circumstances (`details`) that all their failures share. */
export class CaseConverter<Case extends ConvertedCase> {
  private readonly patternOf: (one: Case) => FindingPattern;
  /** The cases that got their `details` here. Only those may lose them again. */
  private readonly narrowed = new Set<Case>();

  constructor(patternOf: (one: Case) => FindingPattern) {
    this.patternOf = patternOf;
  }

  /** Makes a case require the circumstances that its own scenario shows in `found`. */
  narrow(one: Case, found: readonly Finding[]): void {
    const { details } = found.find((it) => matchesFinding(this.patternOf(one), it)) ?? {};
    // A case that requires an earlier violation (`after`) is specific enough without `details`.
    if (details !== undefined && one.after === undefined) {
      one.details = [...details];
      this.narrowed.add(one);
    }
    if (one.property === 'statement') delete one.after;
  }

  /**
   * Loosens the first of `cases` that accepted a violation until it was narrowed: the case stops requiring the
   * circumstances that the violation lacks. Returns whether a case has changed.
   */
  widen(cases: readonly Case[], finding: Finding): boolean {
    const alike = cases.filter(
      (one) =>
        this.narrowed.has(one) && matchesFinding({ ...this.patternOf(one), details: [] }, finding),
    );
    const one = alike.at(0);
    if (one === undefined || alike.some((it) => matchesFinding(this.patternOf(it), finding)))
      return false;
    one.details = one.details?.filter((detail) => finding.details?.includes(detail)) ?? [];
    if (one.details.length === 0) delete one.details;
    return true;
  }
}
