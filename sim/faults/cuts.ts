// Faults of connections: links are cut and healed.

import { type Connection, directionsOf, involvesFutureNodes, type Link } from '../network/link.ts';
import type { NodeId } from '../../core/index.ts';
import {
  type Endpoint,
  endpointCodes,
  endpointName,
  endpointNames,
  isClient,
  FUTURE_NODES,
  WORLD,
} from '../common/endpoint.ts';
import type { World } from '../world/world.ts';
import { everyNode } from './later-nodes.ts';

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
  const ids = everyNode(world);
  for (const from of ids) {
    for (const to of ids) {
      if ((groupOf.get(from) ?? -1) !== (groupOf.get(to) ?? -1)) {
        world.network.cut(from, to, world.now);
      }
    }
  }
  const rest = world.nodes.filter(({ id }) => !groupOf.has(id)).map(({ id }) => id);
  const all = rest.length === 0 ? groups : [...groups, rest];
  const code = all
    .map((group) => endpointCodes(group.filter((id) => id !== FUTURE_NODES)))
    .join(' | ');
  const text = all.map(endpointNames).join(' | ');
  world.noteFault(WORLD, `partition ${code}`, `the network is partitioned: ${text}`);
}

/** Cuts a node off from all other nodes, in both directions. Other cuts stay. */
export function isolate(world: World, id: NodeId): void {
  for (const other of everyNode(world)) {
    if (other === id && id !== FUTURE_NODES) continue;
    world.network.cut(id, other, world.now);
    world.network.cut(other, id, world.now);
  }
  world.noteFault(id, 'isolate', 'is cut off from all other nodes');
}

/** Cuts one direction between two endpoints, or both. */
export function cut(world: World, connection: Connection): void {
  const { from, to, bothWays } = connection;
  for (const link of directionsOf(connection)) world.network.cut(link.from, link.to, world.now);
  if (involvesFutureNodes(connection)) return;
  const arrow = bothWays ? '<->' : '->';
  const text = `${endpointName(from)} ${arrow} ${endpointName(to)}`;
  world.noteFault(from, `cut ${text}`, `the link ${text} is cut`);
}

/**
 * Heals all cut links, or only those that touch `endpoints`. Random loss, delays, and drop or hold rules
 * stay.
 */
export function heal(world: World, endpoints: readonly Endpoint[] | null = null): void {
  world.network.mend(
    (from, to) => endpoints === null || endpoints.includes(from) || endpoints.includes(to),
    world.now,
  );
  // Healing one side of a partition ends it, so nodes that join later are not cut off either.
  if (endpoints !== null && hasNoCutBetweenNodes(world))
    world.network.mend(
      (from, to) => involvesFutureNodes({ from, to }) && isLinkBetweenNodes({ from, to }),
      world.now,
    );
  const named = endpoints?.filter((end) => end !== FUTURE_NODES);
  const code = named === undefined ? 'heal' : `heal ${endpointCodes(named)}`;
  const text = endpoints === null ? 'all links' : `the links of ${endpointNames(endpoints)}`;
  world.noteFault(WORLD, code, `${text} are whole again`);
}

/** Heals these directions of links, and leaves all others as they are. `text` is for the trace. */
export function healLinks(world: World, links: readonly Link[], text: string): void {
  for (const { from, to } of links) world.network.mendLink(from, to, world.now);
  noteEndOfCut(world, text);
}

/** Whether no link between two existing nodes is cut. */
function hasNoCutBetweenNodes({ network }: World): boolean {
  return network.cutLinks().filter(isLinkBetweenNodes).every(involvesFutureNodes);
}

function isLinkBetweenNodes({ from, to }: Link): boolean {
  return !isClient(from) && !isClient(to);
}

/** Notes that some cuts have ended. The code names the groups that other cuts still separate, for diagrams. */
export function noteEndOfCut(world: World, text: string): void {
  const { network, nodes } = world;
  const rest = new Set(nodes.filter(({ life }) => life.condition !== 'absent').map(({ id }) => id));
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
