// A server crashes while one of its goroutines waits in the middle of a job. The node's other goroutines have gone on,
// and may have stored a state that assumes the whole job. An ordinary crash falls between two jobs, and never shows that.

import type { NodeId } from '../../../core/index.ts';
import { quoted } from '../../../dsl/index.ts';
import { newestConfiguration, presumedLeader } from '../../../sim/index.ts';
import {
  type GeneratorContext,
  type GeneratorStep,
  ids,
  liveNodes,
  nodeSetText,
} from '../context.ts';
import { nonMembersOf } from '../operations.ts';
import { placesOf } from '../server-pauses.ts';
import {
  allFollow,
  compactPastNode,
  election,
  freeClient,
  minElectionTimeoutOf,
  waitUntil,
} from './parts.ts';

/** How many places are paused together. Many get through a long list, but one pause can keep a goroutine from the next. */
const GROUP_SIZES = [3, 4, 6, 8, 16];
/** The most places that are paused for one event. */
const QUIET_PLACES_MAX = 24;
/** A sequence begins no further try after this many election timeouts. */
const TIMEOUTS_MAX = 5;
/** How often a try has an event while some places are untried. An event takes as long as several other tries. */
const EVENT_PERCENTS = [0, 0, 50];
/** Once a goroutine waits, later writes only queue behind these. */
const WRITES_IN_PAUSE_MAX = 3;
/** The load stops while this many of its writes have no answer. */
const OPEN_WRITES_MAX = 8;

/** How far a sequence has got. */
interface Turn {
  /** The places to come, in their order. */
  readonly untried: readonly string[];
  /** The places that writes alone have not reached. */
  readonly quiet: readonly string[];
  readonly groupSize: number;
  readonly eventPercent: number;
  /** The tick from which no further try begins. */
  readonly until: number;
}

/** Something that may lead goroutines to the places. The pauses begin between `before` and `during`. */
interface Occasion {
  readonly victims: readonly NodeId[];
  readonly before?: GeneratorStep;
  readonly during?: GeneratorStep;
  /** The ticks for which a goroutine is awaited. */
  readonly patience: number;
}

/**
 * Pauses goroutines at the places in turn, under steady writes, and crashes the nodes once a goroutine waits. Places
 * that writes do not reach are tried again with a snapshot, a change or an election.
 */
export function crashesInPauses(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const untried = dice.shuffled(placesOf(world));
  const begin: GeneratorStep = (later) =>
    nextTry({
      untried,
      quiet: [],
      groupSize: later.dice.pick(GROUP_SIZES),
      eventPercent: later.dice.pick(EVENT_PERCENTS),
      until: later.world.now + TIMEOUTS_MAX * minElectionTimeoutOf(later),
    });
  return untried.length > 0 && [waitForLeader, writes(2), begin];
}

function nextTry(turn: Turn): GeneratorStep {
  return (context) => {
    const { dice, world } = context;
    const { untried, quiet, groupSize, eventPercent, until } = turn;
    const leader = presumedLeader(world);
    if (leader?.isLive !== true || world.now >= until) return null;
    const hasEvent =
      untried.length === 0 || (quiet.length > 2 * groupSize && dice.chance(eventPercent));
    const places = hasEvent ? quiet.slice(-QUIET_PLACES_MAX) : untried.slice(0, groupSize);
    const occasion = (hasEvent ? drawEvent : writesAlone)(context, leader.id);
    const goOn = (reached: readonly string[]): GeneratorStep => {
      const rest = places.filter((place) => !reached.includes(place));
      const later = untried.slice(groupSize);
      // A goroutine that waits may have kept others from the rest of the group, so those get another turn.
      const lists = hasEvent
        ? { quiet: quiet.filter((place) => !reached.includes(place)) }
        : reached.length > 0
          ? { untried: [...later, ...rest] }
          : { untried: later, quiet: [...quiet, ...rest] };
      return nextTry({ ...turn, ...lists });
    };
    return places.length > 0 && [occasion.before ?? null, pauseAndCrash(places, occasion, goOn)];
  };
}

