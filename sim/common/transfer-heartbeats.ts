// While a chunk of a snapshot is unanswered, the built-in Raft's heartbeat is a snapshot-request without
// data. Neither that heartbeat nor its response is what a test means by a chunk or its acknowledgement.

import type { Output } from '../../core/index.ts';
import type { Packet } from './packet.ts';

/** A response looks like a rejection, so it is recognized when it is made. Copies of a world share packets. */
const responses = new WeakSet<object>();

export function isOfTransferHeartbeat(packet: Packet): boolean {
  // A library's snapshot has no size, because its data is in the message's body.
  if (packet.kind === 'snapshot-request') return packet.piece === '' && packet.offset < packet.size;
  return packet.kind === 'snapshot-response' && responses.has(packet);
}

/** Call this with the output of a node that has handled a leader's request. */
export function noteResponseTo(request: Packet, out: Output): void {
  if (request.kind !== 'snapshot-request' || !isOfTransferHeartbeat(request)) return;
  for (const message of [...out.messages, ...out.messagesAfterWrite])
    noteResponse(request, message);
}

export function noteResponse(request: Packet, response: Packet): void {
  if (request.kind !== 'snapshot-request' || response.kind !== 'snapshot-response') return;
  // A response that reports the installed snapshot is an acknowledgement, whatever has caused it.
  if (isOfTransferHeartbeat(request) && response.matchIndex === 0 && response.term === request.term)
    responses.add(response);
}
