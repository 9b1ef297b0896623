// How a server's machine behaves: as a line of the test says, or else as the seed draws it for each
// start of each node.

import { type Choice, choiceNamed, type KitChoices } from '../common/declared/choices.ts';
import { valueOfSetting } from '../common/declared/own-settings.ts';
import { drawChance, saltOf } from '../common/determinism/random.ts';
import type { Packet } from '../common/packet.ts';
import { isClient } from '../common/endpoint.ts';
import type { World } from '../world.ts';
import type { Server } from './server.ts';

export function kitChoicesOf(world: World, server: Server): KitChoices | undefined {
  if (!hasChoices(world, server)) return undefined;
  return {
    interleavesIo: isChosen(world, server, 'interleavesIo'),
    splitsStreams: isChosen(world, server, 'splitsStreams'),
  };
}

/**
 * What the sender notices of a packet to a node that is down. A dead process refuses, and a dead
 * machine is silent. Undefined if this is a loss like any other.
 */
export function reactionOfDownNode(
  world: World,
  { from, to }: Packet,
): 'refusal' | 'silence' | undefined {
  const receiver = world.nodes[to];
  if (isClient(from) || receiver.core !== null || !hasChoices(world, receiver)) return undefined;
  const refuses = isChosen(world, receiver, 'refusesConnections');
  return refuses && !world.network.isCut(to, from) ? 'refusal' : 'silence';
}

/** Notes that a packet arrives. Returns whether it is a copy of one that the node took before a crash. */
export function outlivesConnection(world: World, server: Server, packet: Packet): boolean {
  if (isClient(packet.from) || !hasChoices(world, server)) return false;
  const first = server.takenBy?.get(packet);
  if (first !== undefined) return server.core === null || first < server.incarnation;
  if (server.core !== null) (server.takenBy ??= new Map()).set(packet, server.incarnation);
  return false;
}

/** Unless the seed draws them, only a line turns them on. */
function hasChoices(world: World, { ownSettings }: Server): boolean {
  if (world.raft.about.hasChoices !== true) return false;
  return areDrawn(world) || [...ownSettings.keys()].some(choiceNamed);
}

/** No earlier release had adapters with a view, so older editions have no runs of those to keep. */
function areDrawn({ edition, raft }: World): boolean {
  return edition.drawsChoices === true || raft.about.server !== undefined;
}

function isChosen(world: World, server: Server, name: Choice): boolean {
  const isDrawn =
    areDrawn(world) &&
    drawChance(saltOf(world.seed, `${name}/${server.id}`), server.incarnation, 0, 50);
  return valueOfSetting({ name, min: 0, max: 1, usual: Number(isDrawn) }, server.ownSettings) === 1;
}
