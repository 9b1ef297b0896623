// A node without pre-vote that has missed a membership change campaigns without asking the new voter, which may
// be the only node that can win. That voter learns each term from a rejection, and so starts behind. It wins once it
// has drawn the shorter timeout often enough to campaign first, which takes far more elections than a tie does.
// If the rival has the shorter timeout, it has begun another term whenever the next request arrives, and the race is lost.

import type { Server } from '../server/server.ts';
import type { World } from '../world.ts';
import { couldLead, liveServers } from './electable.ts';
import { longestTimeout, tripTicks } from './recovery-time.ts';
import { patientCopy, runUntil, unlessCrashed } from './trials.ts';
import type { Excuse } from '../common/findings/gaps.ts';
import { mayVote } from '../common/majority.ts';
import { timeoutOf } from './timing-requirement.ts';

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

/** Whether one of a node's voters is a rival without pre-vote, which campaigns without asking it. */
function isUnasked({ core: one }: Server, { core: rival, options }: Server): boolean {
  if (one === null || rival === null || options.preVote) return false;
  return (
    mayVote(one.configuration, rival.id) &&
    mayVote(rival.configuration, rival.id) &&
    !mayVote(rival.configuration, one.id)
  );
}

/** Each node that could win, with each rival that outruns it. Empty if there is a leader, or if one has no such rival. */
export function lostRaces(world: World): readonly { one: Server; rival: Server }[] {
  if (world.currentLeader() !== undefined) return [];
  const live = liveServers(world);
  const able = live.filter((server) => couldLead(server, live));
  const races = able.map((one) =>
    live
      .filter((rival) => !able.includes(rival) && outruns(world, rival, one))
      .map((rival) => ({ one, rival })),
  );
  return races.some(({ length }) => length === 0) ? [] : races.flat();
}

/** The excuse that the timeouts keep every possible winner behind a rival. */
export function outrunExcuse(world: World): Excuse | undefined {
  const race = lostRaces(world).at(0);
  if (race === undefined) return undefined;
  const { one, rival } = race;
  const detail = `${one.name} could win, but ${rival.name} does not know it as a voter, runs without pre-vote, and stays ahead in terms, because its election timeout is ${timeoutOf(rival)} and that of ${one.name} is ${timeoutOf(one)}`;
  return { code: 'equal-timeouts', detail };
}

/** Whether a rival stays ahead. Both nodes must campaign, and the slower one must learn the rival's term from each rejection. */
function outruns(world: World, rival: Server, one: Server): boolean {
  if (one.core === null || rival.core === null || !isUnasked(one, rival)) return false;
  const { electionTimeoutTicksMin: least, electionTimeoutTicksMax: most } = rival.options;
  const { electionTimeoutTicksMin: ownLeast, electionTimeoutTicksMax: ownMost } = one.options;
  // From one rejection to the next, a candidate waits for a timeout and for an answer.
  const round = ownMost + 4 * tripTicks(world);
  const campaigns = ({ campaigned }: Server): boolean =>
    campaigned !== null && world.now - campaigned.tick <= 2 * round;
  const behind = rival.core.currentTerm - one.core.currentTerm;
  return (
    least + most < ownLeast + ownMost &&
    campaigns(rival) &&
    campaigns(one) &&
    behind >= -1 &&
    behind <= Math.ceil(round / least) + 1
  );
}
