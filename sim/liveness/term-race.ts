// A term race can delay or prevent an election in a correct Raft without pre-vote:
//
// 1. n1 has missed the addition of the voter n3. Only n3 can win, and it needs n1's vote.
// 2. n1 keeps campaigning and raising its term, but never asks n3.
// 3. So n3 learns each term only from n1's rejection, and starts behind.
// 4. n3 wins once it has drawn the shorter timeout often enough to reach a new term first.
//
// That takes far more elections than a split vote does. If n1's timeouts are shorter than n3's, n1 has begun
// another term whenever n3's next request arrives, and n3 never wins.

import type { SimulatedHost } from '../node/simulated-host.ts';
import type { World } from '../world/world.ts';
import { couldLead, liveHosts } from './electable.ts';
import { longestTimeout, messageAndWriteTicks } from './recovery-time.ts';
import { copyWithoutProgressRules, runUntil, unlessCrashed } from './trials.ts';
import type { AppliedExemption } from '../common/findings/gaps.ts';
import type { NodeView } from '../common/node-view.ts';
import { mayVote } from '../common/majority.ts';
import { timeoutRangeText } from './timing-requirement.ts';

/** How long a term race may take to elect a leader, in longest election timeouts. */
const TERM_RACE_TIMEOUTS = 400;

/** How many terms a candidate can fall behind a rival that rejects each of its requests. */
const TERMS_BEHIND_MAX = 3;

/**
 * The ticks until a term race elects a leader, tried in a copy. Undefined if there is no race, or if it
 * elects nobody.
 */
export function ticksToWinRace(world: World, hosts: readonly SimulatedHost[]): number | undefined {
  if (world.setup.impatient === true || world.currentLeader() !== undefined) return undefined;
  const live = hosts.filter(({ isLive }) => isLive);
  const races = live
    .filter((host) => couldLead(host, live))
    .flatMap((one) => live.filter((rival) => isTermRace(one, rival)).map(({ id }) => [one.id, id]));
  if (races.length === 0) return undefined;
  const copy = copyWithoutProgressRules(world);
  const end = world.now + TERM_RACE_TIMEOUTS * longestTimeout(hosts);
  const goesOn = (): boolean =>
    races.some(([one, rival]) => isTermRace(copy.node(one), copy.node(rival)));
  return unlessCrashed(undefined, () => {
    runUntil(copy, end, () => copy.currentLeader() !== undefined || !goesOn());
    return copy.currentLeader() && copy.now - world.now;
  });
}

function isTermRace(one: SimulatedHost, rival: SimulatedHost): boolean {
  const apart = Math.abs((rival.core?.currentTerm ?? 0) - (one.core?.currentTerm ?? 0));
  return isUnknownToRival(one, rival) && apart <= TERMS_BEHIND_MAX;
}

/**
 * Whether the second node is a voter of the first, but campaigns without pre-vote and does not know the first
 * as a voter.
 */
function isUnknownToRival(
  { core: one }: SimulatedHost,
  { core: rival, options }: SimulatedHost,
): boolean {
  if (one === null || rival === null || options.preVote) return false;
  return (
    mayVote(one.configuration, rival.id) &&
    hasReasonToCampaign(rival) &&
    !mayVote(rival.configuration, one.id)
  );
}

/** A removed node campaigns until it learns that its removal is committed (thesis section 4.2.2). */
function hasReasonToCampaign({
  id,
  configuration,
  configurationIndex,
  configurations,
  commitIndex,
}: NodeView): boolean {
  const previous = configurations.at(-2);
  const wasVoter = previous !== undefined && mayVote(previous.configuration, id);
  return mayVote(configuration, id) || (wasVoter && configurationIndex > commitIndex);
}

/**
 * Pairs each possible winner with the rivals that stay ahead of it in terms. Empty if there is a leader, or
 * if some possible winner has no such rival.
 */
export function lostTermRaces(
  world: World,
): readonly { one: SimulatedHost; rival: SimulatedHost }[] {
  if (world.currentLeader() !== undefined) return [];
  const live = liveHosts(world);
  const electable = live.filter((host) => couldLead(host, live));
  const races = electable.map((one) =>
    live
      .filter((rival) => !electable.includes(rival) && staysAheadInTerms(world, rival, one))
      .map((rival) => ({ one, rival })),
  );
  return races.some(({ length }) => length === 0) ? [] : races.flat();
}

/**
 * The exemption for a stall in which every possible winner stays behind the terms of a rival with shorter
 * timeouts.
 */
export function lostTermRaceExemption(world: World): AppliedExemption | undefined {
  const race = lostTermRaces(world).at(0);
  if (race === undefined) return undefined;
  const { one, rival } = race;
  const detail = `${one.name} could win, but ${rival.name} does not know it as a voter, runs without pre-vote, and stays ahead in terms, because its election timeout is ${timeoutRangeText(rival)} and that of ${one.name} is ${timeoutRangeText(one)}`;
  return { code: 'equal-timeouts', detail };
}

/**
 * Whether `rival` stays ahead of `one` in terms only because its timeouts are shorter. Both must keep
 * campaigning, and `one` must adopt the term of each rejection.
 */
function staysAheadInTerms(world: World, rival: SimulatedHost, one: SimulatedHost): boolean {
  if (one.core === null || rival.core === null || !isUnknownToRival(one, rival)) return false;
  const { electionTimeoutTicksMin: least, electionTimeoutTicksMax: most } = rival.options;
  const { electionTimeoutTicksMin: ownLeast, electionTimeoutTicksMax: ownMost } = one.options;
  // From one rejection to the next, a candidate waits for a timeout and for an answer.
  const round = ownMost + 4 * messageAndWriteTicks(world);
  const campaigns = ({ diagnostics }: SimulatedHost): boolean =>
    diagnostics.campaigned !== null && world.now - diagnostics.campaigned.tick <= 2 * round;
  const behind = rival.core.currentTerm - one.core.currentTerm;
  return (
    least + most < ownLeast + ownMost &&
    campaigns(rival) &&
    campaigns(one) &&
    behind >= -1 &&
    behind <= Math.ceil(round / least) + 1
  );
}
