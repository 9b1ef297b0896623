// A node without pre-vote that has missed a membership change campaigns without asking the new voter, which may
// be the only node that can win. That voter learns each term from a rejection, and so starts behind. It wins once it
// has drawn the shorter timeout often enough to campaign first, which takes far more elections than a tie does.

import type { Server } from '../server/server.ts';
import type { World } from '../world.ts';
import { couldLead } from './electable.ts';
import { isUnasked } from './outrun.ts';
import { longestTimeout } from './recovery-time.ts';
import { patientCopy, runUntil, unlessCrashed } from './trials.ts';

/** The bound for a race, in longest election timeouts. */
const RACE_TIMEOUTS = 400;

/** How far a candidate can fall behind a rival that rejects each of its requests. */
const TERMS_BEHIND_MAX = 3;

/** The ticks until such a race elects a leader, tried in a copy. Undefined if there is none, or if it elects none. */
export function ticksToWinRace(world: World, servers: readonly Server[]): number | undefined {
  if (world.setup.impatient === true || world.currentLeader() !== undefined) return undefined;
  const live = servers.filter(({ isLive }) => isLive);
  const races = live
    .filter((server) => couldLead(server, live))
    .flatMap((one) => live.filter((rival) => isRace(one, rival)).map(({ id }) => [one.id, id]));
  if (races.length === 0) return undefined;
  const copy = patientCopy(world);
  const end = world.now + RACE_TIMEOUTS * longestTimeout(servers);
  const goesOn = (): boolean =>
    races.some(([one, rival]) => isRace(copy.node(one), copy.node(rival)));
  return unlessCrashed(undefined, () => {
    runUntil(copy, end, () => copy.currentLeader() !== undefined || !goesOn());
    return copy.currentLeader() && copy.now - world.now;
  });
}

function isRace(one: Server, rival: Server): boolean {
  const apart = Math.abs((rival.core?.currentTerm ?? 0) - (one.core?.currentTerm ?? 0));
  return isUnasked(one, rival) && apart <= TERMS_BEHIND_MAX;
}
