// Packets leave: they get an id, listeners see them, and the network takes or loses them.

import type { Packet } from './common/packet.ts';
import type { World } from './world.ts';

/** Sends a packet. Requests get an id; answers carry the one of their request, and an order needs none. */
export function send(world: World, packet: Packet): void {
  if (packet.id === 0 && packet.kind !== 'timeout-now') packet.id = world.nextMessageId();
  const { cause, now, on } = world;
  if (packet.kind === 'timeout-now')
    for (const listener of on.handedOver) listener.handedOver(packet);
  for (let offset = 0; offset < on.sent.length; offset++) on.sent[offset].sent(packet);
  const sending = world.network.send(packet, world.cause, now);
  if (sending !== 'once') {
    if (sending !== 'twice' && sending !== 'replayed') reportSnapshot(world, packet, false);
    for (const listener of on.diverted) listener.diverted(packet, sending);
  }
  world.cause = cause;
}

/** A server that sends a snapshot learns from the connection whether it arrived. */
export function reportSnapshot(world: World, packet: Packet, arrived: boolean): void {
  if (packet.kind !== 'snapshot-request') return;
  const sender = world.nodes[packet.from].core;
  if (sender !== null) world.raft.snapshotSent(sender, packet.to, arrived);
}
