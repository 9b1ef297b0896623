// Messages as lines of text, for servers that send them over a network. A text from a socket may be
// anything, so reading checks every field. That catches damage and mistakes, but not a member that
// lies on purpose: Raft assumes that there is none (paper section 2).

import { ENTRY_KINDS, type Entry } from './entry.ts';
import type { Configuration } from './configuration.ts';
import { isRequestId, type RequestId } from './types.ts';
import type { Message, MessageKind, SnapshotPiece } from './messages.ts';

/** A message that was read, or a sentence that says why the text is not one. */
export type ReadMessage =
  | { readonly ok: true; readonly message: Message }
  | { readonly ok: false; readonly problem: string };

/** A message as one line of text, without the line break. `readMessage` is the inverse. */
export function messageText(message: Message): string {
  return JSON.stringify(message);
}

/**
 * Reads what `messageText` wrote. Any text is safe: if it is not a message of this version, the
 * result names the first invalid field. Unknown fields are dropped at every level. The server must
 * still limit the length of the text, and check that it comes from a member and is addressed to its
 * node.
 */
export function readMessage(text: string): ReadMessage {
  const given = parsed(text);
  if (!isRecord(given)) return refused('it is not a JSON object');
  const { kind } = given;
  if (typeof kind !== 'string') return refused(`its kind is ${described(kind)}`);
  if (!isKind(kind)) return refused(`there is no kind of message ${described(kind)}`);
  const fields: Record<string, unknown> = { kind };
  for (const [field, read] of READERS.get(kind) ?? []) {
    if (isLeftOut(given, field)) continue;
    fields[field] = read(given[field]);
    if (fields[field] === undefined)
      return refused(`${field} of ${kind} is ${described(given[field])}`);
  }
  // The type of SHAPES guarantees that no field is missing.
  const message = fields as unknown as Message;
  const problem = contradictionIn(message);
  return problem === undefined ? { ok: true, message } : refused(problem);
}

/**
 * Reads a request id from parsed JSON, without unknown fields. Undefined if it is invalid. Use it
 * for the requests of clients: it accepts exactly the ids that `propose` and `readMessage` accept.
 */
export function readRequestId(value: unknown): RequestId | undefined {
  if (!isRecord(value)) return undefined;
  const request = { client: value.client, sequence: value.sequence };
  return isRequestId(request) ? request : undefined;
}

/** The highest node id in a message. Ids are offsets into arrays, so a huge one would stall a node. */
const NODE_ID_MAX = 65_535;

/** Returns the known parts of a value, or undefined if it is invalid. */
type Reader<Value = unknown> = (value: unknown) => Value | undefined;
type Body<Kind extends MessageKind> = Omit<
  Extract<Message, { readonly kind: Kind }>,
  'kind' | keyof typeof ENVELOPE
>;
type Shape<Fields> = { readonly [Field in keyof Fields]-?: Reader<Fields[Field]> };

function between(min: number, max = Number.MAX_SAFE_INTEGER): Reader<number> {
  return (value) =>
    typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max
      ? value
      : undefined;
}

function oneOf<const Value>(values: readonly Value[]): Reader<Value> {
  return (value) => values.find((each) => each === value);
}

function orNull<Value>(read: Reader<Value>): Reader<Value | null> {
  return (value) => (value === null ? null : read(value));
}

function listOf<Item>(read: Reader<Item>, isValid: (items: Item[]) => boolean): Reader<Item[]> {
  return (value) => {
    const items = Array.isArray(value) ? value.map(read) : undefined;
    return items?.every((item) => item !== undefined) && isValid(items) ? items : undefined;
  };
}

function recordOf<Fields>(shape: Shape<Fields>): Reader<Fields> {
  const readers = Object.entries<Reader>(shape);
  return (value) => {
    if (!isRecord(value)) return undefined;
    const fields: Record<string, unknown> = {};
    for (const [field, read] of readers) {
      if (isLeftOut(value, field)) continue;
      fields[field] = read(value[field]);
      if (fields[field] === undefined) return undefined;
    }
    return fields as Fields;
  };
}

/** Whether an optional field is missing. Snapshots of releases before 1.1 have no `headerChecksum`. */
function isLeftOut(given: Readonly<Record<string, unknown>>, field: string): boolean {
  return given[field] === undefined && OPTIONAL.has(field);
}

const OPTIONAL = new Set(['headerChecksum', 'cluster', 'answers', 'state', 'statePiece']);

const whole = between(0);
const integer = between(Number.MIN_SAFE_INTEGER);
const flag = oneOf([true, false]);
const text: Reader<string> = (value) => (typeof value === 'string' ? value : undefined);
const nodeId = between(0, NODE_ID_MAX);
const ids = listOf(nodeId, ({ length }) => length <= NODE_ID_MAX + 1);
const members = listOf(nodeId, (all) => new Set(all).size === all.length);
const lists = recordOf<Omit<Configuration, 'staysJoint'>>({
  voters: members,
  outgoing: members,
  learners: members,
  staged: members,
});
const configuration: Reader<Configuration> = (value) => {
  const read = lists(value);
  if (read === undefined || !isRecord(value) || value.staysJoint === undefined) return read;
  return value.staysJoint === true && read.outgoing.length > 0
    ? { ...read, staysJoint: true }
    : undefined;
};
const entry = recordOf<Entry>({
  index: between(1),
  term: between(1),
  kind: oneOf(ENTRY_KINDS),
  command: text,
  configuration: orNull(configuration),
  request: readRequestId,
  checksum: integer,
});
const entries = listOf(entry, isRun);

