// Decides which violations do not halt a world: those of waived rules, known bugs, and warnings.

import { evidenceOf, findRule, guardsSafety, levelOf } from '../checks/catalogue.ts';
import { findingOf } from '../common/findings/finding.ts';
import { answersTo, propertyOf } from '../common/findings/properties.ts';
import { isFailingEvidence } from '../common/findings/strictness.ts';
import type { Violation } from '../common/findings/violation.ts';
import { acceptingPatternsOf, matchesFinding } from '../same-bug/index.ts';
import type { World } from './world.ts';

/** Whether a violation is waived, a known bug, or only a warning, so that the run continues. Records which. */
export function continuesPast(world: World, violation: Violation): boolean {
  return (
    isWaived(world, violation) ||
    acceptIfKnownBug(world, violation) ||
    recordIfWarning(world, violation)
  );
}

function isWaived({ setup, raft, checks }: World, { rule = '' }: Violation): boolean {
  if (raft.about.waivers?.some((one) => one.rule === rule && one.timeouts === undefined) === true)
    checks.rules.noteExemptionOrWaiver(rule, 'by-adapter');
  else if (setup.waive?.includes(rule) === true)
    checks.rules.noteExemptionOrWaiver(rule, 'by-user');
  else return false;
  return true;
}

function recordIfWarning(world: World, violation: Violation): boolean {
  const evidence = evidenceOf(violation);
  const declared = findRule(violation.rule);
  if (declared === undefined) return false;
  const { code: rule } = declared;
  const { property, tick, message, onlyWarns } = violation;
  const { expected } = world.setup;
  const isExpected = expected !== undefined && answersTo(property, expected);
  if (!onlyWarns && (isExpected || isFailingEvidence(evidence, world.failOn))) return false;
  // A listed user-visible failure still ends the run, as it did when it was listed. Continuing would expose
  // later failures that the list has never seen.
  if (levelOf(property, rule) === 'harm' && isListedAsKnownBug(world, violation)) return false;
  const hasLeases = world.nodes.some(({ options }) => options.leaseReads);
  const warning = {
    property,
    rule,
    evidence,
    guardsSafety: guardsSafety(declared, evidence, hasLeases),
    tick,
    message,
    ...(onlyWarns && { onlyWarns }),
  };
  if (world.notes.addWarning(warning)) world.remark('note', `warning (${rule}): ${message}`);
  return true;
}

function isListedAsKnownBug(
  { setup, knownBugs: { tolerated } }: World,
  violation: Violation,
): boolean {
  if (setup.known === undefined) return false;
  const findings = [...tolerated, findingOf(violation, tolerated)];
  return acceptingPatternsOf(setup.known, findings)[tolerated.length].length > 0;
}

/** Records in `world` the known bugs that were accepted in `copy`, because the run's result relies on them. */
export function mergeKnownBugs(world: World, copy: World): void {
  for (const one of [...copy.knownBugs.tolerated, ...copy.knownBugs.toleratedInCopies]) {
    const earlier = [...world.knownBugs.tolerated, ...world.knownBugs.toleratedInCopies];
    if (!earlier.some((old) => matchesFinding(old, one))) world.knownBugs.addFromCopy(one);
  }
}

const IN_A_COPY = 'in a recovery check, ';

/** Records in `world` the known bugs, warnings and waivers that came up in `copy`. */
export function mergeNonFatalFindings(world: World, copy: World): void {
  mergeKnownBugs(world, copy);
  for (const warning of copy.notes.warnings) {
    // A copy can have copies of its own.
    const lead = warning.message.startsWith(IN_A_COPY) ? '' : IN_A_COPY;
    world.notes.addWarning({ ...warning, message: `${lead}${warning.message}` });
  }
  mergeExemptionsAndWaivers(world, copy);
}

export function mergeExemptionsAndWaivers(world: World, copy: World): void {
  for (const name of copy.checks.rules.waived) {
    const [rule, reason] = name.split('/');
    world.checks.rules.noteExemptionOrWaiver(rule, reason);
  }
}

/**
 * Whether the list of known bugs accepts a violation. Records the first finding of each kind, and a repeated
 * finding only if another entry of the list accepts it.
 */
function acceptIfKnownBug(world: World, violation: Violation): boolean {
  const { setup } = world;
  const { tolerated } = world.knownBugs;
  const { name } = propertyOf(violation.property);
  const level = levelOf(violation.property, violation.rule);
  if (setup.known === undefined || level === 'harm' || world.halted) return false;
  // A mere warning needs no entry in the list, and must not count as a predecessor of later findings.
  if (violation.onlyWarns) return false;
  const finding = findingOf(violation, tolerated);
  const acceptors = acceptingPatternsOf(setup.known, [...tolerated, finding]);
  const own = acceptors[tolerated.length];
  if (own.length === 0) return false;
  const isRepeated = tolerated.some(
    (earlier, at) =>
      matchesFinding(earlier, finding) &&
      own.every(
        ({ version, entry }) => !version || acceptors[at].some((one) => one.entry === entry),
      ),
  );
  if (isRepeated) return true;
  const { tick, message } = violation;
  world.knownBugs.add({ ...finding, tick, message });
  world.remark('note', `known violation of ${name}: ${message}`);
  return true;
}
