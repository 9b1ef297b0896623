// The behaviour of the operating system under a whole server, such as whether it splits streams. A test can
// set each choice. Otherwise the seed draws it for each start of each node.

import type { OsChoice, KitChoices } from '../common/declared/choices.ts';
import { valueOfSetting } from '../common/declared/own-settings.ts';
import { drawChance, saltOf } from '../common/determinism/random.ts';
import type { Packet } from '../common/packet.ts';
import { isClient } from '../common/endpoint.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import type { HostWorld } from './host-world.ts';

export function kitChoicesOf(world: HostWorld, host: SimulatedHost): KitChoices | undefined {
  if (world.raft.about.hasChoices !== true) return undefined;
  return {
    interleavesIo: isChosen(world, host, 'interleavesIo'),
    splitsStreams: isChosen(world, host, 'splitsStreams'),
  };
}

/**
 * What a node notices when it sends to a node that is down: a refused connection if only the process is dead,
 * or silence if the machine is. Undefined if the packet counts as an ordinary loss.
 */
export function reactionOfDownNode(
  world: HostWorld,
  { from, to }: Packet,
): 'refusal' | 'silence' | undefined {
  const receiver = world.nodes[to];
  if (isClient(from) || receiver.core !== null || world.raft.about.hasChoices !== true)
    return undefined;
  const refuses = isChosen(world, receiver, 'refusesConnections');
  return refuses && !world.network.isCut(to, from) ? 'refusal' : 'silence';
}

/**
 * Records a packet's arrival. Returns true for a duplicate of a packet that the node received before it
 * crashed, which no real connection could deliver.
 */
export function isDuplicateFromBeforeCrash(
  world: HostWorld,
  host: SimulatedHost,
  packet: Packet,
): boolean {
  if (isClient(packet.from) || world.raft.about.hasChoices !== true) return false;
  const first = host.transport.takerOf(packet);
  if (first !== undefined) return host.core === null || first < host.life.incarnation;
  if (host.core !== null) host.transport.noteTaken(packet, host.life.incarnation);
  return false;
}

function isChosen(world: HostWorld, host: SimulatedHost, name: OsChoice): boolean {
  const isDrawn = drawChance(
    saltOf(world.seed, `${name}/${host.id}`),
    host.life.incarnation,
    0,
    50,
  );
  return (
    valueOfSetting({ name, min: 0, max: 1, usual: Number(isDrawn) }, host.life.ownSettings) === 1
  );
}
