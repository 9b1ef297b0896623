// Reads Raft's message fields from a server's RPCs, using the names that the adapter declares in `rpcs`.

import { sanitizedLine } from '../../index.ts';
import { AdapterFailure, adapterFault } from '../connection.ts';
import type { AdapterMessage } from '../messages.ts';
import type { KitRpc, RpcNames, ServerHello } from '../schema/server.ts';
import { layersOf, parsedJson, valueAt } from './content.ts';
import { remembered } from './remembered.ts';
import { logIndexOffsetOf } from './views.ts';

export type RaftMessageFields = Omit<AdapterMessage, 'to' | 'body'>;
type RpcKind = keyof NonNullable<ServerHello['rpcs']>;

/** The order in which RPC names are matched, by suffix. `preVote` precedes `vote`, as "PreVote" ends in "Vote". */
export const RPC_MATCH_ORDER: readonly RpcKind[] = [
  'append',
  'preVote',
  'vote',
  'snapshot',
  'timeoutNow',
];

/**
 * The Raft fields of a request, or undefined if the adapter's `rpcs` do not name it.
 * Errors: throws an `AdapterFailure` if a field is missing or has the wrong type.
 */
export function describeRequest(rpc: KitRpc, server: ServerHello): RaftMessageFields | undefined {
  const fields = rpcFieldReaderOf(rpc, server);
  if (fields === undefined) return undefined;
  const term = fields.number('term');
  const index = (name: string): number => fields.number(name) + logIndexOffsetOf(server);
  // For the position before the first entry, servers send 0 or -1 as index and term. No entry has such a term,
  // so lastLogIndex 0 with that term means an empty log, even if the server counts entries from 0.
  const position = (prefix: string) => {
    const at = index(`${prefix}Index`);
    const logTerm = fields.number(`${prefix}Term`);
    const isEmptyLog = prefix === 'lastLog' && at === 1 && logTerm <= 0;
    return at <= 0 || isEmptyLog
      ? { index: 0, logTerm: 0 }
      : { index: at, logTerm: Math.max(0, logTerm) };
  };
  switch (fields.kind) {
    case 'vote':
      return { kind: 'vote-request', term, ...position('lastLog') };
    case 'preVote':
      return { kind: 'pre-vote-request', term, ...position('lastLog') };
    case 'snapshot':
      return { kind: 'snapshot-request', term, ...position('lastIncluded') };
    case 'timeoutNow':
      return { kind: 'timeout-now', term };
    case 'append': {
      const sentinels = index('prevLogIndex') < 0 ? 1 : 0;
      const entries = Math.max(0, fields.count('entries') - sentinels);
      const commit = Math.max(0, index('leaderCommit'));
      return { kind: 'append-request', term, ...position('prevLog'), entries, commit };
    }
  }
}

/** Like `describeRequest`, for a response. An omitted optional term defaults to the sender's, `ownTerm`. */
export function describeResponse(
  rpc: KitRpc,
  request: RaftMessageFields,
  ownTerm: number,
  server: ServerHello,
): RaftMessageFields | undefined {
  const fields = rpcFieldReaderOf(rpc, server, request.kind === 'pre-vote-request');
  if (fields === undefined || fields.kind === 'timeoutNow') return undefined;
  if (rpc.failed === true && !fields.has('replyTerm')) return undefined;
  const term = fields.number('replyTerm', ownTerm);
  const { index = 0, entries = 0 } = request;
  switch (fields.kind) {
    case 'vote':
      return { kind: 'vote-response', term, refused: !fields.flag('voteGranted') };
    case 'preVote':
      return { kind: 'pre-vote-response', term, refused: !fields.flag('voteGranted') };
    case 'snapshot':
      return { kind: 'snapshot-response', term, refused: term > request.term, index };
    case 'append': {
      const refused = !fields.flag('success');
      if (refused) return { kind: 'append-response', term, refused, index };
      const matched =
        server.rpcs?.append?.matchIndex === undefined
          ? index + entries
          : Math.max(0, fields.number('matchIndex') + logIndexOffsetOf(server));
      return { kind: 'append-response', term, refused, index: matched };
    }
  }
}

/**
 * If votes and pre-votes share a name, a flag in the request tells them apart. A response may lack
 * that flag, so its caller passes `isPreVote`.
 */
