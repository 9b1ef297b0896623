// Maps each reason why a cluster cannot recover to an exemption, which a rule must have declared. If the
// reason is the timing, a copy of the cluster must still recover with better timing.

import { type ExemptionId, EXEMPTIONS } from '../checks/catalogue.ts';
import type { AppliedExemption } from '../common/findings/gaps.ts';
import { isReported } from '../common/declared/model.ts';
import type { World } from '../world.ts';
import { liveServers } from './electable.ts';
import { hasSteadyLeader } from './timing-requirement.ts';
import { EXEMPTION_CONDITIONS } from '../checks/final-check-exemptions.ts';
import type { NodeId } from '../../core/index.ts';
import { lostTermRaces } from './term-race.ts';
import { copyWithoutProgressRules, runUntil } from './trials.ts';
import { setOptions } from '../faults/index.ts';
import { messageAndWriteTicks, usualRecoveryTicks } from './recovery-time.ts';

/**
 * The exemption for a stall with the reason `code`, or undefined. `rule` is the rule of the phase that missed
 * its deadline. A cluster without a quorum, an intact log or a lasting leader can be in any phase at that
 * moment, so it may get another rule's exemption for what it lacks.
 */
export function stallExemptionFor(
  world: World,
  code: AppliedExemption['code'],
  rule: string,
): ExemptionId | undefined {
  const id = declaredExemption(rule, code) ?? EXEMPTION_CONDITIONS[code].proves;
  if (id !== undefined || hasSteadyLeader(world, liveServers(world))) return id;
  return declaredExemption(isReported(world.raft.about, 'status') ? 'no-leader' : 'no-write', code);
}

/**
 * Records the exemption for a cluster that cannot be expected to recover. Omit `rule` if the check never
 * began.
 */
export function recordStallExemption(
  world: World,
  code: AppliedExemption['code'],
  rule = 'no-write',
): void {
  const id = stallExemptionFor(world, code, rule);
  if (id !== undefined) world.checks.rules.exempt(id);
}

function declaredExemption(rule: string, code: AppliedExemption['code']): ExemptionId | undefined {
  const id = `${rule}/${code}`;
  return EXEMPTIONS.has(id) ? (id as ExemptionId) : undefined;
}

/**
 * A copy of the world with better timing, or undefined if the exemption does not blame the timing.
 *
 * - Messages and writes are fast, and the slow ones in flight have ended.
 * - The built-in Raft also gets a wide range of election timeouts, and no `maxLeaderTicks`. A library does
 *   not, because it takes options only at its start.
 * - A node that keeps the possible winners behind in terms has its clock stopped until there is a leader.
 */
export function copyWithBetterTiming(world: World, { code }: AppliedExemption): World | undefined {
  if (EXEMPTION_CONDITIONS[code].blamesTiming !== true) return undefined;
  const copy = copyWithoutProgressRules(world);
  copy.network.setLatency({ min: 1, max: 1 });
  copy.settings.diskLatency = { min: 0, max: 0 };
  for (const { id, options } of copy.raft.library === undefined ? liveServers(copy) : []) {
    const most = Math.max(options.electionTimeoutTicksMax, 2 * options.electionTimeoutTicksMin);
    setOptions(copy, id, { electionTimeoutTicksMax: most, maxLeaderTicks: 0 });
  }
  for (let left = messageAndWriteTicks(world); left > 0; left--) copy.tick();
  const rivals = lostTermRaces(world).map(({ rival }) => rival.id);
  if (rivals.length > 0) stopClocksUntilElection(copy, rivals);
  return copy;
}

/** Stops the clocks of some nodes until there is a leader, or the usual time for that is over. */
function stopClocksUntilElection(copy: World, ids: readonly NodeId[]): void {
  const end = copy.now + usualRecoveryTicks(copy, liveServers(copy));
  for (const id of ids) copy.node(id).clock.stoppedUntil = end;
  runUntil(copy, end, () => copy.currentLeader() !== undefined);
  for (const id of ids) copy.node(id).clock.stoppedUntil = 0;
}
