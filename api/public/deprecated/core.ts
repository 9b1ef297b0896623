// What `whitewater/core` had in 0.1.0.

import { setOnFailure } from '../../../core/assert.ts';
import {
  compactLog as compact,
  copyNode,
  type DurableState,
  type Entry,
  Log,
  type LogBase,
  type Message,
  type Node,
  type NodeId,
  type Output,
  type PeerProgress,
  recoveredState,
} from '../../../core/index.ts';
import { goneError } from './members.ts';

/** @deprecated Use `PeerProgress['flow']`. */
export type Flow = PeerProgress['flow'];

/** @deprecated Use `continueAfterFailures`. The result is ignored: a damaged entry is always refused. */
export type Reporter = (sentence: string, observed: unknown) => boolean;

/** @deprecated Use `continueAfterFailures`. */
export function setReporter(next: Reporter | null): Reporter | null {
  return setOnFailure(next) as Reporter | null;
}

/** @deprecated Look at `message.kind`. */
export function isRequest(message: Message): boolean {
  return message.kind.endsWith('-request');
}

/** @deprecated Use `recoveredState`. */
export function soleVoterState(id: NodeId, durable: DurableState): DurableState {
  return recoveredState([id], durable);
}

/** @deprecated The first number from `encodeNode`. */
export const ENCODING_VERSION = 3;

/** @deprecated Use `copyNode`. Two nodes are equal exactly if their encodings are. */
export function encodeNode(node: Node, into: number[] = []): number[] {
  const { base } = node.log;
  const plain = { ...node, log: { base, entries: node.log.entriesFrom(base.index + 1) } };
  const text = JSON.stringify(plain, (_, value: unknown) => {
    if (value === null || typeof value !== 'object' || Array.isArray(value)) return value;
    return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
  });
  into.push(ENCODING_VERSION);
  for (let offset = 0; offset < text.length; offset++) into.push(text.charCodeAt(offset));
  return into;
}

/** @deprecated Use `copyNode`, or `restoreNode` for what was stored. */
export function decodeNode([version, ...codes]: readonly number[]): Node {
  if (version !== ENCODING_VERSION) {
    throw goneError(
      'the encoding',
      'commit 0be6c9f to decode it, and restoreNode with its durable state',
    );
  }
  const text = codes.map((code) => String.fromCharCode(code)).join('');
  // JSON writes null for the gaps in lists by node.
  const plain = JSON.parse(text, (_, value: unknown) =>
    Array.isArray(value) ? value.map((item: unknown) => item ?? undefined) : value,
  ) as Omit<Node, 'log'> & { log: { base: LogBase; entries: Entry[] } };
  return copyNode({ ...plain, log: new Log(plain.log.entries, plain.log.base) });
}

/** Removes the entries up to an index that the snapshot covers. The result is deprecated: read `log.baseIndex`. */
export function compactLog(node: Node, upTo: number, out: Output): number {
  compact(node, upTo, out);
  return node.log.baseIndex;
}
