// Faults of connections: links are cut and healed.

import { type Connection, directionsOf } from '../network/network.ts';
import type { NodeId } from '../../core/index.ts';
import {
  type Endpoint,
  endpointCodes,
  endpointName,
  endpointNames,
  isClient,
  WORLD,
} from '../common/endpoint.ts';
import type { World } from '../world.ts';

/**
 * Divides the nodes: only nodes of the same group reach each other. Nodes in no group form one
 * more. Replaces earlier cuts between nodes.
 */
export function partition(world: World, groups: readonly (readonly NodeId[])[]): void {
  const groupOf = new Map<NodeId, number>();
  for (const [number, members] of groups.entries()) {
    for (const id of members) groupOf.set(world.node(id).id, number);
  }
  world.network.mend((from, to) => {
    if (isClient(from) || isClient(to)) return false;
    return (groupOf.get(from) ?? -1) === (groupOf.get(to) ?? -1);
  }, world.now);
  for (const from of world.nodes) {
    for (const to of world.nodes) {
      if ((groupOf.get(from.id) ?? -1) !== (groupOf.get(to.id) ?? -1)) {
        world.network.cut(from.id, to.id, world.now);
      }
    }
  }
  const rest = world.nodes.filter(({ id }) => !groupOf.has(id)).map(({ id }) => id);
  const all = rest.length === 0 ? groups : [...groups, rest];
  const code = all.map(endpointCodes).join(' | ');
  const text = all.map(endpointNames).join(' | ');
  world.noteFault(WORLD, `partition ${code}`, `the network is partitioned: ${text}`);
}

/** Cuts a node off from all other nodes, in both directions. Other cuts stay. */
export function isolate(world: World, id: NodeId): void {
  for (const other of world.nodes) {
    if (other.id === id) continue;
    world.network.cut(id, other.id, world.now);
    world.network.cut(other.id, id, world.now);
  }
  world.noteFault(id, 'isolate', 'is cut off from all other nodes');
}

/** Cuts one direction between two endpoints, or both. */
export function cut(world: World, connection: Connection): void {
  const { from, to, bothWays } = connection;
  for (const link of directionsOf(connection)) world.network.cut(link.from, link.to, world.now);
  const arrow = bothWays ? '<->' : '->';
  const text = `${endpointName(from)} ${arrow} ${endpointName(to)}`;
  world.noteFault(from, `cut ${text}`, `the link ${text} is cut`);
}

/** Mends all cut links, or those that touch one of some endpoints. Chances, delays and rules stay. */
export function heal(world: World, endpoints: readonly Endpoint[] | null = null): void {
  world.network.mend(
    (from, to) => endpoints === null || endpoints.includes(from) || endpoints.includes(to),
    world.now,
  );
  const code = endpoints === null ? 'heal' : `heal ${endpointCodes(endpoints)}`;
  const text = endpoints === null ? 'all links' : `the links of ${endpointNames(endpoints)}`;
  world.noteFault(WORLD, code, `${text} are whole again`);
}

/** Notes that a timed cut has ended. The code names the groups that other cuts still separate, for diagrams. */
export function noteEndOfCut(world: World, text: string): void {
  const { network, nodes } = world;
  const rest = new Set(nodes.filter(({ condition }) => condition !== 'absent').map(({ id }) => id));
  const groups: NodeId[][] = [];
  for (const first of rest) {
    const group = [first];
    rest.delete(first);
    for (const id of group) {
      const reached = [...rest].filter((to) => !network.isCut(id, to) || !network.isCut(to, id));
      for (const other of reached) rest.delete(other);
      group.push(...reached);
    }
    groups.push(group);
  }
  const code = groups.length > 1 ? `heal-to ${groups.map(endpointCodes).join(' | ')}` : 'heal';
  world.noteFault(WORLD, code, text);
}
