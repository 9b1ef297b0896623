// Other implementations run in processes of their own, where every call costs a round trip. What
// nodes get in a tick is mostly known when it begins, and nodes share nothing, so they can take it
// in one go. The world still hands out what follows in its own order. If something else comes first,
// a node starts again from before the wrong guess, which is slow but changes nothing.

import type { Node, NodeId } from '../core/index.ts';
import { isClient } from './common/endpoint.ts';
import type { Packet } from './common/packet.ts';
import type { Ahead, AheadPacket } from './common/raft.ts';
import { matches } from './network/network.ts';
import { isDurableBy } from './server/output-handler.ts';
import { isRunning, type RunningServer, type Server } from './server/server.ts';
import { isSnapshotDue } from './server/snapshot-policy.ts';
import { ticksOnce } from './server/timers.ts';
import type { World } from './world.ts';

/** What comes next. */
interface Prospect {
  /** Packets that are about to be delivered one after the other. */
  readonly due: readonly Packet[];
  /** Servers whose clocks move after that. */
  readonly ticking: readonly Server[];
  /** Writes that are due by this tick are durable before the next packet arrives. */
  readonly writesUntil: number;
}

/**
 * Lets nodes take what comes next. Returns the packets that were taken. A duplicated packet is among
 * them twice.
 */
export function lookAhead(
  world: World,
  { due, ticking, writesUntil }: Prospect,
): readonly Packet[] {
  const steps: Ahead[] = [];
  /** Nodes that may get something in between. */
  const waiting = new Set<NodeId>();
  for (const packet of due) {
    const { to } = packet;
    if (isClient(to) || packet.kind === 'client-response' || waiting.has(to)) continue;
    const server = world.nodes[to];
    if (!isRunning(server) || !arrives(world, server, packet)) continue;
    if (packet.kind !== 'other' && isCertain(world, packet)) {
      const isDurable = isDurableBy(world, server, writesUntil);
      steps.push({ node: server.core, packet, isDurable });
      if (!mayInterrupt(world, server)) continue;
    }
    waiting.add(to);
  }
  const clocks: Node[] = [];
  for (const server of ticking) {
    if (!isRunning(server) || waiting.has(server.id) || !ticksOnce(world, server)) continue;
    clocks.push(server.core);
  }
  if (steps.length + clocks.length > 0) world.raft.workAhead?.(steps, clocks);
  return steps.map(({ packet }) => packet);
}

/** Whether a packet gets to its node, as far as the network and the server can tell now. */
function arrives({ network }: World, { isLive }: Server, packet: Packet): boolean {
  if (!isLive || (network.hasCuts && network.isCut(packet.from, packet.to))) return false;
  if (network.rules.some(({ filter }) => matches(filter, packet))) return false;
  // A server answers stale reads without its node.
  return !('ask' in packet && packet.ask.kind === 'read' && packet.ask.manner === 'stale');
}

/** Whether the call is known that follows from a packet. */
function isCertain({ nodes, generation, onArrival }: World, packet: AheadPacket): boolean {
  if (packet.kind === 'client-request') {
    return packet.ask.kind === 'command' || packet.ask.kind === 'read';
  }
  // Nodes that came back, or were left behind, do not get everything.
  const isOld = generation > 0 || nodes[packet.to].options.memberAfterIndex > 0;
  return onArrival === null && !isOld;
}

/** Whether a server may call its node after a packet: at the end of a write, or with a snapshot. */
function mayInterrupt(world: World, { core, disk }: RunningServer): boolean {
  if (disk.pending.some((write) => write.due <= world.now)) return true;
  return isSnapshotDue(world, core, core.log.lastIndex);
}
