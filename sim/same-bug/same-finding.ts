// Compares one finding with one case of a list of known bugs.

import { levelOf } from '../checks/catalogue.ts';
import { type Finding, type FindingPattern, isPanic } from '../common/findings/finding.ts';
import {
  differInFewWords,
  haveSamePanicTemplate,
  isGenericPanicMessage,
  shareHalfTheirWords,
} from '../common/findings/panic-message.ts';
import { PROPERTIES } from '../common/findings/properties.ts';

/**
 * Whether a finding matches a known bug's pattern: it has the same rule and facts, at least the pattern's
 * details, and follows the violations in the pattern's `after`. Two panics match if they come from the same
 * assertion.
 */
export function matchesFinding(pattern: FindingPattern, finding: Finding): boolean {
  if (pattern.property !== finding.property || pattern.rule !== finding.rule) return false;
  const covers = ({ facts }: Finding, other: Finding): boolean =>
    other.facts.every((fact) => facts.includes(fact) || pattern.ignoring?.includes(fact));
  const hasFacts = covers(pattern, finding) && covers(finding, pattern);
  return (
    (hasFacts
      ? !isPanicElsewhere(pattern, finding)
      : isSamePanicWithOtherValues(pattern, finding)) &&
    (pattern.details ?? []).every((detail) => finding.details?.includes(detail)) &&
    pattern.after.every((name) => finding.after.includes(name))
  );
}

/**
 * Whether two panics with the same message come from different assertions. Different functions prove that only
 * for a generic message, because a library's own error can surface in several functions.
 */
function isPanicElsewhere(one: Finding, other: Finding): boolean {
  if (!isPanic(one) || one.facts[0] !== other.facts[0]) return false;
  return areKnownAndDifferent(one.site, other.site)
    ? isGenericPanicMessage(one.facts[0])
    : areKnownAndDifferent(one.line, other.line);
}

/** Whether two panics with different messages come from one assertion. */
function isSamePanicWithOtherValues(one: Finding, other: Finding): boolean {
  if (!isPanic(one) || !isPanic(other)) return false;
  if (areKnownAndDifferent(one.site, other.site) || areKnownAndDifferent(one.line, other.line))
    return false;
  const [ours] = one.facts;
  const [theirs] = other.facts;
  const isOneLine = one.line !== undefined && one.line === other.line;
  return haveSamePanicTemplate(ours, theirs) || (isOneLine && shareHalfTheirWords(ours, theirs));
}

/** Whether the scenario of a listed panic still ends in that panic, although its function may have moved or have another name. */
export function isStillListedPanic(listed: Finding, found: Finding): boolean {
  if (!isPanic(listed) || !isPanic(found)) return false;
  const [ours] = listed.facts;
  const [theirs] = found.facts;
  if (areKnownAndDifferent(listed.site, found.site)) return ours === theirs;
  return haveSamePanicTemplate(ours, theirs) || differInFewWords(ours, theirs);
}

/** Whether both values are known, and not the same. */
function areKnownAndDifferent<Part>(one: Part | undefined, other: Part | undefined): boolean {
  return one !== undefined && other !== undefined && one !== other;
}

/** Whether a finding says enough about its cause to be recognised outside its own test. */
export function isRecognizableInAnyTest({
  property,
  rule,
  facts,
  ignoring = [],
}: FindingPattern): boolean {
  const id = PROPERTIES.find((one) => one.id === property)?.id;
  if (id === undefined || rule === '') return false;
  return levelOf(id, rule) !== 'harm' || facts.some((fact) => !ignoring.includes(fact));
}