export function rpcFieldReaderOf(
  rpc: KitRpc,
  { rpcs = {} }: ServerHello,
  isPreVote?: boolean,
): RpcFieldReader | undefined {
  const name = rpc.name.toLowerCase();
  for (const kind of RPC_MATCH_ORDER) {
    const names = rpcs[kind];
    if (names === undefined) continue;
    // A message of a bare stream has been given the adapter's own name for it, if there is one.
    const isNamed =
      rpc.position === undefined
        ? name.endsWith(names.name.toLowerCase())
        : rpc.name === names.name;
    if (!isNamed) continue;
    const fields = new RpcFieldReader(rpc, kind, names);
    const isShared = kind === 'preVote' && names.name === rpcs.vote?.name;
    if (!isShared || (isPreVote ?? fields.isSet('preVote'))) return fields;
  }
  return undefined;
}

/**
 * The syntax of a field name in `rpcs`. `args.logLength-1?` has a path, an offset to add, and `?` for
 * optional.
 */
const FIELD_NAME_SYNTAX = /^(.*?)([+-]\d+)?(\?)?$/;

const parseFieldName = remembered((name) => {
  const [, path = '', offset = '0', mark] = FIELD_NAME_SYNTAX.exec(name) ?? [];
  return { path, offset: Number(offset), isOptional: mark === '?' };
});

/** The objects in which the path of a field may begin. Only on a bare stream does an RPC have an envelope. */
export function rpcLayersOf({ fields, position }: KitRpc): readonly unknown[] {
  return position === undefined ? [parsedJson(fields)] : layersOf(fields);
}

/** Reads the fields of an RPC's JSON by their names in the Raft paper. */
export class RpcFieldReader {
  readonly kind: RpcKind;
  private readonly rpc: KitRpc;
  private readonly names: RpcNames;
  private readonly layers: readonly unknown[];

  constructor(rpc: KitRpc, kind: RpcKind, names: RpcNames) {
    this.rpc = rpc;
    this.kind = kind;
    this.names = names;
    this.layers = rpcLayersOf(rpc);
  }

  /** Whether it has the field by which a response grants or rejects. */
  get hasVerdict(): boolean {
    return this.has(this.kind === 'append' ? 'success' : 'voteGranted');
  }

  has(field: string): boolean {
    return this.find(field).value !== undefined;
  }

  /** Whether a flag is true. Many encodings omit one that is false. */
  isSet(field: string): boolean {
    return this.has(field) && this.flag(field);
  }

  number(field: string, ifMissing = 0): number {
    const { value, offset } = this.required(field);
    const number = typeof value === 'string' ? Number(value) : (value ?? ifMissing);
    if (typeof number === 'number' && Number.isInteger(number)) return number + offset;
    throw this.fault(field, `has no whole number in \`${this.nameOf(field)}\``);
  }

  flag(field: string): boolean {
    const value = this.required(field).value ?? false;
    if (typeof value === 'boolean' || value === 0 || value === 1) return Boolean(value);
    throw this.fault(field, `has neither true nor false in \`${this.nameOf(field)}\``);
  }

  /** The length of a list field. A single object counts as 1, because some servers send one entry at a time. */
  count(field: string): number {
    const value = this.required(field).value ?? [];
    if (typeof value === 'object') return Array.isArray(value) ? value.length : 1;
    throw this.fault(field, `has no list in \`${this.nameOf(field)}\``);
  }

  private nameOf(field: string): string {
    return this.names[field] ?? (field === 'replyTerm' ? this.nameOf('term') : field);
  }

  private find(field: string): { value: unknown; offset: number; isOptional: boolean } {
    const { path, offset, isOptional } = parseFieldName(this.nameOf(field));
    return { value: valueAt(this.layers, path), offset, isOptional };
  }

  private required(field: string): { value: unknown; offset: number } {
    const found = this.find(field);
    if (found.value !== undefined || found.isOptional) return found;
    throw this.fault(field, `has no field \`${this.nameOf(field)}\``);
  }

  private fault(field: string, problem: string): AdapterFailure {
    const { name, response, fields } = this.rpc;
    return adapterFault(
      `a ${response === true ? 'response' : 'request'} of ${sanitizedLine(name, 80)} ${problem}, but is ${sanitizedLine(fields, 300)}: in the adapter’s \`rpcs.${this.kind}\`, write \`${field}: "NAME"\` with the server’s name for it, or "NAME?" if the server omits it when it is zero`,
    );
  }
}

/** Tries a reading of fields whose names may be wrong. */
export function undefinedIfUnreadable<Result>(read: () => Result): Result | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof AdapterFailure) return undefined;
    throw error;
  }
}
