// A few operations overlap, and meet a fault: reads, writes, membership changes, transfers, compactions and campaigns. All of
// them concern the leader and one other node, so that they get in each other's way far more often than independent ones would.

import type { NodeId } from '../../../core/index.ts';
import { newestConfiguration } from '../../../sim/index.ts';
import { drawKey } from '../client-requests.ts';
import {
  type GeneratorContext,
  nodeSetText,
  ids,
  leaderAndOthers,
  everStartedNodes,
  type GeneratorStep,
} from '../context.ts';
import { nonMembersOf } from '../operations.ts';
import {
  exposeDamage,
  freeClient,
  leadNewTerm,
  readFrom,
  checkRecoveryRelyingOn,
  requestsToLeader,
  minElectionTimeoutOf,
  drawWait,
} from './parts.ts';

export function overlappingOperations(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const leader = leaderAndOthers(context)?.leader.id ?? world.leader()?.id;
  if (leader === undefined) return null;
  const others = ids(everStartedNodes(context)).filter((id) => id !== leader);
  const other = others.length === 0 ? leader : dice.pick(others);
  const timeout = minElectionTimeoutOf(context);
  const first = drawOperation(context, leader, other);
  const steps: GeneratorStep[] = [first];
  // Sometimes repeat a transfer, as an operator would who sees no result.
  const isRepeated = first.startsWith('transfer') && dice.chance(40);
  if (isRepeated) steps.push([drawWait(context, [2, timeout + 3, timeout + 3]), first]);
  for (let count = dice.pick([0, 1, 1, 1, 2, 2, 3]) - Number(isRepeated); count > 0; count--) {
    const gap = drawWait(context, [0, 0, 1, 1, 2, 3, timeout + 2]);
    steps.push([gap, (later) => drawOperation(later, leader, other)]);
  }
  const [fault, end] = drawFaultAndRepair(context, leader, other);
  // Requests and a wait after the fault let the other node fall behind.
  const lead = (later: GeneratorContext): GeneratorStep =>
    later.world.leader()?.id === leader &&
    later.dice.chance(45) && [requestsToLeader, drawWait(later, [-1, 3, timeout])];
  if (dice.chance(65)) steps.unshift([fault, lead]);
  else steps.splice(dice.between(1, steps.length), 0, [drawWait(context, [0, 1, 1, 2, 3]), fault]);
  const [second, secondEnd] = dice.chance(30)
    ? drawFaultAndRepair(context, leader, other)
    : [null, null];
  return [
    steps,
    drawWait(context, [-1, 1, 2, 4, timeout + 2, timeout + 2]),
    dice.chance(40) && [requestsToLeader, 'tick 3'],
    second,
    drawWait(context, [-1, 3, timeout, 2 * timeout]),
    dice.chance(35) && checkRecoveryRelyingOn(other),
    end,
    secondEnd,
    dice.chance(35)
      ? leadNewTerm(leader)
      : dice.chance(40) && exposeDamage(dice.pick([leader, other])),
  ];
}

/**
 * Draws one supported operation that involves `id` or `other`: a read, write, membership change, transfer,
 * compaction or campaign.
 */
export function drawOperation(context: GeneratorContext, id: NodeId, other: NodeId): string {
  const { dice, world, newValue } = context;
  const { can } = world.raft.about;
  const weight = (capability: Parameters<typeof can.has>[0], value: number): number =>
    can.has(capability) ? value : 0;
  const asked = dice.chance(75) ? id : other;
  const client = `client ${freeClient(context)}`;
  const force = can.has('forced-campaigns') && dice.chance(40) ? ' by force' : '';
  const target = world.node(other).state === 'leader' ? id : other;
  return dice.weighted([
    [readFrom(context, asked), 5],
    [`${client} writes ${drawKey(context)} = ${newValue()} to ${id} without redirects`, 2],
    [drawMembershipChange(context, id, other), weight('changes', 8)],
    [`transfer leadership to ${target}`, weight('transfer', 5)],
    [`compact ${asked}`, weight('snapshots', 1)],
    [`campaign ${target}${force}`, weight('campaign', 2)],
  ]);
}

/** Draws a membership change that concerns `id`, `other` or a new node. */
export function drawMembershipChange(context: GeneratorContext, id: NodeId, other: NodeId): string {
  const { dice, world } = context;
  const { can } = world.raft.about;
  const { voters, learners } = newestConfiguration(world);
  const newcomers = nonMembersOf(context);
  const [newcomer] = newcomers;
  const adds = newcomers.length > 0 ? 1 : 0;
  const member = dice.pick([id, other]);
  const next = [
    ...voters.filter((voter) => voter !== member || dice.chance(30)),
    ...newcomers.slice(0, dice.between(1, 2)),
  ];
  const line = dice.weighted([
    [`remove ${member}`, 6],
    [`demote ${member}`, can.has('learners') ? 2 : 0],
    [`promote ${learners.at(0) ?? member}`, learners.length > 0 ? 3 : 0],
    [`add ${newcomer}`, 3 * adds],
    [`add ${newcomer} as learner`, can.has('learners') ? adds : 0],
    [`reconfigure to {${next.join(' ')}}`, can.has('joint-consensus') && next.length > 0 ? 4 : 0],
  ]);
  return world.node(id).state === 'leader' && dice.chance(70) ? `${line} through ${id}` : line;
}

/** Draws a fault on the leader or on `other`. Returns the step that injects it and the step that ends it. */
function drawFaultAndRepair(
  context: GeneratorContext,
  leader: NodeId,
  other: NodeId,
): readonly [GeneratorStep, GeneratorStep] {
  const { dice, world } = context;
  const { can } = world.raft.about;
  const id = dice.chance(55) ? other : leader;
  const rest = ids(everStartedNodes(context)).filter((one) => one !== leader && one !== other);
  const stored = can.has('late-write-errors') && dice.chance(40) ? ' after storing it' : '';
  const slow = dice.pick([3, minElectionTimeoutOf(context), 3 * minElectionTimeoutOf(context)]);
  return dice.weighted<readonly [GeneratorStep, GeneratorStep]>([
    [[null, null], 2],
    [[`isolate ${id}`, `heal ${id}`], 6],
    [[`cut {${leader} ${other}} <-> ${nodeSetText(rest)}`, 'heal'], rest.length > 0 ? 3 : 0],
    [[`cut ${id} -> ${id === leader ? other : leader}`, `heal ${id}`], leader === other ? 0 : 2],
    [[`crash ${id}`, `restart ${id}`], 4],
    [[`pause ${id}`, `resume ${id} in any order`], 2],
    [[`disk ${id} slow ${slow}`, `disk ${id} works`], 5],
    [[`disk ${id} fails next write${stored}`, null], can.has('write-errors') ? 4 : 0],
    [[`pause apply on ${id}`, `resume apply on ${id}`], 1],
    // Heartbeats still arrive, so the node stays a follower.
    [[`drop all append-request to ${other} with entries`, 'calm'], 2],
  ]);
}
