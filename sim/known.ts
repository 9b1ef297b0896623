// A world can go on past a violation that is known.

import { levelOf } from './checks/catalogue.ts';
import { findingOf, matchesFinding } from './common/finding.ts';
import { propertyOf } from './common/properties.ts';
import type { Violation } from './common/violation.ts';
import type { World } from './world.ts';

/** Whether the world goes on past a violation, because it is known. Notes the first of each kind. */
export function tolerates(world: World, violation: Violation): boolean {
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
