// The packets of the simulated network: Raft messages, and the requests and responses of clients.

import type { Answer, Ask, SessionAsk } from '../../core/client/index.ts';
import type { Entry, Message, MessageId, NodeId, RequestId, Term } from '../../core/index.ts';
import { MESSAGE_KINDS } from '../../core/index.ts';
import type { Endpoint } from './endpoint.ts';

/** What the client library has sent to a `Host`, if that differs from the test's name and words for it. */
export interface SentRequest {
  readonly request: RequestId;
  readonly ask: Ask | SessionAsk;
}

export interface ClientRequest {
  readonly kind: 'client-request';
  readonly from: Endpoint;
  readonly to: NodeId;
  id: MessageId;
  readonly request: RequestId;
  readonly ask: Ask;
  readonly sent?: SentRequest;
}

export interface ClientResponse {
  readonly kind: 'client-response';
  readonly from: NodeId;
  readonly to: Endpoint;
  id: MessageId;
  readonly request: RequestId;
  readonly answer: Answer;
  readonly sent?: SentRequest;
}

/** A library-specific message that is not one of Raft's RPCs. */
export interface OtherMessage {
  readonly kind: 'other';
  readonly from: NodeId;
  readonly to: NodeId;
  id: MessageId;
  readonly term: Term;
  /** The library's name for this kind of message. */
  readonly name: string;
  readonly body: unknown;
  /** Set if the adapter does not report the content of messages. `term` is then meaningless. */
  readonly isOpaque?: boolean;
}

/**
 * On the network, a read that a `Host` forwards has the name of its client's request. `sent` is the host's own id,
 * which is new for each attempt.
 */
export type Carried<Sent extends Message = Message> = Sent & { readonly sent?: RequestId };

export type ReadResponsePacket = Carried<Extract<Message, { kind: 'read-response' }>>;

/** Anything on the network. */
export type Packet = Message | ClientRequest | ClientResponse | OtherMessage;
export type PacketKind = Packet['kind'];

/** All kinds of packets, in the order of their codes in hashes. Append only. */
export const PACKET_KINDS: readonly PacketKind[] = [
  ...MESSAGE_KINDS,
  'client-request',
  'client-response',
  'other',
];

/** A packet in flight. */
export interface Travelling {
  readonly packet: Packet;
  /** The id of the trace event that sent the packet; -1 without a trace. */
  readonly cause: number;
}

export function isSameRequest(one: RequestId, other: RequestId): boolean {
  return one.client === other.client && one.sequence === other.sequence;
}

/** The ids of the client requests in these entries, in log order. */
export function requestsOf(entries: readonly Entry[]): readonly RequestId[] {
  return entries.flatMap(({ request }) => (request.sequence > 0 ? [request] : []));
}

/** The client request a packet belongs to, if it belongs to exactly one. */
export function requestOf(packet: Packet): RequestId | null {
  switch (packet.kind) {
    case 'client-request':
    case 'client-response':
      return packet.request;
    case 'append-request':
    case 'fetch-response':
      return packet.entries.length === 1 ? packet.entries[0].request : null;
    case 'read-request':
    case 'read-response':
      return packet.request;
    default:
      return null;
  }
}
