// Maps each reason why a cluster cannot recover to an exemption. A reason applies only if a broken
// rule declares it.

import { type ExemptionId, EXEMPTIONS } from '../checks/catalogue.ts';
import type { Excuse } from '../common/findings/gaps.ts';
import { isReported } from '../common/declared/model.ts';
import type { World } from '../world.ts';
import { liveServers } from './electable.ts';
import { hasSteadyLeader } from './timing-requirement.ts';
import { EXCUSE_TERMS } from '../checks/excuses.ts';

/**
 * The exemption for a stall, if it has one. `rule` names the step of the final check at which the
 * time was over. A cluster that lacks a quorum, an intact log or a lasting leader may be at any
 * step then, so it gets the exemption for what it lacks.
 */
export function exemptionFor(
  world: World,
  code: Excuse['code'],
  rule: string,
): ExemptionId | undefined {
  const id = declared(rule, code) ?? EXCUSE_TERMS[code].proves;
  if (id !== undefined || hasSteadyLeader(world, liveServers(world))) return id;
  return declared(isReported(world.raft.about, 'status') ? 'no-leader' : 'no-write', code);
}

/** Counts why a cluster cannot be expected to recover. Without `rule`, the cluster was not even asked for a write. */
export function countExcuse(world: World, code: Excuse['code'], rule = 'no-write'): void {
  const id = exemptionFor(world, code, rule);
  if (id !== undefined) world.checks.rules.waive(id);
}

function declared(rule: string, code: Excuse['code']): ExemptionId | undefined {
  const id = `${rule}/${code}`;
  return EXEMPTIONS.has(id) ? (id as ExemptionId) : undefined;
}
