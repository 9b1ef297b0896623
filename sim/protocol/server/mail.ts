// Translates one node's RPCs into Raft messages, and matches each response to its request.

import type { AdapterMessage } from '../messages.ts';
import type { KitOutput, ServerHello } from '../schema/server.ts';
import type { LogHistory } from './history.ts';
import type { ServerMemoryTracker } from './memory.ts';
import { type DerivedOutput, addNotice } from './output.ts';
import { describeRequest, describeResponse, type RaftMessageFields } from './rpcs.ts';
import { type StreamPlace, StreamRpcs } from './streams.ts';

type KitMessage = NonNullable<KitOutput['messages']>[number] & { readonly place?: StreamPlace };

/** Wraps a message's `body` with facts about the sender. The receiving server gets only the `body`. */
export interface RpcEnvelope {
  readonly body: unknown;
  readonly from: number;
  readonly term: number;
  readonly history?: LogHistory | undefined;
  /** The term in which the sender claims to be leader, if it does. */
  readonly leads?: number | undefined;
  readonly request?: { readonly id: string; readonly description: RaftMessageFields } | undefined;
  readonly place?: StreamPlace | undefined;
}

export class RpcTranslator {
  private readonly id: number;
  private readonly server: ServerHello;
  private readonly memory: ServerMemoryTracker;
  private readonly streams: StreamRpcs;
  /** The Raft requests that this node has not answered yet, keyed by sender and RPC id. */
  private readonly unanswered = new Map<string, RaftMessageFields>();

  constructor(id: number, server: ServerHello, memory: ServerMemoryTracker) {
    this.id = id;
    this.server = server;
    this.memory = memory;
    this.streams = new StreamRpcs(server);
  }

  /**
   * Records what an incoming message shows about its sender. Returns the body to deliver, and whether its stream
   * lets the server read nothing, or more than this message.
   */
  receive({ body, from, term, history, leads, request, place }: RpcEnvelope): {
    body: unknown;
    notice: 'unread' | 'read-waiting' | undefined;
  } {
    const freesOthers = place !== undefined && this.streams.holdsUpAnother(place);
    const isUnread = place !== undefined && this.streams.receive(from, place);
    this.memory.heardTerm = Math.max(this.memory.heardTerm, term);
    if (history !== undefined) this.memory.noteHistory(history);
    if (request !== undefined) this.unanswered.set(`${from} ${request.id}`, request.description);
    if (leads !== undefined) this.memory.noteLeader(from, leads, request?.description);
    return { body, notice: isUnread ? 'unread' : freesOthers ? 'read-waiting' : undefined };
  }

  /** Records the loss of one of this node's messages, and returns its body. */
  lose({ body, place }: RpcEnvelope): unknown {
    if (place !== undefined) this.streams.lose(place);
    return body;
  }

  /** Makes a request or a response of an outgoing message of a bare stream. Call it once, before the others. */
  identify(message: KitMessage): KitMessage {
    if (message.rpc?.position === undefined) return message;
    return { ...message, ...this.streams.identify(message.rpc, message.to) };
  }

  /**
   * The Raft fields of an outgoing message. Undefined if the adapter's `rpcs` do not name it, or if it is a
   * response that Raft's rules cannot use. `term` is the sender's term in its latest view.
   */
  describe(
    { rpc, to }: KitMessage,
    term: number,
    out: DerivedOutput,
  ): RaftMessageFields | undefined {
    if (rpc === undefined) return undefined;
    if (rpc.response !== true) return describeRequest(rpc, this.server);
    const key = `${to} ${rpc.id}`;
    const request = this.unanswered.get(key);
    if (request === undefined) return undefined;
    this.unanswered.delete(key);
    const response = describeResponse(rpc, request, term, this.server);
    if (response === undefined || response.term >= request.term || term < request.term)
      return response;
    // The handler filled in its reply before it adopted the request's term. The caller gets that reply
    // unchanged, and knows which request it answers. So the checks treat it as a reply in the request's term.
    addNotice(out, { kind: 'exempt', name: 'vote-not-asked-for/earlier-term-in-reply' });
    return { ...response, term: request.term };
  }

  /** Wraps an outgoing message. `memory` must already be updated with the view that came with the message. */
  send(
    { rpc, place, ...message }: KitMessage,
    description: RaftMessageFields | undefined,
  ): AdapterMessage {
    const { status, log } = this.memory;
    const isLeaderRequest =
      description === undefined
        ? status?.role === 'leader' && rpc?.response !== true
        : description.kind === 'append-request' || description.kind === 'snapshot-request';
    const isNamedRequest = description !== undefined && rpc !== undefined && rpc.response !== true;
    const body: RpcEnvelope = {
      body: message.body,
      from: this.id,
      term: (description ?? status)?.term ?? 0,
      history: isLeaderRequest || description === undefined ? log.last : undefined,
      leads: isLeaderRequest ? (description ?? status)?.term : undefined,
      request: isNamedRequest ? { id: rpc.id, description } : undefined,
      place,
    };
    return description === undefined
      ? { ...message, body }
      : { ...description, to: message.to, body };
  }
}
