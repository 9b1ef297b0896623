// Sending of packets: each gets an id, is shown to the listeners, and goes to the network.

import { checkInFlight } from './bounds.ts';
import type { Endpoint } from '../common/endpoint.ts';
import type { Packet } from '../common/packet.ts';
import { linkKey } from '../network/link.ts';
import type { Sending } from '../network/network.ts';
import { countSending } from './node-events.ts';
import { reportLoss } from './send-reports.ts';
import { noteSentSnapshot } from './transfers.ts';
import type { HostWorld } from './host-world.ts';

/** Sends a packet. A request gets a new id, a response keeps the id of its request, and TimeoutNow needs none. */
export function send(world: HostWorld, packet: Packet): void {
  const { kind, from, to } = packet;
  const { cause, on } = world;
  if (kind === 'timeout-now') for (const listener of on.handedOver) listener.handedOver(packet);
  else if (packet.id === 0) packet.id = world.counts.nextMessageId();
  if (kind === 'client-request') world.counts.addEntriesAsked(1);
  else if (kind === 'vote-request' || kind === 'pre-vote-request') world.counts.addVoteRequest();
  else if (kind === 'snapshot-request' || kind === 'fetch-response')
    noteSentSnapshot(world, packet);
  countSending(world, packet);
  if (world.isFast) world.checks.sent(packet);
  else for (let offset = 0; offset < on.sent.length; offset++) on.sent[offset].sent(packet);
  dispatch(world, packet, from, to);
  world.setCause(cause);
}

/** Gives a packet to the network. The caller passes `from` and `to`, because reading them again is slow. */
export function dispatch(world: HostWorld, packet: Packet, from: Endpoint, to: Endpoint): void {
  const sending = world.network.send(packet, linkKey(from, to), world.cause, world.now);
  // The fault may have been set long ago, but it has its effect now.
  if (sending === 'delayed') world.noteDisturbance();
  else if (sending !== 'once') reportLossOrDuplicate(world, packet, sending);
  checkInFlight(world);
}

function reportLossOrDuplicate(
  world: HostWorld,
  packet: Packet,
  sending: Exclude<Sending, 'once' | 'delayed'>,
): void {
  if (sending !== 'twice' && sending !== 'replayed') reportLoss(world, packet);
  else if (packet.kind === 'client-request') world.clients.noteCopied(packet.request);
  for (const listener of world.on.diverted) listener.diverted(packet, sending);
}
