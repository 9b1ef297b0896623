// Detects the coverage points in which a message only just arrives, or only just fails to.

import { isClient } from '../common/endpoint.ts';
import type { Packet } from '../common/packet.ts';
import type { DetectorContext } from './call.ts';

/** For each kind of response, the role that waits for it and times out without it. */
const WAITING_ROLES: Readonly<Partial<Record<Packet['kind'], string>>> = {
  'append-response': 'leader',
  'vote-response': 'candidate',
  'pre-vote-response': 'pre-candidate',
};

/** Records when the network first holds back a response on a link. */
export function recordHeldResponse(
  { world, memory }: DetectorContext,
  { kind, from, to }: Packet,
): void {
  const link = `${from}/${to}`;
  if (WAITING_ROLES[kind] === undefined || memory.heldAnswers.has(link)) return;
  memory.heldAnswers.set(link, { tick: world.now, term: world.nodes[to].core?.currentTerm ?? -1 });
}

/** Records a delivery, and detects a held response that arrives just before its receiver would time out. */
export function coverJustInTimeResponse(
  { world, memory, reach }: DetectorContext,
  packet: Packet,
): void {
  memory.delivered = packet;
  memory.deliveredAt = world.now;
  if (memory.heldAnswers.size === 0) return;
  const { kind, from, to } = packet;
  const held = memory.heldAnswers.get(`${from}/${to}`);
  if (held === undefined || WAITING_ROLES[kind] === undefined) return;
  memory.heldAnswers.delete(`${from}/${to}`);
  const { core, state, options } = world.nodes[to];
  if (state !== WAITING_ROLES[kind] || core?.currentTerm !== held.term) return;
  const ticks = world.now - held.tick;
  if (
    3 * ticks >= 2 * options.electionTimeoutTicksMin &&
    ticks <= options.electionTimeoutTicksMax
  ) {
    reach('answer-just-in-time');
  }
}

/** When links are cut, records the last packet that was delivered in the same tick. */
export function recordDeliveryBeforeCut({ world, memory }: DetectorContext): void {
  memory.deliveredBeforeCut = memory.deliveredAt === world.now ? memory.delivered : null;
}

/**
 * Runs when a cut link drops a packet. Detects a cut in the middle of a broadcast, or of the responses to one.
 */
export function coverPacketLostToCut(
  { world, memory, reach }: DetectorContext,
  { kind, from, to }: Packet,
): void {
  reach('message-cut-off-under-way');
  const last = memory.deliveredBeforeCut;
  if (last?.kind !== kind || isClient(from) || isClient(to)) return;
  const sharesOneEnd = (last.from === from) !== (last.to === to);
  if (sharesOneEnd && world.network.cutSince(from, to) === world.now)
    reach('cut-between-deliveries');
}