/** `goOn` gets the places at which a goroutine has waited. */
function pauseAndCrash(
  places: readonly string[],
  { victims, during = null, patience }: Occasion,
  goOn: (reached: readonly string[]) => GeneratorStep,
): GeneratorStep {
  return (context) => {
    const { dice, world } = context;
    // Long enough for the node's periodic work, and mostly too short for an election.
    const timeout = minElectionTimeoutOf(context);
    const hold = Math.ceil((timeout * dice.pick([1, 5, 10, 15, 15, 20, 25, 75])) / 100);
    const end = world.now + patience + hold + 1;
    const caught = ({ world: { nodes } }: GeneratorContext, place: string): number =>
      victims.reduce((sum, id) => sum + (nodes.at(id)?.goroutines.caught.get(place) ?? 0), 0);
    const earlier = places.map((place) => caught(context, place));
    const reached = (later: GeneratorContext): string[] =>
      places.filter((place, at) => caught(later, place) > earlier[at]);
    const watch: GeneratorStep = (later) => {
      const left = end - later.world.now - 1;
      if (left < 0 || reached(later).length === 0)
        return left > hold ? [writes(1), watch] : goOn([]);
      const crash: GeneratorStep = (last) => [crashAndRecover(victims, end), goOn(reached(last))];
      const ticks = Math.min(hold, left);
      const idle = ticks - WRITES_IN_PAUSE_MAX;
      return [writes(Math.min(ticks, WRITES_IN_PAUSE_MAX)), idle > 0 && `tick ${idle}`, crash];
    };
    const target = `on ${nodeSetText(victims)} for ${end - world.now}`;
    return [places.map((place) => `pause goroutines at ${quoted(place)} ${target}`), during, watch];
  };
}

/** The nodes stay down until their pauses end in the tick `end`, or those would disturb the next try. */
function crashAndRecover(victims: readonly NodeId[], end: number): GeneratorStep {
  return (context) => {
    const live = ids(liveNodes(context)).filter((id) => victims.includes(id));
    const ticks = end - context.world.now + context.dice.between(1, 2);
    const follow = (later: GeneratorContext): boolean => {
      const leader = later.world.leader()?.id;
      return leader !== undefined && allFollow(live, leader)(later);
    };
    return (
      live.length > 0 && [
        [`crash ${live.join(' ')} for ${ticks}`, `tick ${ticks + 1}`],
        [waitForLeader, waitUntil(follow, minElectionTimeoutOf(context)), writes(1)],
      ]
    );
  };
}

function waitForLeader(context: GeneratorContext): GeneratorStep {
  const hasLeader = ({ world }: GeneratorContext): boolean =>
    presumedLeader(world)?.isLive === true;
  return waitUntil(hasLeader, 5 * minElectionTimeoutOf(context));
}

/** Each write has a key of its own, because a later write to the key would hide its loss. */
function write(context: GeneratorContext): GeneratorStep {
  const { world, newValue } = context;
  const open = [...world.clients.values()].filter(({ outstanding }) => outstanding !== null);
  if (open.length >= OPEN_WRITES_MAX) return null;
  const value = newValue();
  return `client ${freeClient(context)} writes k${value.slice(1)} = ${value} to leader`;
}

function writes(ticks: number): GeneratorStep {
  return Array<GeneratorStep>(ticks).fill([write, 'tick 1']);
}

/** With `settle`, no timer fires between the last job that ends and the one that waits, so the first is not flushed yet. */
function writesAlone(context: GeneratorContext, leader: NodeId): Occasion {
  const atOnce = context.dice.chance(75) && [write, 'settle'];
  const patience = atOnce === false ? 4 : 2;
  return { victims: drawVictims(context, leader), before: atOnce, during: atOnce, patience };
}

/** One follower, which is cheap since the cluster goes on, or the leader, or all nodes. */
function drawVictims(context: GeneratorContext, leader: NodeId): readonly NodeId[] {
  const all = ids(liveNodes(context));
  const follower = context.dice.pick(all.filter((id) => id !== leader)) ?? leader;
  return context.dice.weighted([
    [[follower], 4],
    [[leader], 1],
    [all, 1],
  ]);
}

/** A snapshot, a follower that needs one, a membership change, or a new leader. */
function drawEvent(context: GeneratorContext, leader: NodeId): Occasion {
  const { dice, world } = context;
  const { can } = world.raft.about;
  const victims = drawVictims(context, leader);
  const patience = minElectionTimeoutOf(context) >> 1;
  const followers = newestConfiguration(world).voters.filter((id) => id !== leader);
  const follower = dice.pick(followers) ?? leader;
  const [joiner] = nonMembersOf(context);
  const weight = (isPossible: boolean, usual: number): number => (isPossible ? usual : 0);
  const catchUp = {
    victims: dice.chance(80) ? [follower] : [leader],
    before: [`isolate ${follower}`, compactPastNode(follower)],
    during: `heal ${follower}`,
    patience: 2 * patience,
  };
  const joining = {
    victims: dice.chance(50) ? [joiner] : victims,
    during: `add ${joiner}`,
    patience: 2 * patience,
  };
  return dice.weighted<Occasion>([
    [
      { victims, during: `compact ${nodeSetText(victims)}`, patience },
      weight(can.has('snapshots'), 2),
    ],
    [catchUp, weight(can.has('snapshots') && followers.length > 1, 4)],
    [joining, weight(can.has('changes') && joiner !== undefined, 2)],
    [
      { victims, during: `remove ${follower}`, patience },
      weight(can.has('changes') && followers.length > 1, 1),
    ],
    [{ victims, during: election(followers), patience: 4 * patience }, 1],
  ]);
}
