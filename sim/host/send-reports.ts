// Delivery reports: a host tells its node that a message was lost, or that a snapshot has arrived.

import type { Node } from '../../core/index.ts';
import type { Packet } from '../common/packet.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import type { HostWorld } from './host-world.ts';

/** Tells the sender of a snapshot whether it arrived, as a real transport would. Ignores other packets. */
export function reportSnapshot(world: HostWorld, packet: Packet, arrived: boolean): void {
  if (packet.kind !== 'snapshot-request') return;
  const sender = world.nodes[packet.from].core;
  if (sender !== null) world.raft.snapshotSent(sender, packet.to, arrived);
}

/** Queues the report of a lost packet for its sender's next tick, if the sender would notice the loss. */
export function reportLoss(
  world: HostWorld,
  packet: Packet,
  reaction?: 'refusal' | 'silence',
): void {
  reportSnapshot(world, packet, false);
  const isTold = reaction ? reaction === 'refusal' : world.raft.library?.hearsOfLosses === true;
  if (!isTold || !('body' in packet && 'incarnation' in packet)) return;
  const sender = world.nodes[packet.from];
  // Connections end with their process, so a node never hears of what it sent before a restart.
  if (sender.core === null || packet.incarnation !== sender.life.incarnation) return;
  sender.transport.noteLoss(packet.body, reaction === 'refusal');
}

/**
 * Tells the sender of a snapshot that it was discarded before its receiver read it. A leader may send that
 * receiver nothing more until it learns what became of a snapshot, as etcd's documentation of
 * `ReportSnapshot` warns.
 */
export function reportDiscarded(world: HostWorld, packet: Packet): void {
  reportSnapshot(world, packet, false);
}

/** Tells a node which of its messages were lost since its last tick. */
export function deliverLossReports(world: HostWorld, host: SimulatedHost, core: Node): void {
  const { lostBodies, refusedBodies } = host.transport;
  host.transport.forgetLosses();
  for (const body of lostBodies) {
    if (host.core !== core || world.halted) return;
    const lost = { call: 'lost', body, ...(refusedBodies.includes(body) && { refused: true }) };
    world.call(host, core, (out) => world.raft.library?.order(core, lost, out));
  }
}
