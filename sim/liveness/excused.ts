// Maps each reason why a cluster cannot recover to an exemption. A reason applies only if a broken
// rule declares it. A reason that blames the timing is tried in a copy with a better one.

import { type ExemptionId, EXEMPTIONS } from '../checks/catalogue.ts';
import type { Excuse } from '../common/findings/gaps.ts';
import { isReported } from '../common/declared/model.ts';
import type { World } from '../world.ts';
import { liveServers } from './electable.ts';
import { hasSteadyLeader } from './timing-requirement.ts';
import { EXCUSE_TERMS } from '../checks/excuses.ts';
import type { NodeId } from '../../core/index.ts';
import { lostRaces } from './term-race.ts';
import { patientCopy, runUntil } from './trials.ts';
import { setOptions } from '../faults/index.ts';
import { tripTicks, usualTicks } from './recovery-time.ts';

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

/**
 * If an excuse blames the timing: a copy with fast messages and writes, in which the slow ones are over. Only the
 * built-in Raft also gets varied timeouts and unlimited terms, because a library takes options only at its start.
 * A rival that outruns the possible winners waits for their election.
 */
export function retimedCopy(world: World, { code }: Excuse): World | undefined {
  if (EXCUSE_TERMS[code].blamesTiming !== true) return undefined;
  const copy = patientCopy(world);
  copy.network.setLatency({ min: 1, max: 1 });
  copy.settings.diskLatency = { min: 0, max: 0 };
  for (const { id, options } of copy.raft.library === undefined ? liveServers(copy) : []) {
    const most = Math.max(options.electionTimeoutTicksMax, 2 * options.electionTimeoutTicksMin);
    setOptions(copy, id, { electionTimeoutTicksMax: most, maxLeaderTicks: 0 });
  }
  for (let left = tripTicks(world); left > 0; left--) copy.tick();
  const rivals = lostRaces(world).map(({ rival }) => rival.id);
  if (rivals.length > 0) holdBack(copy, rivals);
  return copy;
}

/** Stops the clocks of some nodes until there is a leader, or the usual time for that is over. */
function holdBack(copy: World, ids: readonly NodeId[]): void {
  const end = copy.now + usualTicks(copy, liveServers(copy));
  for (const id of ids) copy.node(id).clock.stoppedUntil = end;
  runUntil(copy, end, () => copy.currentLeader() !== undefined);
  for (const id of ids) copy.node(id).clock.stoppedUntil = 0;
}
