// The fields of a delivered packet that go into the hash of a run.

import type { Answer, Ask } from '../../../core/client/index.ts';
import type { AppendRequest, AppendResponse } from '../../../core/index.ts';
import type { RollingHash } from './hash.ts';
import type { Packet } from '../packet.ts';

/**
 * Hashes a delivery: its tick, kind, sender, receiver and content. The numbers for the kinds must never change.
 */
export function hashPacket(hash: RollingHash, now: number, packet: Packet): void {
  const { kind } = packet;
  if (kind === 'append-request') return hashAppendRequest(hash, now, packet);
  if (kind === 'append-response') return hashAppendResponse(hash, now, packet);
  hash.add(now);
  hash.add(packet.from * 8192 + packet.to);
  switch (kind) {
    case 'pre-vote-request':
    case 'vote-request':
      hash.add(packet.kind === 'vote-request' ? 3 : 4);
      hash.add(packet.term);
      hash.add(packet.lastLogIndex);
      hash.add(packet.lastLogTerm);
      return;
    case 'pre-vote-response':
    case 'vote-response':
      hash.add(packet.kind === 'vote-response' ? 5 : 6);
      hash.add(packet.granted ? packet.term : -packet.term);
      return;
    case 'client-request':
      hash.add(7);
      hash.add(packet.request.sequence);
      return hashRequestBody(hash, packet.ask);
    case 'client-response':
      hash.add(8);
      hash.add(packet.request.sequence);
      return hashAnswer(hash, packet.answer);
    case 'snapshot-request':
      hash.add(9);
      hash.add(packet.index);
      hash.add(packet.offset);
      hash.add(packet.dataChecksum);
      return;
    case 'snapshot-response':
      hash.add(10);
      hash.add(packet.matchIndex);
      hash.add(packet.offset);
      return;
    case 'timeout-now':
      hash.add(11);
      hash.add(packet.term);
      return;
    case 'read-request':
    case 'read-response':
      hash.add(packet.kind === 'read-request' ? 12 : 13);
      hash.add(packet.request.client);
      hash.add(packet.request.sequence);
      hash.add(packet.kind === 'read-response' ? packet.readIndex : -1);
      return;
    case 'other':
      hash.add(16);
      return hash.addText(packet.name);
    case 'fetch-request':
      hash.add(14);
      hash.add(packet.commitIndex);
      hash.add(packet.snapshotOffset);
      return;
    case 'fetch-response':
      hash.add(15);
      hash.add(packet.commitIndex);
      hash.add(packet.entries.length);
  }
}

export function hashAppendRequest(hash: RollingHash, now: number, request: AppendRequest): void {
  hash.addFour(now, request.from * 8192 + request.to, 1, request.term);
  hash.add(request.prevLogIndex);
  hash.add(request.entries.length);
  hash.add(request.leaderCommit);
}

export function hashAppendResponse(hash: RollingHash, now: number, response: AppendResponse): void {
  hash.addFour(now, response.from * 8192 + response.to, 2, response.term);
  hash.add(response.success ? response.matchIndex : -response.rejectedIndex - 1);
}

/**
 * Hashes the body of a client request. Frequent kinds are hashed field by field, which is faster than
 * `addData`.
 */
function hashRequestBody(hash: RollingHash, ask: Ask): void {
  if (ask.kind === 'command') return hash.addText(ask.command);
  hash.addText(ask.kind);
  if (ask.kind === 'transfer') return hash.add(ask.target);
  if (ask.kind === 'change') return hash.addData(ask.change);
  hash.addText(ask.query);
  hash.addText(ask.manner);
}

function hashAnswer(hash: RollingHash, answer: Answer): void {
  if (answer.ok && answer.kind === 'applied') {
    hash.add(answer.result.outcome === 'done' ? 1 : 2);
    hash.addText(answer.result.value);
    hash.add(answer.index);
    hash.add(answer.term);
  } else if (!answer.ok && answer.reason === 'not-leader') {
    hash.add(0);
    hash.addText(answer.reason);
    hash.add(answer.leader);
  } else if (!answer.ok && answer.reason === 'no-change') {
    // Leave out the answer's configuration: the entry that created it is already in the hash.
    hash.addData({ ok: false, reason: answer.reason });
  } else hash.addData(answer);
}
