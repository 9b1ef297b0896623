// Makes the calls that the world expects next in one round trip. See sim/look-ahead.ts.

import type { Message, Node, RequestId } from '../../core/index.ts';
import { type Ahead, type AheadPacket, readCommand, readsThroughLog } from '../index.ts';
import { standsStill } from './former-names.ts';
import type { Adapter } from './adapter.ts';
import type { MirroredNode } from './mirror/mirror.ts';
import type { Carried } from './mirror/packets.ts';
import { type NodeCall, WRITTEN } from './past.ts';
import { RoundTrip } from './round-trip.ts';
import { commandData } from './translate.ts';

/** The most ends of writes that are guessed for one packet. */
const GUESSED_WRITES_MAX = 5;

/** See `Raft.workAhead`. */
export function workAhead(
  adapter: Adapter,
  steps: readonly Ahead[],
  ticking: readonly Node[],
  writing: readonly Node[],
): void {
  const clocks = ticking.filter((node) => !isAhead(node) && !standsStill(node));
  if (steps.length + clocks.length === 0) return;
  const trip = new RoundTrip();
  for (const { node, packet, isDurable } of steps.filter((step) => !isAhead(step.node))) {
    const { remote } = node as MirroredNode;
    const turn = packet.kind === 'client-request' ? packet.request : packet;
    trip.add(remote, turn, callFor(node as MirroredNode, packet));
    if (isDurable) trip.addWrites(remote, writesAfter(node, packet, adapter.writesInRow));
  }
  for (const node of clocks) trip.addTick((node as MirroredNode).remote);
  for (const node of writing) {
    const { remote, mirror } = node as MirroredNode;
    const isNext = clocks.includes(node) && remote.deliveries.length === 0;
    if (isNext && mirror.writes[0] > 0) trip.add(remote, 'written', WRITTEN);
  }
  trip.make(adapter);
}

function isAhead(node: Node): boolean {
  return (node as MirroredNode).remote.answerAhead !== undefined;
}

/** How many writes may follow from a packet, one after the other. Guessing too many does no harm. */
function writesAfter({ role, currentTerm, log }: Node, packet: AheadPacket, inRow: number): number {
  if (packet.kind === 'client-request') {
    return packet.ask.kind === 'command' && role.kind === 'leader' ? 1 : 0;
  }
  const most = Math.min(inRow, GUESSED_WRITES_MAX);
  if ('term' in packet && packet.term > currentTerm) return most;
  if (packet.kind !== 'append-request') return HARMLESS.has(packet.kind) ? 0 : most;
  if (packet.entries.length === 0) return 0;
  return packet.prevLogIndex < log.lastIndex ? Math.min(most, 2) : 1;
}

/** Kinds of messages after which a node has nothing to write, unless their term is new to it. */
const HARMLESS: ReadonlySet<Message['kind']> = new Set([
  'append-response',
  'pre-vote-request',
  'read-request',
  'read-response',
  'snapshot-response',
]);

export function callFor(node: MirroredNode, packet: AheadPacket): NodeCall {
  if (packet.kind !== 'client-request') return { call: 'step', body: (packet as Carried).body };
  const { ask, request } = packet;
  if (ask.kind === 'command') return proposalOf(ask.command, request);
  if (ask.kind === 'read' && readsThroughLog(node.mirror.adapter.about))
    return proposalOf(readCommand(ask.query), request);
  return readOf(
    node,
    node.remote.nameOfRead(request),
    ask.kind === 'read' && ask.manner === 'lease',
  );
}

export function readOf({ mirror }: MirroredNode, request: string, byLease: boolean): NodeCall {
  const lease = byLease && mirror.adapter.about.can.has('reads-beside-leases');
  return lease ? { call: 'read', request, lease } : { call: 'read', request };
}

export function proposalOf(command: string, request: RequestId): NodeCall {
  return { call: 'propose', data: commandData(request, command) };
}
