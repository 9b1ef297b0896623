// The call history of a node since its start. Nodes are deterministic, so a history stands for a state:
// replaying it copies the node, and the answer to a call after a known history can be cached.

import type { AdapterOutput, Call } from './messages.ts';

/** A call that is for one node, without the number of the node. */
export type NodeCall = { [C in Call as C['call']]: Omit<C, 'node'> }[Exclude<
  Call['call'],
  'hello' | 'tick'
>];

/** One input of a node: a call, or a number of ticks. */
export type NodeInput = NodeCall | number;

/** The empty output. It is compared by identity. */
export const EMPTY_OUTPUT: AdapterOutput = {};
export const WRITTEN_CALL: NodeCall = { call: 'written' };

/**
 * A node's call history, as a linked list from its latest input back to its start. A history never changes,
 * so copies of a node share it, and the same object always means the same state. Ticks without output merge
 * into one item.
 */
export class CallHistory {
  readonly before: CallHistory | null;
  readonly asked: NodeInput;
  /** The answer to the latest input; null if it is not kept. */
  readonly answer: AdapterOutput | null;
  /** An upper bound on the number of calls that replay this history. */
  readonly length: number;

  constructor(before: CallHistory | null, asked: NodeInput, answer: AdapterOutput | null) {
    this.before = before;
    this.asked = asked;
    this.answer = answer;
    this.length = before === null ? 0 : before.length + 1;
  }

  /** The history after one more call or tick, if its answer is cached. */
  find(_asked: NodeInput): CachedCallHistory | undefined {
    return undefined;
  }

  /** The history after one more call or tick, which got this answer. */
  add(asked: NodeInput, answer: AdapterOutput): CallHistory {
    const kept = answer === EMPTY_OUTPUT ? answer : null;
    return typeof asked === 'number' &&
      typeof this.asked === 'number' &&
      this.answer === EMPTY_OUTPUT
      ? new CallHistory(this.before, this.asked + asked, kept)
      : new CallHistory(this, asked, kept);
  }
}

/** The empty call history of a node that has not started. */
export const EMPTY_CALL_HISTORY = new CallHistory(null, 0, null);

/** The estimated bytes of one cached call, without its key and the text of its answer. */
const CACHED_CALL_BYTES = 200;

/**
 * A call history that caches its answers. All histories from one root form a trie, which later runs can
 * follow.
 */
export class CachedCallHistory extends CallHistory {
  declare readonly answer: AdapterOutput;
  /** The estimated size of the whole tree, without the text of its answers. */
  readonly tree: { bytes: number };
  private readonly key: string;
  /** The first continuation of this history. Most have only one, so the map `others` is created on demand. */
  private first: CachedCallHistory | undefined;
  private others: Map<string, CachedCallHistory> | undefined;

  /** Without arguments, the root of a new tree. */
  constructor(
    before: CachedCallHistory | null = null,
    asked: NodeInput = 0,
    answer = EMPTY_OUTPUT,
  ) {
    super(before, asked, answer);
    this.key = keyOf(asked);
    this.tree = before?.tree ?? { bytes: 0 };
    this.tree.bytes += CACHED_CALL_BYTES + 2 * this.key.length;
  }

  override find(asked: NodeInput): CachedCallHistory | undefined {
    if (this.first === undefined) return undefined;
    const key = keyOf(asked);
    return this.first.key === key ? this.first : this.others?.get(key);
  }

  override add(asked: NodeInput, answer: AdapterOutput): CachedCallHistory {
    const next = new CachedCallHistory(this, asked, answer);
    if (this.first === undefined) this.first = next;
    else (this.others ??= new Map()).set(next.key, next);
    return next;
  }
}

/** The cache key of an input. A message body is its own key, unless it begins with `{` as all other keys do. */
function keyOf(asked: NodeInput): string {
  if (typeof asked === 'number') return '{tick';
  if (asked === WRITTEN_CALL) return '{written';
  const body = asked.call === 'step' ? asked.body : undefined;
  return typeof body === 'string' && !body.startsWith('{') ? body : JSON.stringify(asked);
}

/** Whether the call history `from` is a prefix of `to`. */
export function isHistoryPrefix(from: CallHistory, to: CallHistory): boolean {
  let past: CallHistory | null = to;
  while (past !== null && past !== from) past = past.before;
  return past === from;
}

/** The calls that take a node from the history `from` to `to`, addressed to the handle `node`. */
export function callsBetween(from: CallHistory, to: CallHistory, node: number): readonly Call[] {
  const calls: Call[] = [];
  const nodes = [node];
  for (let past = to; past !== from && past.before !== null; past = past.before) {
    const { asked, answer } = past;
    const next = calls.at(-1);
    if (typeof asked !== 'number') calls.push(withNodeHandle(node, asked));
    // Merge only ticks without output, because an adapter stops after a tick that has any.
    else if (answer === EMPTY_OUTPUT && next?.call === 'tick') next.count += asked;
    else calls.push({ call: 'tick', nodes, count: asked });
  }
  return calls.reverse();
}

/** Adds the node's handle to a call. The frequent calls avoid an object spread, which is slow. */
export function withNodeHandle(node: number, asked: NodeCall): Call<NodeCall['call']> {
  if (asked.call === 'step') return { node, call: 'step', body: asked.body };
  return asked === WRITTEN_CALL ? { node, call: 'written' } : { node, ...asked };
}
