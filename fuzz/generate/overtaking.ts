// Events that lead goroutines into a pause, and then change what those have read: the term, the
// role, the vote, the log or the store. Among a run's usual faults, a pause seldom meets both.

import type { NodeId } from '../../core/index.ts';
import {
  type GeneratorContext,
  type GeneratorStep,
  ids,
  leaderAndOthers,
  liveNodes,
} from './context.ts';
import { drawWait, writeBurst, writeBurstTo, writeThenRead } from './fault-sequences/parts.ts';

/** Draws pauses for a sequence whose outcome depends most on the goroutines of one node. */
export type Pauses = (victim: NodeId) => GeneratorStep;

interface Roles {
  readonly leader: NodeId;
  readonly others: readonly NodeId[];
}

/** Waits after which a request has been sent, received, answered or committed. */
const PHASES = [0, 1, 2, 3];

/** Puts pauses into a short sequence of events, or into an election if there is no leader. */
export function overtaking(pauses: Pauses): GeneratorStep {
  return (context) => {
    const found = leaderAndOthers(context);
    if (found === null) return rivals(context, pauses);
    const sequence = context.dice.weighted([
      [requests, 2],
      [handover, 3],
      [rivals, 2],
      [catchUp, context.world.raft.about.can.has('snapshots') ? 2 : 0],
    ]);
    return sequence(context, pauses, { leader: found.leader.id, others: found.others });
  };
}

/** A read follows an acknowledged write. */
function requests(context: GeneratorContext, pauses: Pauses, { leader }: Roles): GeneratorStep {
  return [pauses(leader), writeThenRead(context, leader)];
}

/** Another node takes over during a write, and may hand back at once. */
function handover(
  context: GeneratorContext,
  pauses: Pauses,
  { leader, others }: Roles,
): GeneratorStep {
  const { dice } = context;
  const next = dice.pick(others);
  return [
    pauses(dice.chance(70) ? leader : dice.pick(others)),
    writeBurstTo(leader, 1),
    drawWait(context, PHASES),
    [timeOut(next), 'tick 2', writeBurstTo(next, 1), drawWait(context, PHASES)],
    dice.chance(30) && [timeOut(leader), 'tick 3'],
  ];
}

/** Two candidates ask for the same vote, or one campaigns again before it has counted its votes. */
function rivals(context: GeneratorContext, pauses: Pauses): GeneratorStep {
  const { dice } = context;
  const live = liveNodes(context);
  const candidates = dice.take(ids(live.filter(({ state }) => state !== 'leader')), 2);
  if (candidates.length === 0) return null;
  const voters = ids(live).filter((id) => !candidates.includes(id));
  if (voters.length > 0 && dice.chance(60))
    return [pauses(dice.pick(voters)), candidates.map(timeOut), 'tick 4'];
  const candidate = dice.pick(candidates);
  return [pauses(candidate), timeOut(candidate), 'tick 2', timeOut(candidate), 'tick 3'];
}

/** A follower gets a snapshot, and the entries after it. */
function catchUp(
  context: GeneratorContext,
  pauses: Pauses,
  { leader, others }: Roles,
): GeneratorStep {
  const behind = context.dice.pick(others);
  return [
    [`isolate ${behind}`, writeBurst(1), 'tick 3', `compact ${leader}`, writeBurst(1), 'heal'],
    [drawWait(context, PHASES), pauses(behind), 'tick 5'],
  ];
}

/**
 * Runs a node's clock until its election timer fires, which is much faster than `elect`. After the
 * maximum timeout it may fire twice, and rivals would then seldom have the same term.
 */
function timeOut(id: NodeId): GeneratorStep {
  return ({ world }) => {
    const { core, options } = world.node(id);
    const term = core?.currentTerm;
    const ticks = Math.ceil(options.electionTimeoutTicksMax / 2);
    const half = `tick ${id} ${ticks} times`;
    return [half, (later) => later.world.node(id).core?.currentTerm === term && half];
  };
}