const ENVELOPE = {
  from: nodeId,
  to: nodeId,
  id: whole,
  cluster: text,
  answers: listOf(integer, ({ length }) => length === 6),
  state: listOf(integer, ({ length }) => length === 13),
  statePiece: text,
} as const;
const ASKS = { term: whole, lastLogIndex: whole, lastLogTerm: whole } as const;
const VOTES = { term: whole, granted: flag } as const;
const PIECE: Shape<SnapshotPiece> = {
  index: whole,
  indexTerm: whole,
  checksum: integer,
  configuration,
  configurationIndex: whole,
  dataChecksum: integer,
  size: whole,
  offset: whole,
  piece: text,
  headerChecksum: integer,
};

const SHAPES: { readonly [Kind in MessageKind]: Shape<Body<Kind>> } = {
  'pre-vote-request': { ...ASKS, round: whole },
  'pre-vote-response': { ...VOTES, round: whole },
  'vote-request': { ...ASKS, force: flag },
  'vote-response': VOTES,
  'append-request': {
    term: whole,
    prevLogIndex: whole,
    prevLogTerm: whole,
    prevLogChecksum: integer,
    entries,
    leaderCommit: whole,
    round: whole,
  },
  'append-response': {
    term: whole,
    success: flag,
    matchIndex: whole,
    refusal: oneOf(['none', 'stale-term', 'log-mismatch', 'checksum-mismatch']),
    rejectedIndex: whole,
    hintIndex: whole,
    hintTerm: whole,
    round: whole,
  },
  'snapshot-request': { term: whole, ...PIECE, round: whole },
  'snapshot-response': {
    term: whole,
    index: whole,
    answeredOffset: whole,
    offset: whole,
    matchIndex: whole,
    round: whole,
  },
  'timeout-now': { term: whole },
  'read-request': { request: readRequestId },
  'read-response': { request: readRequestId, ok: flag, readIndex: whole },
  'fetch-request': { commitIndex: whole, snapshotIndex: whole, snapshotOffset: whole },
  'fetch-response': {
    upstream: ids,
    entries,
    commitIndex: whole,
    snapshot: orNull(recordOf(PIECE)),
    members: ids,
    staleTicks: whole,
  },
};

/** All kinds of messages, each request before its response. */
export const MESSAGE_KINDS = Object.keys(SHAPES) as readonly MessageKind[];

const READERS = new Map(
  MESSAGE_KINDS.map((kind) => [kind, Object.entries<Reader>({ ...ENVELOPE, ...SHAPES[kind] })]),
);

/** Whether entries fit their kinds, and have contiguous indexes and terms that never decrease. */
function isRun(all: readonly Entry[]): boolean {
  return all.every((each, at) => {
    if ((each.kind === 'configuration') !== (each.configuration !== null)) return false;
    return at === 0 || (each.index === all[at - 1].index + 1 && each.term >= all[at - 1].term);
  });
}

/** Why no node can have sent a message, although each of its fields is valid. */
function contradictionIn(message: Message): string | undefined {
  if (message.from === message.to) return 'it is addressed to its sender';
  if (message.kind === 'append-request') {
    const { prevLogIndex, prevLogTerm, term } = message;
    const [first, last] = [message.entries.at(0), message.entries.at(-1)];
    if (first === undefined || last === undefined) return undefined;
    if (first.index !== prevLogIndex + 1) return 'its entries leave a gap';
    if (first.term < prevLogTerm || last.term > term) return 'its terms are out of order';
  }
  if (message.kind === 'snapshot-request' && message.indexTerm > message.term)
    return 'its terms are out of order';
  const part = message.kind === 'fetch-response' ? message.snapshot : message;
  if (part !== null && 'piece' in part && part.offset + part.piece.length > part.size) {
    return 'its piece ends after the snapshot';
  }
  return undefined;
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function isKind(value: unknown): value is MessageKind {
  return (MESSAGE_KINDS as readonly unknown[]).includes(value);
}

function refused(problem: string): ReadMessage {
  return { ok: false, problem };
}

/** A value in a few printable characters. `JSON.stringify` would throw on deep nesting. */
function described(value: unknown): string {
  if (value === undefined) return 'missing';
  if (Array.isArray(value)) return 'an invalid list';
  if (isRecord(value)) return 'an invalid object';
  if (typeof value !== 'string') return String(value);
  return `"${value.slice(0, 60).replace(/[^ -~]/g, '?')}${value.length > 60 ? '…' : ''}"`;
}
