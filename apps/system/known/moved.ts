// A release can report a rule later than the one before, or not at all, and can blame another rule for the same act. A case
// of a list of version 1 follows such a change as far as its own scenario shows it.

import { type Finding, type FindingPattern, matchesFinding } from '../../../sim/index.ts';

/** Since 0.7.0, an answer that acknowledges or applies entries and then truncates them is blamed for the truncation. */
const SUCCESSORS: Readonly<Partial<Record<string, readonly string[]>>> = {
  'acknowledges-other-entries': ['acknowledged-entry-removed', 'entry-removed'],
  'entries-not-durable': ['acknowledged-entry-removed', 'entry-removed'],
  'uncommitted-entry-applied': ['entry-removed'],
};

/** What has become of a listed finding that is not among those `found` in its scenario. Undefined if it is gone. */
export function movedFinding(
  listed: FindingPattern,
  found: readonly Finding[],
): Finding | undefined {
  const moved =
    found.find((one) => matchesFinding({ ...listed, after: [] }, one)) ??
    found.find(({ rule }) => SUCCESSORS[listed.rule]?.includes(rule));
  if (moved === undefined) return undefined;
  const { property, rule, facts } = moved;
  // It has just come up without the others, so it does not follow from them.
  return {
    property,
    rule,
    facts,
    after: listed.after.filter((name) => moved.after.includes(name)),
  };
}
