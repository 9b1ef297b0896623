// A few operations overlap, and meet a fault: reads, writes, membership changes, transfers, compactions and campaigns. All of
// them concern the leader and one other node, so that they get in each other's way far more often than independent ones would.

import type { NodeId } from '../../../core/index.ts';
import { newestConfiguration } from '../../../sim/index.ts';
import { key } from '../client-requests.ts';
import { type Context, group, ids, leaderAndOthers, present, type Step } from '../context.ts';
import { outsidersOf } from '../operations.ts';
import {
  exposure,
  freeClient,
  nextTerm,
  readFrom,
  recoveryAround,
  requestsToLeader,
  timeoutOf,
  wait,
} from './parts.ts';

export function crossedOperations(context: Context): Step {
  const { dice, world } = context;
  const leader = leaderAndOthers(context)?.leader.id ?? world.leader()?.id;
  if (leader === undefined) return null;
  const others = ids(present(context)).filter((id) => id !== leader);
  const other = others.length === 0 ? leader : dice.pick(others);
  const timeout = timeoutOf(context);
  const first = operation(context, leader, other);
  const steps: Step[] = [first];
  // Sometimes repeat a transfer, as an operator would who sees no result.
  const isRepeated = first.startsWith('transfer') && dice.chance(40);
  if (isRepeated) steps.push([wait(context, [2, timeout + 3, timeout + 3]), first]);
  for (let count = dice.pick([0, 1, 1, 1, 2, 2, 3]) - Number(isRepeated); count > 0; count--) {
    const gap = wait(context, [0, 0, 1, 1, 2, 3, timeout + 2]);
    steps.push([gap, (later) => operation(later, leader, other)]);
  }
  const [fault, end] = obstacle(context, leader, other);
  // Requests and a wait after the fault let the other node fall behind.
  const lead = (later: Context): Step =>
    later.world.leader()?.id === leader &&
    later.dice.chance(45) && [requestsToLeader, wait(later, [-1, 3, timeout])];
  if (dice.chance(65)) steps.unshift([fault, lead]);
  else steps.splice(dice.between(1, steps.length), 0, [wait(context, [0, 1, 1, 2, 3]), fault]);
  const [second, secondEnd] = dice.chance(30) ? obstacle(context, leader, other) : [null, null];
  return [
    steps,
    wait(context, [-1, 1, 2, 4, timeout + 2, timeout + 2]),
    dice.chance(40) && [requestsToLeader, 'tick 3'],
    second,
    wait(context, [-1, 3, timeout, 2 * timeout]),
    dice.chance(35) && recoveryAround(other),
    end,
    secondEnd,
    dice.chance(35) ? nextTerm(leader) : dice.chance(40) && exposure(dice.pick([leader, other])),
  ];
}

/**
 * Draws one supported operation that involves `id` or `other`: a read, write, membership change, transfer,
 * compaction or campaign.
 */
export function operation(context: Context, id: NodeId, other: NodeId): string {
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
    [`${client} writes ${key(context)} = ${newValue()} to ${id} without redirects`, 2],
    [change(context, id, other), weight('changes', 8)],
    [`transfer leadership to ${target}`, weight('transfer', 5)],
    [`compact ${asked}`, weight('snapshots', 1)],
    [`campaign ${target}${force}`, weight('campaign', 2)],
  ]);
}

/** Draws a membership change that concerns `id`, `other` or a new node. */
export function change(context: Context, id: NodeId, other: NodeId): string {
  const { dice, world } = context;
  const { can } = world.raft.about;
  const { voters, learners } = newestConfiguration(world);
  const newcomers = outsidersOf(context);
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
function obstacle(context: Context, leader: NodeId, other: NodeId): readonly [Step, Step] {
  const { dice, world } = context;
  const { can } = world.raft.about;
  const id = dice.chance(55) ? other : leader;
  const rest = ids(present(context)).filter((one) => one !== leader && one !== other);
  const stored = can.has('late-write-errors') && dice.chance(40) ? ' after storing it' : '';
  const slow = dice.pick([3, timeoutOf(context), 3 * timeoutOf(context)]);
  return dice.weighted<readonly [Step, Step]>([
    [[null, null], 2],
    [[`isolate ${id}`, `heal ${id}`], 6],
    [[`cut {${leader} ${other}} <-> ${group(rest)}`, 'heal'], rest.length > 0 ? 3 : 0],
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
