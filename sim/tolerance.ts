// A world goes on past a violation that is waived, known, or only a warning.

import { evidenceOf, findRule, guardsSafety, levelOf } from './checks/catalogue.ts';
import { findingOf, matchesFinding } from './common/finding.ts';
import { answersTo, propertyOf } from './common/properties.ts';
import { fails } from './common/strictness.ts';
import type { Violation } from './common/violation.ts';
import type { World } from './world.ts';

/** Whether the world goes on past a violation. Notes why. */
export function tolerates(world: World, violation: Violation): boolean {
  return isWaived(world, violation) || isKnown(world, violation) || warns(world, violation);
}

function isWaived({ setup, raft, checks }: World, { rule = '' }: Violation): boolean {
  if (raft.about.waivers?.some((waiver) => waiver.rule === rule) === true)
    checks.rules.noteWaiver(rule, 'by-adapter');
  else if (setup.waive?.includes(rule) === true) checks.rules.noteWaiver(rule, 'by-user');
  else return false;
  return true;
}

/** Notes the first warning of each rule, or a later one with stronger evidence. */
function warns(world: World, violation: Violation): boolean {
  const evidence = evidenceOf(violation);
  const declared = findRule(violation.rule);
  if (declared === undefined || fails(evidence, world.failOn)) return false;
  const { code: rule } = declared;
  const { property, tick, message } = violation;
  const { expected } = world.setup;
  if (expected !== undefined && answersTo(property, expected)) return false;
  const earlier = world.warnings.find((one) => one.rule === rule);
  if (earlier !== undefined && fails(earlier.evidence, evidence)) return true;
  const warning = { property, rule, evidence, guardsSafety: guardsSafety(declared), tick, message };
  world.warnings = [...world.warnings.filter((one) => one !== earlier), warning];
  world.remark('note', `warning (${rule}): ${message}`);
  return true;
}

/** Notes the first of each kind. */
function isKnown(world: World, violation: Violation): boolean {
  const { setup, tolerated } = world;
  const { name } = propertyOf(violation.property);
  const level = levelOf(violation.property, violation.rule);
  if (setup.known === undefined || level === 'harm' || world.halted) return false;
  const finding = findingOf(violation, tolerated);
  if (tolerated.some((earlier) => matchesFinding(earlier, finding))) return true;
  if (!setup.known.some((pattern) => matchesFinding(pattern, finding))) return false;
  const { tick, message } = violation;
  world.tolerated = [...tolerated, { ...finding, tick, message }];
  world.remark('note', `known violation of ${name}: ${message}`);
  return true;
}
