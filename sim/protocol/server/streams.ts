// Makes RPCs of the messages on bare TCP streams. A kit only finds where each message ends, and gives its JSON.
// Its name, whether it is a reply, and which request it answers follow here, from the adapter's `rpcs`.

import type { KitRpc, RpcNames, ServerHello } from '../schema/server.ts';
import { callIdsIn, hasName, layersOf, namesIn } from './content.ts';
import { remembered } from './remembered.ts';
import {
  describeRequest,
  describeResponse,
  type RaftMessageFields,
  RPC_MATCH_ORDER,
  rpcFieldReaderOf,
  undefinedIfUnreadable,
} from './rpcs.ts';

/** Some requests are never answered, so only a peer's last ones are remembered. */
const OPEN_REQUESTS_MAX = 1000;
/** The `position` of a datagram, which may come twice or out of order. */
const UNORDERED = -1;

/** What the receiver of a message must know to recognise the reply. */
export interface StreamPlace {
  readonly connection: string;
  readonly position: number;
  /** Undefined for a reply. */
  readonly request?: OpenRequest;
}

interface OpenRequest {
  readonly connection: string;
  readonly position: number;
  readonly id: string;
  readonly name: string;
  readonly callIds: readonly string[];
  /** Undefined unless the adapter names the request, with the right fields. */
  readonly description: RaftMessageFields | undefined;
}

/** What the JSON of a message says about it, whatever came before. */
interface Naming {
  /** The adapter's name for a request. */
  readonly name: string | undefined;
  /** What the message calls itself, or an empty text. */
  readonly ownName: string;
  /** The names of the requests to which the adapter names it as a reply. */
  readonly answers: readonly string[];
  readonly callIds: readonly string[];
}

/** All nodes of an adapter's process share one cache. */
const namings = new WeakMap<ServerHello, (fields: string) => Naming>();

/** The streams of one node. */
export class StreamRpcs {
  private readonly server: ServerHello;
  private readonly namingOf: (fields: string) => Naming;
  /** Whether replies are messages with names of their own, on any connection. */
  private readonly hasNamedReplies: boolean;
  /** By connection: the position that the server reads next, and the messages that wait behind it. */
  private readonly inboxes = new Map<string, { next: number; early: StreamPlace[] }>();
  /** The connections that have broken, because a message of this node was lost. */
  private readonly broken = new Set<string>();
  /** By peer: the requests that the server can have read, and has not answered. */
  private readonly open = new Map<number, OpenRequest[]>();

  constructor(server: ServerHello) {
    this.server = server;
    const named = RPC_MATCH_ORDER.flatMap((kind) => server.rpcs?.[kind] ?? []);
    this.hasNamedReplies = named.some(({ reply }) => reply !== undefined);
    this.namingOf = namings.getOrInsertComputed(server, () =>
      remembered((fields) => namingOf(fields, named)),
    );
  }

  /**
   * Notes an incoming message. As in TCP, a duplicate does not count, and no message overtakes another. Returns
   * whether the server cannot read the message now, because it is early or its connection has broken.
   */
  receive(from: number, place: StreamPlace): boolean {
    if (place.position === UNORDERED) {
      this.noteRead(from, place);
      return false;
    }
    if (this.broken.has(place.connection)) return true;
    const inbox = this.inboxes.getOrInsert(place.connection, { next: 0, early: [] });
    if (place.position < inbox.next) return false;
    inbox.early.push(place);
    for (let next; (next = inbox.early.find(({ position }) => position === inbox.next));) {
      inbox.next += 1;
      inbox.early = inbox.early.filter(({ position }) => position >= inbox.next);
      this.noteRead(from, next);
    }
    return place.position >= inbox.next;
  }

  /** Whether the server reads this message next, and another one has arrived behind it. Ask before `receive`. */
  holdsUpAnother({ connection, position }: StreamPlace): boolean {
    const inbox = this.inboxes.get(connection);
    return inbox?.next === position && inbox.early.some((one) => one.position === position + 1);
  }

  lose({ connection }: StreamPlace): void {
    this.broken.add(connection);
  }

  /** An outgoing message as a request or a response. An RPC that the kit has carried as such stays as it is. */
  identify(message: KitRpc, to: number): { rpc: KitRpc; place?: StreamPlace } {
    const { id: connection, position, fields } = message;
    if (position === undefined) return { rpc: message };
    const { name, ownName, answers, callIds } = this.namingOf(fields);
    const open = this.open.get(to) ?? [];
    const candidates = open.filter((request) =>
      this.hasNamedReplies
        ? answers.includes(request.name) && !this.missesSnapshot(message, request)
        : request.connection === connection &&
          (name === undefined || this.isEcho(message, name, request)),
    );
    if (this.beginsWithGreeting(message, candidates))
      open.splice(open.indexOf(candidates.splice(0, 1)[0]), 1);
    const answered = this.requestAnsweredBy(message, callIds, candidates);
    if (answered !== undefined) {
      open.splice(open.indexOf(answered), 1);
      return { rpc: this.asResponse(message, answered), place: { connection, position } };
    }
    const id = `${connection}#${position}`;
    const rpc = { id, name: name ?? ownName, fields, position };
    if (name === undefined && this.hasNamedReplies)
      return { rpc: { ...rpc, response: answers.length > 0 }, place: { connection, position } };
    const description = undefinedIfUnreadable(() => describeRequest(rpc, this.server));
    const request = { connection, position, id, name: rpc.name, callIds, description };
    return { rpc, place: { connection, position, request } };
  }

