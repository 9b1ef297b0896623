// Older lists of known bugs. The cases of format 1 lack the circumstances of a failure and the tests in which it is
// accepted. Only runs can show those, so such a list is converted by `--update-known`, and not when it is read.

import {
  type Finding,
  type FindingPattern,
  isNewerVersion,
  matchesFinding,
} from '../../sim/index.ts';

/** Whether the rates of one edition hold for another. Edition 2.0 draws from the distributions of 1.2. */
export function drawsAlike(one: string, other: string): boolean {
  return one === other || [one, other].every((edition) => ['1.2', '2.0'].includes(edition));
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
