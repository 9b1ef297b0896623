// A newer release can report a violation later or not at all, or blame another rule for the same
// behaviour. In a list of known bugs of format 1, a case is rewritten to follow such a change, as
// far as its own scenario shows the change.

import { type Finding, type FindingPattern, matchesFinding } from '../../sim/index.ts';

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
 * has taken its place. Undefined if there is none.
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