  private noteRead(from: number, { request }: StreamPlace): void {
    if (request === undefined) return;
    const open = this.open.getOrInsert(from, []);
    if (open.push(request) > OPEN_REQUESTS_MAX) open.shift();
  }

  /**
   * If appends and snapshots share their reply, one that rejects entries or confirms another index cannot be for the
   * snapshot, which may be loaded long after later appends have been answered.
   */
  private missesSnapshot(message: KitRpc, request: OpenRequest): boolean {
    const { description } = request;
    const { append, snapshot } = this.server.rpcs ?? {};
    if (description?.kind !== 'snapshot-request' || append?.reply !== snapshot?.reply) return false;
    const asAppend = this.asResponse(message, { ...request, name: append?.name ?? '' });
    const response = undefinedIfUnreadable(() =>
      describeResponse(asAppend, description, description.term, this.server),
    );
    if (response === undefined) return false;
    return response.refused === true
      ? response.term <= description.term
      : response.index !== description.index;
  }

  /** Whether a connection's first message has no name and gets no reply, because this one fits the second. */
  private beginsWithGreeting(message: KitRpc, candidates: readonly OpenRequest[]): boolean {
    if (candidates.length < 2) return false;
    const [first, second] = candidates;
    if (first.position !== 0 || first.description !== undefined) return false;
    const ids = this.namingOf(message.fields).callIds;
    if (first.callIds.some((id) => ids.includes(id))) return false;
    return second.description !== undefined && this.asResponse(message, second).failed !== true;
  }

  /** Whether a message with the name of a request is a reply that repeats that name. */
  private isEcho(message: KitRpc, name: string, request: OpenRequest): boolean {
    if (name !== request.name) return false;
    const fields = rpcFieldReaderOf({ ...message, name }, this.server);
    const hasNoVerdicts = fields?.kind === 'snapshot' || fields?.kind === 'timeoutNow';
    return message.response === true && (hasNoVerdicts || fields?.hasVerdict === true);
  }

  private asResponse({ fields, position = 0 }: KitRpc, { id, name }: OpenRequest): KitRpc {
    const rpc = { id, name, fields, position, response: true };
    const reader = rpcFieldReaderOf(rpc, this.server);
    // A server's error is a reply too, but has none of the fields.
    const isError = reader?.kind !== 'snapshot' && reader?.hasVerdict === false;
    return { ...rpc, failed: isError };
  }

  /**
   * Without an id, a reply is for the oldest request. But handlers can overtake each other, so among the requests
   * that it could answer, it gets the one for which it claims the least.
   */
  private requestAnsweredBy(
    message: KitRpc,
    callIds: readonly string[],
    candidates: readonly OpenRequest[],
  ): OpenRequest | undefined {
    const called = candidates.filter((one) => one.callIds.some((id) => callIds.includes(id)));
    const possible = called.length > 0 ? called : candidates;
    const oldest = possible.at(0);
    if (oldest?.description === undefined || possible.length === 1) return oldest;
    const ranked = possible.flatMap((request) => {
      const { description } = request;
      if (description === undefined || (!this.hasNamedReplies && request.name !== oldest.name))
        return [];
      const response = undefinedIfUnreadable(() =>
        describeResponse(
          this.asResponse(message, request),
          description,
          description.term,
          this.server,
        ),
      );
      return response === undefined ? [] : [{ request, rank: rankOf(description, response) }];
    });
    ranked.sort((a, b) => a.rank[0] - b.rank[0] || a.rank[1] - b.rank[1]);
    return ranked.at(0)?.request ?? oldest;
  }
}

function namingOf(fields: string, named: readonly RpcNames[]): Naming {
  const layers = layersOf(fields);
  const names = namesIn(layers);
  const isCalled = (name?: string) => name !== undefined && hasName(layers, names, name);
  const answers = named.filter(({ reply }) => isCalled(reply)).map(({ name }) => name);
  const name = answers.length > 0 ? undefined : named.find((one) => isCalled(one.name))?.name;
  return { name, ownName: names.at(0) ?? '', answers, callIds: callIdsIn(layers) };
}

/** How well a response fits a request: first by their terms, and then by their indexes. Lower is better. */
function rankOf(request: RaftMessageFields, response: RaftMessageFields): [number, number] {
  const { term, index = 0, entries = 0 } = request;
  if (response.refused === true)
    return [term > response.term ? 2 : Number(term === response.term), -index];
  const end = index + entries;
  return [term === response.term ? 0 : 3, end === response.index ? end : Number.MAX_SAFE_INTEGER];
}
