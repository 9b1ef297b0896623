// Counts an excuse as an exemption of the rule that would fail without it.

import { type ExemptionId, EXEMPTIONS } from '../checks/catalogue.ts';
import type { Excuse } from '../common/gaps.ts';
import type { World } from '../world.ts';

/** What each excuse is about. Its type makes the compiler refuse an excuse that no rule declares. */
const MAIN: { readonly [Code in Excuse['code']]: Extract<ExemptionId, `${string}/${Code}`> } = {
  'no-majority': 'no-write/no-majority',
  'no-known-majority': 'no-leader/no-known-majority',
  'open-change': 'no-write/open-change',
  'damaged-leader': 'member-behind/damaged-leader',
  'removed-disturber': 'no-leader/removed-disturber',
  'slow-messages': 'no-write/slow-messages',
  'equal-timeouts': 'no-write/equal-timeouts',
  'short-terms': 'member-behind/short-terms',
  'lost-data': 'no-write/lost-data',
  'no-intact-majority': 'no-write/no-intact-majority',
  'no-source': 'peer-behind/no-source',
  recovery: 'unexplained-answer/recovery',
  'broken-lease': 'stale-read/broken-lease',
};

/**
 * `rule` names the stall. A cluster that cannot keep a leader or a quorum may be at any step when its time is
 * over, so if that rule does not declare the excuse, it counts for the rule that the excuse is about.
 */
export function countExcuse(world: World, code: Excuse['code'], rule = ''): void {
  const id = `${rule}/${code}`;
  world.checks.rules.waive(isExemption(id) ? id : MAIN[code]);
}

function isExemption(id: string): id is ExemptionId {
  return EXEMPTIONS.has(id);
}
