// What a fault looks at when it chooses its steps, and which nodes it may affect.

import { membersOf, type NodeId } from '../../core/index.ts';
import type { RandomFault } from '../../dsl/index.ts';
import { newestConfiguration, presumedLeader, type Server, type World } from '../../sim/index.ts';
import type { Dice } from './dice.ts';
import type { Profile } from './profile.ts';
import { tuningOf } from './tuning.ts';

/** Everything a fault may look at. Faults change nothing themselves: they answer with steps. */
export interface Context {
  readonly world: World;
  readonly dice: Dice;
  readonly profile: Profile;
  /** A value that no client has written yet: `v1`, `v2`, …. */
  readonly newValue: () => string;
}

/**
 * What happens next: a line of the language, or several steps in a row. A function chooses its
 * steps when all earlier ones have been carried out. Null and false do nothing.
 */
export type Step = string | null | false | readonly Step[] | ((context: Context) => Step);

/** A fault or an operation. The result is null if the fault is not possible now. */
export type Fault = (context: Context) => Step;

/** Nodes that were started at some time, in whatever condition they are. */
export function present({ world }: Context): Server[] {
  return world.nodes.filter(({ condition }) => condition !== 'absent');
}

/** Nodes that run and are not paused. */
export function running({ world }: Context): Server[] {
  return world.nodes.filter(({ isLive }) => isLive);
}

/** Whether this run uses a kind of fault or operation. */
export function isOn({ profile }: Pick<Context, 'profile'>, fault: RandomFault): boolean {
  return profile.faults.some(([{ name }]) => name === fault);
}

/** Ids of nodes. */
export function ids(servers: readonly Server[]): NodeId[] {
  return servers.map(({ id }) => id);
}

/** The leader, if it runs, and the other running nodes; null unless there are some of both. */
export function leaderAndOthers(context: Context) {
  const leader = presumedLeader(context.world);
  if (leader?.isLive !== true) return null;
  const others = ids(running(context)).filter((id) => id !== leader.id);
  if (others.length === 0) return null;
  // Removed nodes keep running, and a fault of theirs changes little.
  const members = membersOf(leader.core.configuration);
  const inside = others.filter((id) => members.includes(id));
  const prefersMembers = tuningOf(context.world).prefersMembers && inside.length > 0;
  return { leader, others: prefersMembers ? inside : others };
}

/** Several nodes where the language expects one value: `{0 1}`, or `0` for one alone. */
export function group(nodes: readonly NodeId[]): string {
  return nodes.length === 1 ? nodes.join() : `{${nodes.join(' ')}}`;
}

/** One of the running nodes, more often the leader; null when none runs. */
export function victim(context: Context): NodeId | null {
  const leader = presumedLeader(context.world);
  if (leader?.isLive === true && context.dice.chance(35)) return leader.id;
  const alive = running(context);
  return alive.length === 0 ? null : context.dice.pick(alive).id;
}

/** Two different nodes; null when there are fewer. */
export function pair(context: Context): readonly [NodeId, NodeId] | null {
  const { dice, world } = context;
  const all = ids(present(context));
  if (all.length < 2) return null;
  const leader = presumedLeader(world)?.id;
  const first = leader !== undefined && dice.chance(35) ? leader : dice.pick<NodeId>(all);
  const second = dice.pick(all.filter((id) => id !== first));
  return dice.chance(50) ? [first, second] : [second, first];
}

/** Whether the cluster still recovers when this node, too, loses what is on its disk. */
export function canLoseDisk({ world, profile }: Context, id: NodeId): boolean {
  if (profile.unrestricted) return true;
  const newest = presumedLeader(world)?.core?.configuration ?? newestConfiguration(world);
  return [newest.voters, newest.outgoing].every((half) => {
    if (!half.includes(id)) return true;
    const lost = half.filter((other) => other !== id && hasLostData(world, other)).length;
    return 2 * (lost + 1) < half.length;
  });
}

function hasLostData(world: World, id: NodeId): boolean {
  const server = world.nodes[id] as Server | undefined;
  if (server === undefined || server.disk.wiped) return true;
  return server.disk.damagedRecord !== undefined || !['up', 'down'].includes(server.condition);
}
