// The call history of a node since its start. Nodes are deterministic, so a history stands for a state:
// replaying it copies the node, and the answer to a call after a known history can be cached.

import type { AdapterOutput, Call } from './messages.ts';

/** A call that is for one node, without the number of the node. */
export type NodeCall = { [C in Call as C['call']]: Omit<C, 'node'> }[Exclude<
  Call['call'],
  'hello' | 'tick'
>];

/** One input of a node: a call, or a number of ticks. */
export type Asked = NodeCall | number;

/** The empty output. It is compared by identity. */
export const NOTHING: AdapterOutput = {};
export const WRITTEN: NodeCall = { call: 'written' };

/**
 * A node's call history, as a linked list from its latest input back to its start. A history never changes,
 * so copies of a node share it, and the same object always means the same state. Ticks without output merge
 * into one item.
 */
export class Past {
  readonly before: Past | null;
  readonly asked: Asked;
  /** The answer to the latest input; null if it is not kept. */
  readonly answer: AdapterOutput | null;
  /** An upper bound on the number of calls that replay this history. */
  readonly length: number;

  constructor(before: Past | null, asked: Asked, answer: AdapterOutput | null) {
    this.before = before;
    this.asked = asked;
    this.answer = answer;
    this.length = before === null ? 0 : before.length + 1;
  }

  /** The history after one more call or tick, if its answer is cached. */
  find(_asked: Asked): KnownPast | undefined {
    return undefined;
  }

  /** The history after one more call or tick, which got this answer. */
  add(asked: Asked, answer: AdapterOutput): Past {
    const kept = answer === NOTHING ? answer : null;
    return typeof asked === 'number' && typeof this.asked === 'number' && this.answer === NOTHING
      ? new Past(this.before, this.asked + asked, kept)
      : new Past(this, asked, kept);
  }
}

/** The empty call history of a node that has not started. */
export const UNBORN = new Past(null, 0, null);

/** The estimated bytes of one cached call, without its key and the text of its answer. */
const KNOWN_BYTES = 200;

/**
 * A call history that caches its answers. All histories from one root form a trie, which later runs can
 * follow.
 */
export class KnownPast extends Past {
  declare readonly answer: AdapterOutput;
  /** The estimated size of the whole tree, without the text of its answers. */
  readonly tree: { bytes: number };
  private readonly key: string;
  /** The first continuation of this history. Most have only one, so the map `others` is created on demand. */
  private first: KnownPast | undefined;
  private others: Map<string, KnownPast> | undefined;

  /** Without arguments, the root of a new tree. */
  constructor(before: KnownPast | null = null, asked: Asked = 0, answer = NOTHING) {
    super(before, asked, answer);
    this.key = keyOf(asked);
    this.tree = before?.tree ?? { bytes: 0 };
    this.tree.bytes += KNOWN_BYTES + 2 * this.key.length;
  }

  override find(asked: Asked): KnownPast | undefined {
    if (this.first === undefined) return undefined;
    const key = keyOf(asked);
    return this.first.key === key ? this.first : this.others?.get(key);
  }

  override add(asked: Asked, answer: AdapterOutput): KnownPast {
    const next = new KnownPast(this, asked, answer);
    if (this.first === undefined) this.first = next;
    else (this.others ??= new Map()).set(next.key, next);
    return next;
  }
}

/** The cache key of an input. A message body is its own key, unless it begins with `{` as all other keys do. */
function keyOf(asked: Asked): string {
  if (typeof asked === 'number') return '{tick';
  if (asked === WRITTEN) return '{written';
  const body = asked.call === 'step' ? asked.body : undefined;
  return typeof body === 'string' && !body.startsWith('{') ? body : JSON.stringify(asked);
}

/** Whether the call history `from` is a prefix of `to`. */
export function leadsTo(from: Past, to: Past): boolean {
  let past: Past | null = to;
  while (past !== null && past !== from) past = past.before;
  return past === from;
}

/** The calls that take a node from the history `from` to `to`, addressed to the handle `node`. */
export function callsBetween(from: Past, to: Past, node: number): readonly Call[] {
  const calls: Call[] = [];
  const nodes = [node];
  for (let past = to; past !== from && past.before !== null; past = past.before) {
    const { asked, answer } = past;
    const next = calls.at(-1);
    if (typeof asked !== 'number') calls.push(addressed(node, asked));
    // Merge only ticks without output, because an adapter stops after a tick that has any.
    else if (answer === NOTHING && next?.call === 'tick') next.count += asked;
    else calls.push({ call: 'tick', nodes, count: asked });
  }
  return calls.reverse();
}

/** Adds the node's handle to a call. The frequent calls avoid an object spread, which is slow. */
export function addressed(node: number, asked: NodeCall): Call<NodeCall['call']> {
  if (asked.call === 'step') return { node, call: 'step', body: asked.body };
  return asked === WRITTEN ? { node, call: 'written' } : { node, ...asked };
}
