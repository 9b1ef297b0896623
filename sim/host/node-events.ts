// The events that a test can wait for, and that a random run aims its faults at. The node reports
// some of them. The host sees the others itself, so those work with any implementation.

import { type CoreEvent, type LogIndex, NOBODY, type NodeId } from '../../core/index.ts';
import type { Packet } from '../common/packet.ts';
import { possibleReasonsOf } from '../common/possible-reasons.ts';
import type { NodeEventKind } from '../node/event-counts.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import { isOfTransferHeartbeat } from '../common/transfer-heartbeats.ts';
import type { HostWorld } from './host-world.ts';

export function countEvent(
  world: HostWorld,
  host: SimulatedHost,
  kind: NodeEventKind,
  peer: NodeId = NOBODY,
): void {
  host.events.count(kind);
  if (peer !== NOBODY) host.events.countDetails(kind, peer, []);
  world.hooks.onEvent?.({ kind, node: host.id, peer });
}

/** Counts an event that a node has reported. */
export function countCoreEvent(world: HostWorld, host: SimulatedHost, event: CoreEvent): void {
  const peer = peerOf(event);
  const reasons = possibleReasonsOf(event);
  if (peer !== NOBODY || reasons.length > 0) host.events.countDetails(event.kind, peer, reasons);
  // Random runs draw differently for an event with a peer, so they do not learn this one.
  countEvent(world, host, event.kind);
}

/** The node that is rejected, or to which the node turns. */
function peerOf(event: CoreEvent): NodeId {
  switch (event.kind) {
    case 'vote-refused':
      return event.candidate;
    case 'append-refused':
    case 'checksum-mismatch':
    case 'snapshot-refused':
      return event.leader;
    case 'transfer-started':
    case 'transfer-aborted':
      return event.target;
    case 'attached':
      return event.source;
    default:
      return NOBODY;
  }
}

/** Counts the node event that sending this packet amounts to, such as `vote-granted`, if there is one. */
export function countSending(world: HostWorld, packet: Packet): void {
  const kind = eventOf(packet);
  if (kind !== undefined) countEvent(world, world.nodes[packet.from], kind, packet.to);
}

function eventOf(packet: Packet): NodeEventKind | undefined {
  switch (packet.kind) {
    case 'vote-request':
      return 'vote-requested';
    case 'vote-response':
      return packet.granted ? 'vote-granted' : undefined;
    case 'snapshot-request':
      return isOfTransferHeartbeat(packet) ? undefined : 'snapshot-sent';
    case 'timeout-now':
      return 'timeout-now-sent';
    default:
      return undefined;
  }
}

/**
 * If a call has overwritten or removed entries from `changedFrom` on, counts the truncation and marks the
 * proposals that it hit. `world.before` must have been captured.
 */
export function noteTruncation(world: HostWorld, host: SimulatedHost, changedFrom: LogIndex): void {
  const { lastIndex } = world.before;
  if (changedFrom === 0 || changedFrom > lastIndex) return;
  countEvent(world, host, 'log-truncated');
  host.requests.markTruncated(changedFrom, lastIndex);
}
