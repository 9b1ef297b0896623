// The inputs and outputs of fault generators, and helpers that choose nodes for them.

import { membersOf, type NodeId } from '../../core/index.ts';
import type { RandomFault } from '../../dsl/index.ts';
import {
  newestConfiguration,
  presumedLeader,
  type SimulatedHost,
  type World,
} from '../../sim/index.ts';
import type { Dice } from './dice.ts';
import type { Profile } from './profile.ts';
import { tuningOf } from './tuning.ts';

/**
 * The inputs of a fault generator. A generator must only read `world`, and take all randomness from `dice`. It
 * acts by returning scenario lines, so that the recorded lines alone reproduce the run.
 */
export interface GeneratorContext {
  readonly world: World;
  readonly dice: Dice;
  readonly profile: Profile;
  /** A value that no client has written yet: `v1`, `v2`, …. */
  readonly newValue: () => string;
  /** The faults that the `run random` line names, and that have not occurred yet. */
  readonly missing: Set<RandomFault>;
}

/**
 * What a fault generator returns: a scenario line, or a list of steps to run in order. Null and false do
 * nothing.
 *
 * A function is called only once all earlier steps have run, with a new context (often named `later`). In
 * `['crash 0', 'tick 30', (later) => …]`, it sees the cluster after those 30 ticks. All other steps draw while
 * the list is built, even alternatives that are not chosen. So reordering expressions, or making one lazy,
 * changes the runs of existing seeds.
 */
export type GeneratorStep =
  string | null | false | readonly GeneratorStep[] | ((context: GeneratorContext) => GeneratorStep);

/** Generates the steps of one fault or operation. Returns null or false if that is not possible now. */
export type FaultGenerator = (context: GeneratorContext) => GeneratorStep;

/** Nodes that were started at some time, in whatever condition they are. */
export function everStartedNodes({ world }: GeneratorContext): SimulatedHost[] {
  return world.nodes.filter(({ life }) => life.condition !== 'absent');
}

/** Nodes that run and are not paused. */
export function liveNodes({ world }: GeneratorContext): SimulatedHost[] {
  return world.nodes.filter(({ isLive }) => isLive);
}

/** Whether this run uses a kind of fault or operation. */
export function isFaultEnabled(
  { profile }: Pick<GeneratorContext, 'profile'>,
  fault: RandomFault,
): boolean {
  return profile.faults.some(([{ name }]) => name === fault);
}

export function ids(hosts: readonly SimulatedHost[]): NodeId[] {
  return hosts.map(({ id }) => id);
}

/** The running leader, and the ids of the other running nodes. Null if either is missing. */
export function leaderAndOthers(context: GeneratorContext) {
  const leader = presumedLeader(context.world);
  if (leader?.isLive !== true) return null;
  const others = ids(liveNodes(context)).filter((id) => id !== leader.id);
  if (others.length === 0) return null;
  // Prefer members. Removed nodes keep running, but a fault on one of them tests little.
  const members = membersOf(leader.core.configuration);
  const inside = others.filter((id) => members.includes(id));
  const prefersMembers = tuningOf(context.world).prefersMembers && inside.length > 0;
  return { leader, others: prefersMembers ? inside : others };
}

/** Prints nodes as one operand of a statement: `{0 1}`, or `0` for a single node. */
export function nodeSetText(nodes: readonly NodeId[]): string {
  return nodes.length === 1 ? nodes.join() : `{${nodes.join(' ')}}`;
}

/** Draws a running node to inject a fault on, with a bias towards the leader. Null if none runs. */
export function drawVictim(context: GeneratorContext): NodeId | null {
  const leader = presumedLeader(context.world);
  if (leader?.isLive === true && context.dice.chance(35)) return leader.id;
  const alive = liveNodes(context);
  return alive.length === 0 ? null : context.dice.pick(alive).id;
}

/** Draws two different nodes, often including the leader. Null if there are fewer than two. */
export function drawNodePair(context: GeneratorContext): readonly [NodeId, NodeId] | null {
  const { dice, world } = context;
  const all = ids(everStartedNodes(context));
  if (all.length < 2) return null;
  const leader = presumedLeader(world)?.id;
  const first = leader !== undefined && dice.chance(35) ? leader : dice.pick<NodeId>(all);
  const second = dice.pick(all.filter((id) => id !== first));
  return dice.chance(50) ? [first, second] : [second, first];
}

/** Whether the cluster still recovers when this node, too, loses what is on its disk. */
export function canLoseDisk({ world, profile }: GeneratorContext, id: NodeId): boolean {
  if (profile.unrestricted) return true;
  const newest = presumedLeader(world)?.core?.configuration ?? newestConfiguration(world);
  return [newest.voters, newest.outgoing].every((half) => {
    if (!half.includes(id)) return true;
    const lost = half.filter((other) => other !== id && hasLostData(world, other)).length;
    return 2 * (lost + 1) < half.length;
  });
}

function hasLostData(world: World, id: NodeId): boolean {
  const host = world.nodes[id] as SimulatedHost | undefined;
  if (host === undefined || host.disk.wiped) return true;
  return host.disk.damagedRecord !== undefined || !['up', 'down'].includes(host.life.condition);
}
